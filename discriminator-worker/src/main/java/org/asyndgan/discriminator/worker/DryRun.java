package org.asyndgan.discriminator.worker;

import jakarta.inject.Singleton;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.avro.Schema;
import org.apache.avro.specific.SpecificRecord;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.FileErrors;
import org.asyndgan.base.OutputLock;
import org.asyndgan.base.PatientMinimum;
import org.asyndgan.base.PrivateFiles;
import org.asyndgan.base.format.Json;
import org.asyndgan.discriminator.algorithm.denoiser.DenoiserPlan;
import org.asyndgan.discriminator.algorithm.denoiser.DenoiserTraining;
import org.asyndgan.discriminator.algorithm.denoiser.DenoiserVerdict;
import org.asyndgan.discriminator.algorithm.denoiser.ReconstructionAttack.Reconstruction;
import org.asyndgan.discriminator.algorithm.denoiser.SiteDenoiser;
import org.asyndgan.discriminator.algorithm.denoiser.TrainedDenoiser;
import org.asyndgan.discriminator.algorithm.outgoing.SharedMasks;
import org.asyndgan.discriminator.worker.DiscriminatorWorker.TrainingProgress;
import org.asyndgan.imaging.layout.SiteFolder;
import org.asyndgan.imaging.output.PngFile;
import org.asyndgan.imaging.prepared.CaseCache;
import org.asyndgan.imaging.problem.Warning;
import org.asyndgan.kafka.codec.Topics;
import org.asyndgan.kafka.log.LinkSettings;
import org.asyndgan.networks.RunNetworks;
import org.asyndgan.protocol.DraftLength;
import org.asyndgan.protocol.Participation;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SharedMask;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.protocol.SiteManifest;
import org.asyndgan.runtime.checkpoint.SnapshotSchedule;
import org.asyndgan.runtime.page.ClassColours;
import org.asyndgan.runtime.page.Drawing;
import org.asyndgan.runtime.setting.EngineProperties;
import org.asyndgan.runtime.setting.SettingsLine;
import org.asyndgan.runtime.setting.WorkerArguments;
import org.asyndgan.runtime.setting.WorkerProperties;
import org.asyndgan.unet.RoundSchedule;
import org.asyndgan.unet.WorkTime;
import tools.jackson.databind.ObjectWriter;

/**
 * Writes everything that a site would publish on joining a run to a folder, so that it can be reviewed first.
 *
 * <p>It uses the same codecs as Kafka. It creates the site's secret if that is missing.
 * If the run is within the policy, it trains and checks the denoiser as the worker would.
 *
 * <ul>
 *   <li>{@code summary.txt}: a summary for the person who approves runs
 *   <li>{@code masks/ID.png}: each mask, with the class as palette index; {@code masks.json}: their other fields
 *   <li>{@code manifest.json}: the complete record
 *   <li>{@code later.txt}: the fields of the records that the site would send during training
 *   <li>{@code settings.txt}, {@code run.json}: the settings used
 *   <li>{@code never-sent/}: real images, each beside the denoiser's reconstruction of it
 * </ul>
 */
@Singleton
final class DryRun {

    private static final ObjectWriter JSON = Json.MAPPER.writerWithDefaultPrettyPrinter();

    private static final String WORK_TIME = "\nOn this machine, the site would compute for ";

    private final SiteProperties properties;
    private final SiteId site;
    private final RunSettings run;
    private final Topics topics;
    private final PolicyProperties policyProperties;
    private final Path state;

    DryRun(
            SiteProperties properties,
            PolicyProperties policyProperties,
            WorkerProperties worker,
            EngineProperties engine,
            WorkerArguments arguments) {
        engine.activate(worker.threads());
        this.properties = properties;
        this.policyProperties = policyProperties;
        this.site = properties.site();
        // The command line passes the run file's name as the worker's --run.
        RunSettings unnamed = arguments.runFlags().apply(RunSettings.DEFAULT);
        this.run = worker.run() == null ? unnamed : unnamed.with("name", worker.run());
        this.topics = new Topics(LinkSettings.DEFAULT_FEDERATION, run);
        this.state = Path.of(worker.state());
    }

    /** Writes the files and returns the summary, after any guesses about names and differences of conventions. */
    String write(Path folder, TrainingProgress progress) {
        try {
            requireEmpty(folder);
            PrivateFiles.createFolder(folder);
            Files.writeString(folder.resolve(SitePurge.MARKER), "");
        } catch (IOException | UncheckedIOException e) {
            throw unusable(folder, "cannot be written: " + FileErrors.reason(e), e);
        }
        // An interrupted dry run then leaves its real images where its user expects some, and not in the state folder.
        var cache = new CaseCache(folder.resolve("never-sent/image-cache"));
        try {
            List<String> lines = new ArrayList<>(SiteImages.names(properties, run));
            SiteFolder cases = SiteImages.checked(
                    properties,
                    () -> SiteFolder.open(
                            Path.of(properties.data()),
                            StoredSplit.in(state, properties.name()).heldOut()));
            SiteImages images = SiteImages.read(properties, cases, cache, run, 0);
            images.differences().forEach(difference -> lines.add(difference.toString()));
            lines.add(write(folder, images, progress));
            return String.join("\n", lines);
        } finally {
            cache.discard();
        }
    }

    private String write(Path folder, SiteImages images, TrainingProgress progress) {
        Warning.requireAccepted(images.differences(), properties.accepted());
        byte[] secret = SiteSecret.keptIn(SiteSecret.file(state, site));
        SharedMasks masks = images.shared(properties, secret);
        DenoiserPlan plan = images.denoiserPlan(properties, masks, secret);
        SiteManifest manifest = masks.manifest(
                UUID.randomUUID().toString(),
                Participation.JOINED,
                properties.initialCopyCheck(),
                plan.obstacle().isEmpty(),
                plan.obstacle().isEmpty() ? DraftLength.reported(run, plan.steps()) : 0);
        Optional<String> violation = policyViolation(images, masks);
        try {
            String verdict = violation.orElse("The run is within the site's policy.");
            if (violation.isEmpty() && plan.obstacle().isEmpty()) {
                verdict += "\n" + tryDenoiser(plan, folder.resolve("never-sent"), progress);
            }
            String summary = summary(disclosure(properties, images, plan) + workTime(plan), verdict, folder);
            writeMasks(masks, folder);
            Files.write(
                    folder.resolve("manifest.json"),
                    JSON.writeValueAsBytes(plain(topics.sites(site).encode(manifest), "")));
            Files.writeString(folder.resolve("later.txt"), later());
            Files.writeString(folder.resolve("run.json"), run.toJson());
            Files.write(
                    folder.resolve("settings.txt"),
                    SettingsLine.entries(properties).entrySet().stream()
                            .map(Object::toString)
                            .toList());
            Files.writeString(folder.resolve("summary.txt"), summary + "\n");
            return summary;
        } catch (IOException | UncheckedIOException e) {
            throw unusable(folder, "cannot be written: " + FileErrors.reason(e), e);
        }
    }

    /** Whether a folder looks like a dry run's. Only the marker proves that it is one. */
    static boolean mayHaveWritten(Path folder) {
        return Stream.of(SitePurge.MARKER, "never-sent", "masks.json")
                .map(folder::resolve)
                .anyMatch(Files::exists);
    }

    private static void requireEmpty(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(Files.createDirectories(folder))) {
            if (files.anyMatch(file -> !file.endsWith(SitePurge.MARKER) && !OutputLock.isLockFile(file))) {
                throw unusable(
                        folder, "is not empty, and its files could be mistaken for what the site" + " publishes", null);
            }
        }
    }

    /** Trains and checks the denoiser, writes its closest reconstructions, and describes the result. */
    private String tryDenoiser(DenoiserPlan plan, Path folder, TrainingProgress progress) throws IOException {
        try (var training = DenoiserTraining.open(plan, SnapshotSchedule.none(), /* mayTrain= */ true)) {
            while (!training.isDone()) {
                training.advance();
                progress.trained(training.steps(), training.maxSteps());
            }
            List<Reconstruction> closest =
                    training.result().map(TrainedDenoiser::closest).orElse(List.of());
            for (int i = 0; i < closest.size(); i++) {
                byte[] png = Drawing.image(closest.get(i).sideBySide(), run.isRgb());
                PrivateFiles.write(folder.resolve("reconstruction-" + (i + 1) + ".png"), png);
            }
            return training.description()
                    + (closest.isEmpty()
                            ? ""
                            : " The closest reconstructions are in " + folder + ", each to the right of its original."
                                    + " These files show REAL IMAGES, and are never sent.");
        }
    }

    private void writeMasks(SharedMasks masks, Path folder) throws IOException {
        List<Object> records = new ArrayList<>();
        for (SharedMask mask : masks.all()) {
            String file = "masks/" + mask.id() + ".png";
            PngFile.writeColoured(
                    folder.resolve(file), mask.labels(), ClassColours.of(run).rgb());
            records.add(plain(topics.masks(site).encode(mask), file));
        }
        Files.write(folder.resolve("masks.json"), JSON.writeValueAsBytes(records));
    }

    private String summary(String disclosure, String verdict, Path folder) {
        return String.join(
                "\n",
                disclosure,
                verdict,
                "Other runs may request larger or more masks. To refuse them, start the site with --allow image.size="
                        + run.image().size() + ",image.views=" + run.image().views() + ",image.fit="
                        + run.image().fit() + ".",
                "The files are in " + folder
                        + ": the run (run.json), the masks (masks/, masks.json), the manifest (manifest.json)"
                        + " and the fields of later records (later.txt).",
                "No connection was made and nothing was sent.");
    }

    private Optional<String> policyViolation(SiteImages images, SharedMasks masks) {
        var policy = new SitePolicy(policyProperties, UnaryOperator.identity());
        try {
            policy.check(images.run(), !properties.withholdBody());
            policy.check(images, masks, properties.copyCheck());
            return Optional.empty();
        } catch (CodedException e) {
            String verdict = "The site would decline the run. " + e.getMessage();
            if (!policy.allowsResolution(images)) {
                verdict += " The smallest image is " + images.smallest().name() + ", with a longer side of "
                        + images.smallest().pixels() + " pixels at this scale.";
            }
            return Optional.of(verdict);
        }
    }

    /** Describes which data leaves the site if it joins a run. The text contains no file names. */
    static String disclosure(SiteProperties properties, SiteImages images, DenoiserPlan plan) {
        RunSettings run = images.run();
        int size = run.image().size();
        return String.join(
                "\n",
                "By joining the run, site " + plan.masks().site() + " would publish "
                        + counted(plan.masks().count(), "mask")
                        + " of "
                        + counted(plan.masks().images(), "image")
                        + (images.cases().arePatientsAssumed()
                                ? "; manifest.csv does not name a patient for each. The policy ASSUMES "
                                        + counted(images.patientCount(), "patient")
                                : " of " + counted(images.patientCount(), "patient"))
                        + ". Each mask is " + size + " x " + size + " pixels with " + run.classes()
                        + " classes, and tells the height and width of its image, and whether that size is common at this site.",
                body(properties, images) + sliceOrder(properties, run)
                        + "It would also publish these counts of masks and images, how many patients have each class"
                        + " (counted up to " + PatientMinimum.COUNT + "), and its state."
                        + (images.dataset().hasPartialLabels()
                                ? " Its masks tell which classes and slices are not annotated. They and its gradients, which are zero there, also give the outline of ignored regions."
                                : "")
                        + (images.dataset().missingChannels().isEmpty()
                                ? ""
                                : " Its gradients are zero in the channels that it lacks, which reveals them: "
                                        + String.join(", ", images.dataset().missingChannels()) + "."),
                denoiser(plan),
                "For each batch of synthetic images it would then send a gradient. The run has "
                        + counted(run.steps(), "step") + ".",
                properties.sendRealScores()
                        ? "It also sends its discriminator's loss, which depends on its real images (send-real-scores)."
                        : "It does not send its discriminator's loss or scores, which depend on its real images.",
                switch (properties.copyCheck()) {
                    case PAUSE ->
                        "If a synthetic image copies a real one, it pauses and notifies the centre, without"
                                + " identifying the image.";
                    case OFF -> "It does not compare synthetic images with its real ones (copy-check).";
                },
                rounds(properties, images),
                "There is no formal privacy guarantee for its images or its masks: answers carry information about its images (docs/privacy.md).",
                "TEXT THAT IS BURNED INTO THE IMAGES, such as names, must be removed first. The networks can learn it and repeat it, and no check finds it.",
                "What stays at the site: its images, its denoiser, its discriminator, file names, patient ids, and which mask belongs to which image.");
    }

    /** Says how long the site would compute. The first call of a process measures the machine for a few seconds. */
    static String workTime(DenoiserPlan plan) {
        RunSettings run = plan.run();
        var time = new WorkTime(run);
        double denoiser = plan.obstacle().isEmpty() ? time.denoiser(plan.steps()) + time.answers() : 0;
        double rounds = run.hasRounds()
                ? time.uNet(run.segmentation().steps()
                        + run.segmentation().rounds() * RoundSchedule.of(run).stepsPerRound())
                : 0;
        return WORK_TIME + WorkTime.describe(denoiser + rounds)
                + ", apart from waiting for the centre and the other sites.";
    }

    /** Removes that sentence, which can change at a restart, from a summary. */
    static String withoutWorkTime(String summary) {
        return summary.replaceFirst(Pattern.quote(WORK_TIME) + ".*", "");
    }

    private static String denoiser(DenoiserPlan plan) {
        RunSettings run = plan.run();
        return plan.obstacle()
                .map(DenoiserVerdict::description)
                .orElse("It would first train a DENOISER for at most " + counted(plan.steps(), "step")
                        + " on its whole images at " + run.geometry().draftSize() + " x "
                        + run.geometry().draftSize()
                        + " pixels, with one network for each half of its patients. If the denoiser passes the site's own"
                        + " checks, the site would answer at most " + SiteDenoiser.maxAnswers(run)
                        + " draft batches with denoised images. From these the centre can generate images like the"
                        + " site's for any of its masks, and may tell which patients were trained on."
                        + (run.draft().minSteps() > 0
                                ? " It would also say how many of those steps its guard has kept, rounded up to hundreds."
                                : "")
                        + " --withhold-denoiser leaves this stage out.");
    }

    private static String rounds(SiteProperties properties, SiteImages images) {
        RunSettings run = images.run();
        if (!run.hasRounds()) {
            return "The run has no rounds, so the site would send no Dice scores and no weights, and get no model.";
        }
        String scores =
                "Once the data set is published, it would train a U-Net on its own images, and get the final model. It would send the mean DICE SCORES of its own U-Net and of two from the centre, each over at least "
                        + PatientMinimum.COUNT + " patients. Its test patients are among them.\n"
                        + "It would also say, once and with YES OR NO, whether the synthetic intensities of any class differ clearly from those of at least "
                        + PatientMinimum.COUNT
                        + " of its patients. It would send neither the class nor a value. The centre learns whether the data set is poor for this site.\n";
        if (!properties.sendWeights()) {
            return scores + "It would send no weights. With --send-weights it would also fine-tune the model.";
        }
        return scores
                + "It would send THE WEIGHTS OF A U-NET that it has fine-tuned on its real images (send-weights), and its number of training patients: in "
                + counted(run.segmentation().rounds(), "round") + " of "
                + RoundSchedule.of(run).stepsPerRound() + " steps, "
                + Float.BYTES * new RunNetworks(run).uNet().parameterCount()
                + " bytes each time. The centre sees this site's weights by themselves, and all sites get their mean. Whoever has a patient's scan may tell from them that the patient took part"
                + (PatientMinimum.isMetBy(images.patientCount())
                        ? "."
                        : ", and with FEWER THAN FIVE PATIENTS they describe individuals.");
    }

    private static String body(SiteProperties properties, SiteImages images) {
        RunSettings run = images.run();
        if (!run.image().body()) {
            return "";
        }
        if (properties.withholdBody()) {
            return "The run asks for body masks, but the site withholds them (withhold-body).\n";
        }
        return "Each mask includes a BODY MASK, derived from the image's pixels: "
                + (run.dataset().hasVolumes()
                        ? "the patient's outline in that slice."
                        : "the shape of the large bright areas of the picture, whether or not they are a body.")
                + switch (run.image().outline()) {
                    case COARSE -> " It is too coarse to show a face, but shows the body's size and overall shape.";
                    case EXACT ->
                        " It is EXACT. With or without the slice order, the centre can stack the outlines into a surface,"
                                + " and the surface of a head is A FACE. Burned-in text that is large or touches the body can"
                                + " show too, so look at the masks.";
                }
                + " --withhold-body keeps body masks at the site.\n"
                + images.dataset()
                        .bodyCoverage()
                        .warning(properties.name())
                        .map(line -> line + "\n")
                        .orElse("");
    }

    private static String sliceOrder(SiteProperties properties, RunSettings run) {
        if (!run.geometry().asksForVolumes()) {
            return "";
        }
        if (properties.withholdSliceOrder()) {
            return "The run asks which slices form a volume, but the site withholds that (withhold-slice-order)."
                    + " The centre may still sort similar masks, and keeps any order that it has already received.\n";
        }
        return "It would publish the SLICE ORDER: which masks form a volume, and their distance."
                + " The centre then has each scan's labels in 3-D."
                + " --withhold-slice-order keeps the order at the site.\n";
    }

    private static String counted(long count, String noun) {
        return count + " " + noun + (count == 1 ? "" : "s");
    }

    private String later() {
        return Stream.of(topics.gradients(site), topics.replies(site), topics.dead(site))
                .map(topic -> topic.kind().schema())
                .map(schema -> schema.getName() + ": " + schema.getDoc() + "\n" + describe(schema, "  "))
                .collect(Collectors.joining("\n"));
    }

    private static String describe(Schema schema, String indent) {
        return switch (schema.getType()) {
            case RECORD ->
                schema.getFields().stream()
                        .map(field -> indent + field.name() + ": " + field.doc() + "\n"
                                + describe(field.schema(), indent + "  "))
                        .collect(Collectors.joining());
            case UNION ->
                schema.getTypes().stream().map(one -> describe(one, indent)).collect(Collectors.joining());
            default -> "";
        };
    }

    /** Converts records to maps, replacing any binary field by the name of the file that contains it. */
    private static Object plain(Object value, String file) {
        if (value instanceof SpecificRecord record) {
            Map<String, Object> fields = new LinkedHashMap<>();
            for (Schema.Field field : record.getSchema().getFields()) {
                fields.put(field.name(), plain(record.get(field.pos()), file));
            }
            return fields;
        }
        if (value instanceof List<?> items) {
            return items.stream().map(item -> plain(item, file)).toList();
        }
        if (value instanceof ByteBuffer) {
            return file;
        }
        return value;
    }

    private static CodedException unusable(Path folder, String why, Exception cause) {
        return new CodedException(
                ErrorCode.FOLDER_NOT_WRITABLE,
                "Folder " + folder + " of the dry run " + why + ". Specify another with --dry-run.",
                cause);
    }
}
