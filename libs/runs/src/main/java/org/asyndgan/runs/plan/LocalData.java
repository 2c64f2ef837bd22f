package org.asyndgan.runs.plan;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.FileErrors;
import org.asyndgan.discriminator.algorithm.outgoing.SharedMasks;
import org.asyndgan.discriminator.worker.DiscriminatorWorker;
import org.asyndgan.imaging.inspect.CaseFacts;
import org.asyndgan.imaging.inspect.DatasetSummary;
import org.asyndgan.imaging.inspect.Inspection;
import org.asyndgan.imaging.inspect.NameCheck;
import org.asyndgan.imaging.inspect.ProfileChecks;
import org.asyndgan.imaging.labels.ClassTable;
import org.asyndgan.imaging.labels.LabelMapping;
import org.asyndgan.imaging.layout.DatasetFolder;
import org.asyndgan.imaging.layout.SiteFolder;
import org.asyndgan.imaging.patients.Split;
import org.asyndgan.imaging.prepared.CaseCache;
import org.asyndgan.imaging.prepared.Preparation;
import org.asyndgan.imaging.prepared.SiteDataset;
import org.asyndgan.imaging.scan.DatasetSettings;
import org.asyndgan.imaging.scan.Modality;
import org.asyndgan.imaging.scan.ScanReading;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.runtime.checkpoint.NetworkFile;
import org.asyndgan.segmentation.evaluation.Comparison;
import org.asyndgan.unet.ModelFiles;
import org.asyndgan.unet.TestSet;
import org.asyndgan.unet.TrainingSet;
import org.asyndgan.unet.UNetScore;

/** The data set of a local run. Every file has been validated, so workers never encounter an invalid one. */
public final class LocalData {

    private final DatasetFolder folder;
    private final DatasetSummary summary;
    private final Inspection inspection;

    /** The trial of new masks, the baselines, the copy check and the report share these. */
    private final Map<Key, SiteDataset> prepared = new HashMap<>();

    private LocalData(DatasetFolder folder, DatasetSummary summary, Inspection inspection) {
        this.folder = folder;
        this.summary = summary;
        this.inspection = inspection;
    }

    /**
     * Opens the run's data set, freezing the user's data on the first start.
     *
     * @throws org.asyndgan.imaging.problem.DatasetException if a folder or file is invalid
     * @throws CodedException ADG-624 if it cannot be saved, ADG-711 if a file has changed, ADG-208 if there are no
     *     training or test images
     */
    public static LocalData of(LocalSettings local, RunFolder run, ScanReading reading) {
        var frozen = new RunData(run.data());
        if (Files.exists(frozen.path())) {
            return inspect(local, reading, frozen.open());
        }
        LocalData found = inspect(local, reading, DatasetFolder.open(Path.of(local.data())));
        try {
            DatasetFolder listed = frozen.freeze(found.folder).with(LabelMapping.parse(local.labelMap()));
            return new LocalData(listed, found.summary, found.inspection);
        } catch (IOException e) {
            throw run.notWritable(e);
        }
    }

    /** Opens the data set of a run whose settings are saved. */
    public static LocalData of(RunFolder run) {
        return of(run.local(), run, run.run().image().reading());
    }

    private static LocalData inspect(LocalSettings local, ScanReading reading, DatasetFolder found) {
        DatasetFolder folder = found.with(LabelMapping.parse(local.labelMap()));
        DatasetSummary summary = DatasetSummary.of(folder, reading);
        if (summary.cases(Split.TRAIN) == 0 || summary.cases(Split.TEST) == 0) {
            throw new CodedException(
                    ErrorCode.TOO_FEW_CASES,
                    "None of the images under " + local.data() + " is a "
                            + (summary.cases(Split.TRAIN) == 0 ? "train" : "test")
                            + " image. Without a manifest a fifth of a site's patients is held out for testing,"
                            + " and near-duplicate pictures count as one patient; add"
                            + " images, or fill in the manifest's split column.");
        }
        return new LocalData(folder, summary, Inspection.of(folder, summary));
    }

    public DatasetFolder folder() {
        return folder;
    }

    public DatasetSummary summary() {
        return summary;
    }

    public Inspection inspection() {
        return inspection;
    }

    public String describe() {
        String each = sites().stream()
                .map(site -> site.name() + " " + site.cases(Split.TRAIN).size())
                .collect(Collectors.joining(", "));
        return sites().size() + (sites().size() == 1 ? " site" : " sites") + " with training cases (" + each + "), "
                + summary.cases(Split.TEST) + " held-out test cases, " + "channels "
                + String.join(", ", Modality.names(summary.profile().channels()))
                + ", " + summary.classes().classes() + " classes including the background";
    }

    /** Returns a warning for each class or channel that the run would lose, and for body masks that miss the body. */
    public List<String> warnings(RunSettings run, LocalSettings local) {
        List<String> warnings = new ArrayList<>();
        ProfileChecks.lostClasses(summary.profile(), run.dataset()).forEach(lost -> warnings.add(lost.toString()));
        warnings.addAll(NameCheck.unusedChannels(folder, run.dataset()));
        if (run.image().body() && !local.withholdsBody()) {
            for (SiteFolder site : sites()) {
                load(site, run).bodyCoverage().warning(site.name()).ifPresent(warnings::add);
            }
        }
        return warnings;
    }

    /** The sites that have training images, ordered by name. */
    public List<SiteFolder> sites() {
        return folder.trainingSites();
    }

    public List<String> siteNames() {
        return sites().stream().map(SiteFolder::name).toList();
    }

    public List<SiteId> siteIds() {
        return siteNames().stream().map(SiteId::new).toList();
    }

    /**
     * Prepares the cases of all sites on disk, in the run's state folder, where their workers find them too. It skips those
     * that an earlier start has prepared. Call {@link DiscriminatorWorker#discardCaches} when the run has finished.
     *
     * @throws CodedException ADG-412 if the disk is too small, or the error of a file that does not fit the run
     */
    public synchronized void prepare(RunFolder of, RunSettings run) {
        for (SiteFolder site : folder.sites()) {
            CaseCache cache = DiscriminatorWorker.cache(of.state(), site.name(), "command-" + run.name());
            CaseCache ofWorker = DiscriminatorWorker.cache(of.state(), site.name(), "run-" + run.name());
            SiteDataset images =
                    Preparation.of(site, run.classTable(), run.dataset()).cachedIn(cache, CaseFacts.FOR_LATER);
            prepared.put(new Key(site, run.classTable(), run.dataset()), images);
            if (images.trainSize() > 0) {
                cache.shareWith(ofWorker);
            }
        }
    }

    /** Returns a site's cases as its worker has them. Unless they were {@linkplain #prepare prepared}, they are read into the heap. */
    public synchronized SiteDataset load(SiteFolder site, RunSettings run) {
        return prepared.computeIfAbsent(
                new Key(site, run.classTable(), run.dataset()),
                key -> Preparation.of(key.site(), key.classes(), key.settings()).onHeap());
    }

    /** Like {@link #load}, but without the body class, as U-Nets need it. */
    public SiteDataset loadLabelled(SiteFolder site, RunSettings run) {
        return load(site, run).withOnlyLabels();
    }

    /** Prepares the U-Nets on real images, whose results are kept in this folder. */
    public Comparison baselines(RunSettings run, Path results) {
        return Comparison.ofBaselines(run, folder, summary, site -> loadLabelled(site, run), results);
    }

    /** Scores the U-Nets in a finished trainer's state folder on the test cases: the synthetic one, and any final model. */
    public List<UNetScore> scoresIn(Path trainer) {
        UNetScore synthetic = score(TrainingSet.ASYNDGAN, trainer.resolve(ModelFiles.NETWORK));
        Path ofFinal = trainer.resolve(ModelFiles.FINAL);
        return Files.exists(ofFinal) ? List.of(synthetic, score(TrainingSet.FINAL, ofFinal)) : List.of(synthetic);
    }

    private UNetScore score(TrainingSet set, Path weights) {
        try {
            NetworkFile file = NetworkFile.read(weights);
            int samples = Integer.parseInt(file.metadata().getOrDefault(ModelFiles.SAMPLES, "0"));
            return new TestSet(file.run().orElseThrow(), folder.sites()).score(set, samples, file);
        } catch (IOException e) {
            throw new CodedException(
                    ErrorCode.WEIGHTS_INVALID,
                    "The weights " + weights + " cannot be read (" + FileErrors.reason(e)
                            + "). Finish the run with --resume.",
                    e);
        }
    }

    /** Reads a site's cases, without their body masks if the run withholds those. */
    public SiteDataset loadAsShared(RunFolder of, SiteFolder site, RunSettings run) {
        SiteDataset images = load(site, run);
        return of.local().withholdsBody() ? images.withoutBody() : images;
    }

    /** Returns the masks that a site of a local run shares for these images. */
    public static SharedMasks sharedMasks(RunFolder of, SiteDataset images, byte[] secret) {
        SharedMasks masks = SharedMasks.of(of.run(), images, secret);
        return of.local().withholdsSliceOrder() ? masks.withoutSliceOrder() : masks;
    }

    private record Key(SiteFolder site, ClassTable classes, DatasetSettings settings) {}
}
