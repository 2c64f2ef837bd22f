package org.asyndgan.cli.hospital;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.FileErrors;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.FolderTree;
import org.asyndgan.base.OnExit;
import org.asyndgan.cli.option.LabelOptions;
import org.asyndgan.cli.option.WarningOption;
import org.asyndgan.cli.progress.LogFile;
import org.asyndgan.cli.progress.Screen;
import org.asyndgan.cli.run.RunOutcome;
import org.asyndgan.discriminator.worker.SitePurge;
import org.asyndgan.imaging.access.Listing;
import org.asyndgan.imaging.image.TrainingSample;
import org.asyndgan.imaging.layout.DatasetFolder;
import org.asyndgan.imaging.patients.CaseFiles;
import org.asyndgan.imaging.patients.HeldOut;
import org.asyndgan.imaging.patients.Split;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.runs.dataset.DatasetCopies;
import org.asyndgan.runs.dataset.SyntheticFolder;
import org.asyndgan.runs.plan.RunFolder;
import org.asyndgan.runs.report.HealthyPatients;
import org.asyndgan.runs.report.Html;
import org.asyndgan.runs.report.IntensityTable;
import org.asyndgan.runs.report.PatientTables;
import org.asyndgan.runs.report.PredictionExamples;
import org.asyndgan.runs.report.RunReport;
import org.asyndgan.runs.report.ScoreTables;
import org.asyndgan.runs.report.TypicalImages;
import org.asyndgan.runtime.checkpoint.NetworkFile;
import org.asyndgan.segmentation.evaluation.Comparison;
import org.asyndgan.segmentation.evaluation.ExperimentSettings;
import org.asyndgan.segmentation.evaluation.ResultFolder;
import org.asyndgan.segmentation.evaluation.Utility;
import org.asyndgan.segmentation.prediction.PictureScale;
import org.asyndgan.unet.ModelFiles;
import org.asyndgan.unet.SegmentationTraining;
import org.asyndgan.unet.TestSet;
import org.asyndgan.unet.TrainingSet;
import org.asyndgan.unet.TrainingSet.Kind;
import org.asyndgan.unet.UNetScore;
import org.asyndgan.unet.dice.Estimate;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code asyndgan evaluate}: measures what a synthetic data set is worth to one hospital, and leaves it a model. */
@Command(
        name = "evaluate",
        description = {
            "Compares U-Nets trained on your own images, on a synthetic data set and on both, on your held-out patients.",
            "Keeps them for segment --predict. Also looks for copies of your training images in the data set, and fails if it finds one.",
            "Connects to nothing. Finished U-Nets are skipped when the command is repeated."
        },
        footer = "  ./asyndgan evaluate --synthetic synthetic --data /data/mercy --out evaluation")
public final class EvaluateCommand implements Runnable {

    private static final String SCORES_FILE = "scores.json";

    private static final String UNKNOWN_SPLIT =
            "No split of these cases is stored. If they were in the run, give --state: patients who trained the generator or the model would inflate their scores.";

    @Option(
            names = "--synthetic",
            paramLabel = "DIR",
            description =
                    "A data set that dataset, train or demo wrote. Without it, only --weights is scored, on all cases that have no other split.")
    private Path synthetic;

    @Option(names = "--data", required = true, paramLabel = "DIR", description = "Your site folder.")
    private Path data;

    @Option(
            names = "--out",
            required = true,
            paramLabel = "DIR",
            description = "Output folder; it will contain real images.")
    private Path out;

    @Option(
            names = "--weights",
            paramLabel = "PATH",
            description =
                    "The run's final model, or its folder. It is scored, and adapted to your images in place of the U-Net “both”.")
    private Optional<Path> weights = Optional.empty();

    @Option(
            names = "--state",
            paramLabel = "DIR",
            description =
                    "The state folder of your site's worker, which stores the split. Default: that of a local run beside the data set, or ASYNDGAN_STATE, or state.")
    private Optional<Path> state = Optional.empty();

    @Option(names = "--segmentation-steps", paramLabel = "N", description = "Steps per U-Net (default: the run's).")
    private Long steps;

    @Option(names = "--scale", paramLabel = "HOW", description = PictureScale.HELP)
    private PictureScale scale = PictureScale.UNKNOWN;

    @Mixin
    private final LabelOptions labels = new LabelOptions();

    @Mixin
    private final WarningOption warnings = new WarningOption();

    @Override
    public void run() {
        if (synthetic == null && weights.isEmpty()) {
            throw new IllegalArgumentException("Give --synthetic to compare U-Nets, or only --weights to score one");
        }
        LogFile.anywhere();
        Instant start = Instant.now();
        try (Screen screen = Screen.open()) {
            screen.stage("Reading the images in " + (synthetic == null ? "" : synthetic + " and ") + data);
            DatasetFolder own = DatasetFolder.open(
                    data, synthetic == null ? HeldOut.allNew(knownSplit()::of) : HeldOut.keeping(knownSplit()::of));
            if (synthetic == null || (weights.isPresent() && own.trainingSites().isEmpty())) {
                scoreOnly(RunFolder.findModel(weights.orElseThrow()), own, screen);
                return;
            }
            SyntheticFolder dataset = new SyntheticFolder(synthetic);
            List<TrainingSample> samples = dataset.samples();
            dataset.requireIntactCases();
            screen.note("The data set is from run " + dataset.run().name() + ".");
            ExperimentSettings settings = settings(
                    steps == null ? dataset.run() : dataset.run().with("segmentation.steps", steps), own, screen);
            settings.requireTrainingCases();
            Optional<FloatTensor> model =
                    weights.flatMap(given -> finalModel(RunFolder.findModel(given), dataset.run(), screen));
            Kind pretrained = model.isPresent() ? Kind.ADAPTED : Kind.BOTH;
            ResultFolder cache = openCache(settings, dataset, model);
            Path images = cache.path().resolve("image-cache");
            try (var _ = new OnExit(() -> FolderTree.discard(images))) {
                var real = HospitalData.forUNets(settings, images);
                var copies = DatasetCopies.find(
                        dataset.run(),
                        samples,
                        dataset.imageFiles(),
                        HospitalData.forCopyCheck(dataset.run(), settings, images),
                        cache.path().resolve("copies"),
                        screen);
                var intensities = IntensityTable.ofWhole(settings.run(), settings.siteFolders(), samples);
                intensities.lines().forEach(screen::note);
                var comparison = new Comparison(settings, cache, real);
                model.ifPresent(comparison::startFrom);
                List<UNetScore> scores = new ArrayList<>();
                if (settings.hasTestCases()) {
                    scores.addAll(train(comparison, settings, samples, pretrained, screen));
                    model.ifPresent(values -> scores.add(comparison.score(TrainingSet.FINAL, values)));
                    RunReport report = RunReport.of(
                                    settings.run(),
                                    Map.of("data", data.toString(), "synthetic", dataset.identity()),
                                    start,
                                    scores)
                            .withAlarms(alarms(settings.run().segmentation().steps()))
                            .withAlarms(intensities.alarms())
                            .withAlarms(copies.alarms());
                    String pictures = intensities.html()
                            + TypicalImages.html(real.training(), samples, settings.run())
                            + Html.note(copies.description());
                    show(
                            report,
                            predictions(comparison, settings, scores, pretrained),
                            pictures,
                            notes(settings),
                            screen);
                    screen.note(writePatients(cache, settings, scores, UNetScore::name));
                }
                FolderTree.discard(cache.path().resolve(ModelFiles.NETWORK));
                copies.requireNone();
                screen.note(copies.description());
                gains(scores, pretrained).forEach(screen::note);
                recommend(comparison, settings, samples, recommended(scores, pretrained), cache, screen);
                if (model.isPresent() && settings.hasTestCases()) {
                    screen.result(aboutFinalModel(comparison.networkFile(TrainingSet.FINAL), scores));
                }
            }
        }
    }

    /** Scores any U-Net on the test cases, without training. */
    private void scoreOnly(Path model, DatasetFolder own, Screen screen) {
        NetworkFile file;
        try {
            file = NetworkFile.read(model);
            SegmentationTraining.weightsIn(
                    file, file.run().orElseThrow(() -> new IOException("the run settings are missing")));
        } catch (IOException | IllegalArgumentException e) {
            throw unusable(model, "Pass the folder of a finished run or evaluation, or a U-Net's file.", e);
        }
        screen.stage(ModelFiles.describe(model, file));
        ExperimentSettings settings = settings(file.run().orElseThrow(), own, screen);
        settings.requireTestCases();
        ResultFolder results = openResults();

        screen.stage("Scoring it on the test cases. Nothing is trained, and no data set is searched for copies");
        // The training set only names the score, and is not shown.
        UNetScore score = new TestSet(settings.run(), settings.data().sites()).score(TrainingSet.FINAL, 0, file);
        results.writeJson(
                SCORES_FILE, Map.of("mean", score.score(), "sites", score.sites(), "patients", score.patients()));
        List<String> lines = new ArrayList<>();
        lines.add("Dice on " + Utility.of(List.of(score)).patients() + " real test patients: "
                + Utility.diceOf(TrainingSet.FINAL, List.of(score)).text(3));
        new ScoreTables(List.of(score)).lines().forEach(line -> lines.add("  " + line));
        List<String> leftOut = settings.data().sites().stream()
                .flatMap(site -> site.cases().stream())
                .filter(files -> files.split() != Split.TEST)
                .map(CaseFiles::name)
                .toList();
        if (!leftOut.isEmpty()) {
            lines.add("Not scored, because the stored split, a manifest or their folder gives them another role: "
                    + leftOut.size() + " cases (" + Listing.some(leftOut)
                    + "). If they are other patients with the same names, rename them.");
        }
        lines.add(writePatients(results, settings, List.of(score), _ -> String.valueOf(model.getFileName())));
        new HealthyPatients(List.of(score)).summary().ifPresent(lines::add);
        lines.add(notes(settings));
        screen.result(lines);
    }

    /** Writes the table into the results, which {@code erase} removes, and returns the line that says so. */
    private static String writePatients(
            ResultFolder results,
            ExperimentSettings settings,
            List<UNetScore> scores,
            Function<UNetScore, String> nameOf) {
        String table = new PatientTables(settings.data().sites()).csv(scores, nameOf);
        return "Each patient's scores are in " + results.writeText(PatientTables.FILE, table);
    }

    /** Fails with ADG-623 if the folder has results for other data or settings. */
    private ResultFolder openCache(ExperimentSettings settings, SyntheticFolder dataset, Optional<FloatTensor> model) {
        Map<String, String> described = settings.describe();
        described.putAll(Map.of("synthetic", dataset.identity(), "label-map", labels.rules.toString()));
        model.ifPresent(values -> described.put("weights", Integer.toHexString(Arrays.hashCode(values.toArray()))));
        ResultFolder cache = openResults();
        cache.requireSettings(described);
        return cache;
    }

    private ResultFolder openResults() {
        ResultFolder results = new ResultFolder(out.resolve("results"));
        if (Files.notExists(results.path())) {
            results.writeText(SitePurge.MARKER, "");
        }
        results.createPrivate();
        return results;
    }

    private static String predictions(
            Comparison comparison, ExperimentSettings settings, List<UNetScore> scores, Kind pretrained) {
        Kind kind = recommended(scores, pretrained);
        UNetScore shown = scores.stream()
                .filter(score -> score.trainedOn().kind() == kind)
                .findFirst()
                .orElseThrow();
        return PredictionExamples.html(
                comparison.networkFile(shown.trainedOn()),
                shown,
                settings.run(),
                settings.data().sites());
    }

    /** Returns the weights in a file, or nothing if it has only the synthetic U-Net of a run that nobody has fine-tuned. */
    private static Optional<FloatTensor> finalModel(Path model, RunSettings run, Screen screen) {
        try {
            NetworkFile file = NetworkFile.read(model);
            if (!file.run()
                    .map(other -> other.dataset().equals(run.dataset())
                            && other.classTable().equals(run.classTable()))
                    .orElse(false)) {
                throw new IllegalArgumentException("they are for other images or classes");
            }
            String content = ModelFiles.describe(model, file);
            Optional<Kind> kind = ModelFiles.kindOf(file);
            if (kind.equals(Optional.of(Kind.ASYNDGAN))) {
                screen.stage("Warning: " + content + ". " + ModelFiles.NOT_FINE_TUNED
                        + " The comparison goes on without --weights.");
                return Optional.empty();
            }
            if (!kind.equals(Optional.of(Kind.FINAL))) {
                throw new IllegalArgumentException("they are " + ModelFiles.describe(file));
            }
            screen.stage(content);
            if (!file.run().orElseThrow().name().equals(run.name())) {
                screen.stage("Warning: the data set is from another run, " + run.name() + ".");
            }
            return Optional.of(SegmentationTraining.weightsIn(file, run));
        } catch (IOException | IllegalArgumentException e) {
            throw unusable(model, "Pass the final model of the run that made the data set.", e);
        }
    }

    private static CodedException unusable(Path model, String remedy, Exception cause) {
        return new CodedException(
                ErrorCode.WEIGHTS_INVALID,
                "The weights " + model + " cannot be used (" + FileErrors.reason(cause) + "). " + remedy,
                cause);
    }

    private KnownSplit knownSplit() {
        return KnownSplit.find(state, synthetic != null ? synthetic : RunFolder.findModel(weights.orElseThrow()));
    }

    private String notes(ExperimentSettings settings) {
        return knownSplit().covers(settings.data())
                ? "The patients have the split that is stored in "
                        + knownSplit().state() + "."
                : UNKNOWN_SPLIT;
    }

    private void show(RunReport report, String predictions, String pictures, String notes, Screen screen) {
        RunFolder folder = new RunFolder(out);
        report.writeTo(folder, predictions, pictures + Html.note(notes));
        screen.stage("The report is " + folder.report());
        report.utility().markdown().lines().forEach(screen::note);
        new ScoreTables(report.scores()).lines().forEach(screen::note);
        screen.note(report.verdict());
        var healthy = new HealthyPatients(report.scores());
        healthy.summary()
                .ifPresent(text ->
                        (text + "\n" + healthy.table().markdown()).lines().forEach(screen::note));
        screen.note(notes);
    }

    /**
     * Only a clear loss that matters changes the choice. The pre-trained U-Net has also seen the other sites' styles,
     * and a choice of the best on the test patients would inflate its score.
     */
    static Kind recommended(List<UNetScore> scores, Kind pretrained) {
        boolean loses = !scores.isEmpty()
                && Utility.of(scores).sites().stream()
                        .anyMatch(site -> site.ownPatients().prefersOwn());
        return loses ? Kind.OWN : pretrained;
    }

    private void recommend(
            Comparison comparison,
            ExperimentSettings settings,
            List<TrainingSample> samples,
            Kind kind,
            ResultFolder results,
            Screen screen) {
        screen.stage("Saving the recommended U-Net");
        long total = settings.run().segmentation().steps();
        Path network = comparison.network(
                new TrainingSet(kind, settings.sites()), samples, step -> screen.progress("steps", step, total, ""));
        KnownSplit.storeBeside(results.path().resolve(ModelFiles.NETWORK), settings.data());
        results.write(ModelFiles.NETWORK, file -> Files.write(file, Files.readAllBytes(network)));
        screen.result(List.of(
                "We recommend " + kind.description() + ".",
                kind == Kind.OWN
                        ? "On your test patients, its Dice is higher by more than " + Estimate.NEGLIGIBLE_LOSS
                                + ". It may fail on scans that are unlike yours."
                        : "It has also seen the styles of the run's sites, so we prefer it unless your own U-Net is clearly better, and by more than "
                                + Estimate.NEGLIGIBLE_LOSS + ".",
                howScored(settings, network.getParent()),
                "To segment new scans with it:",
                "  " + RunsCommand.PROGRAM + " segment --predict DIR --weights " + RunOutcome.shown(out)
                        + " --out masks"));
    }

    private static List<String> gains(List<UNetScore> scores, Kind pretrained) {
        List<Utility.Site> sites =
                scores.isEmpty() ? List.of() : Utility.of(scores).sites();
        return sites.stream()
                .filter(site -> site.ownPatients().pretrainedMinusOwn().exists())
                .map(site -> "On the test patients of " + site.name() + ", the Dice of “" + pretrained.label()
                        + "” minus that of “" + Kind.OWN.label() + "” is "
                        + site.ownPatients().pretrainedMinusOwn().text(3) + ".")
                .toList();
    }

    private static List<String> aboutFinalModel(Path model, List<UNetScore> scores) {
        boolean isBest = scores.stream()
                .max(Comparator.comparingDouble(UNetScore::dice))
                .filter(best -> best.trainedOn().equals(TrainingSet.FINAL))
                .isPresent();
        return List.of((isBest
                        ? "The final model itself has the HIGHEST Dice on your test patients."
                        : "The final model itself may suit scans that are unlike yours better.")
                + " For it, give --weights " + RunOutcome.shown(model) + ".");
    }

    private static String howScored(ExperimentSettings settings, Path uNets) {
        if (!settings.hasTestCases()) {
            return "It has not been scored, because you have no test cases.";
        }
        return settings.sites().size() > 1
                ? "It has learnt from all your sites together, and has not been scored. The scored U-Nets are in "
                        + uNets + "."
                : "To learn from your test patients too, without a score,"
                        + " give all cases the split train in manifest.csv. The other U-Nets are in " + uNets + ".";
    }

    static List<String> alarms(long uNetSteps) {
        long defaultSteps = RunSettings.DEFAULT.segmentation().steps();
        if (uNetSteps >= defaultSteps) {
            return List.of();
        }
        return List.of("The U-Nets took only " + uNetSteps + " of the default " + defaultSteps
                + " steps, so the scores may be far from their final values. Repeat with --segmentation-steps "
                + defaultSteps + " and another --out.");
    }

    private ExperimentSettings settings(RunSettings run, DatasetFolder found, Screen screen) {
        if (Files.exists(out.resolve("report.html")) && !Files.exists(out.resolve("results"))) {
            throw new CodedException(
                    ErrorCode.OTHER_RESULTS,
                    "Folder " + out + " contains the report of another command. Choose another --out.");
        }
        DatasetFolder own = found.with(labels.mapping()).numberedAs(run.classTable());
        own.sites().forEach(Comparison::requireDisjointPatients);
        own.sites().forEach(knownSplit()::requireUnseenTestCases);
        return new HospitalData(own, scale, warnings.accepted()).fitTo(run, screen);
    }

    private static List<UNetScore> train(
            Comparison comparison,
            ExperimentSettings settings,
            List<TrainingSample> samples,
            Kind pretrained,
            Screen screen) {
        long total = settings.run().segmentation().steps();
        List<UNetScore> scores = new ArrayList<>();
        for (Kind kind : List.of(Kind.ASYNDGAN, Kind.OWN, pretrained)) {
            for (TrainingSet set : TrainingSet.of(kind, settings.sites())) {
                screen.stage(
                        "Training the U-Net “" + kind.label() + "”" + (kind.isPerSite() ? " of " + set.owner() : ""));
                scores.add(comparison.score(
                        set,
                        set.usesSynthetic() ? samples : List.of(),
                        step -> screen.progress("steps", step, total, "")));
            }
        }
        return scores;
    }
}
