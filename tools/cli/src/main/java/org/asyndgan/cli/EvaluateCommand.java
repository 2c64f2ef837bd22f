package org.asyndgan.cli;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.FolderTree;
import org.asyndgan.cli.plan.RunFolder;
import org.asyndgan.cli.progress.LogFile;
import org.asyndgan.cli.progress.Screen;
import org.asyndgan.cli.report.RunReport;
import org.asyndgan.cli.report.SyntheticFolder;
import org.asyndgan.cli.run.DatasetCopies;
import org.asyndgan.cli.run.RealReferences;
import org.asyndgan.discriminator.worker.SitePurge;
import org.asyndgan.imaging.dataset.CaseCache;
import org.asyndgan.imaging.dataset.DatasetFolder;
import org.asyndgan.imaging.dataset.SiteDataset;
import org.asyndgan.imaging.dataset.TrainingSample;
import org.asyndgan.imaging.dataset.WarningCode;
import org.asyndgan.imaging.inspect.AnnotationSurvey;
import org.asyndgan.imaging.inspect.DatasetSummary;
import org.asyndgan.imaging.inspect.Inspection;
import org.asyndgan.imaging.inspect.NameCheck;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.segmentation.algorithm.SegmentationData;
import org.asyndgan.segmentation.algorithm.TrainingSet;
import org.asyndgan.segmentation.algorithm.TrainingSet.Kind;
import org.asyndgan.segmentation.algorithm.UNetScore;
import org.asyndgan.segmentation.evaluation.Comparison;
import org.asyndgan.segmentation.evaluation.ExperimentSettings;
import org.asyndgan.segmentation.evaluation.Html;
import org.asyndgan.segmentation.evaluation.ResultFolder;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code asyndgan evaluate}: measures what a synthetic data set is worth to one hospital. */
@Command(
        name = "evaluate",
        description = {
            "Compares U-Nets trained on your own images, on a synthetic data set and on both, on your held-out patients.",
            "Also looks for copies of your training images in the data set.",
            "Connects to nothing. Finished U-Nets are skipped when the command is repeated."
        },
        footer = "  ./asyndgan evaluate --synthetic synthetic --data /data/mercy --out evaluation")
public final class EvaluateCommand implements Runnable {

    private static final String SPLIT =
            "The test patients must be those held out during the run, which this command cannot check."
                    + " Patients who trained the generator favour the synthetic images.";

    @Option(
            names = "--synthetic",
            required = true,
            paramLabel = "DIR",
            description = "A data set that dataset, train or demo wrote.")
    private Path synthetic;

    @Option(
            names = "--data",
            required = true,
            paramLabel = "DIR",
            description = "Your site folder, with the split that it had in the run.")
    private Path data;

    @Option(
            names = "--out",
            required = true,
            paramLabel = "DIR",
            description = "Output folder; it will contain real images.")
    private Path out;

    @Option(names = "--segmentation-steps", paramLabel = "N", description = "Steps per U-Net (default: the run's).")
    private Long steps;

    @Mixin
    private final LabelOptions labels = new LabelOptions();

    @Mixin
    private final WarningOption warnings = new WarningOption();

    @Override
    public void run() {
        LogFile.anywhere();
        Instant start = Instant.now();
        SyntheticFolder dataset = new SyntheticFolder(synthetic);
        try (Screen screen = Screen.open()) {
            screen.stage("Reading the images in " + synthetic + " and " + data);
            List<TrainingSample> samples = dataset.samples();
            ExperimentSettings settings = settings(dataset, screen);
            String identity = dataset.identity();
            Map<String, String> described = settings.describe();
            described.putAll(Map.of("synthetic", identity, "label-map", labels.rules.toString()));
            ResultFolder cache = new ResultFolder(out.resolve("results"));
            if (Files.notExists(cache.path())) {
                cache.writeText(SitePurge.MARKER, "");
            }
            cache.createPrivate();
            cache.requireSettings(described);

            List<UNetScore> scores;
            String pictures;
            DatasetCopies copies;
            Path images = cache.path().resolve(SegmentationData.CACHE_FOLDER);
            try {
                var real =
                        SegmentationData.cached(settings.run(), settings.data().sites(), settings.sites(), images);
                copies = DatasetCopies.find(
                        settings.run(),
                        samples,
                        trainingSites(settings, images),
                        cache.path().resolve("copies"),
                        screen);
                scores = train(new Comparison(settings, cache, real), settings, samples, screen);
                var shown = real.trainingBySite().isEmpty() ? real.examples() : real.trainingBySite();
                pictures = RealReferences.of(shown, settings.run()).picturesBeside(samples, settings.run());
            } finally {
                FolderTree.discard(images);
            }
            RunReport report = RunReport.of(
                            settings.run(), Map.of("data", data.toString(), "synthetic", identity), start, scores)
                    .withAlarms(alarms(settings.run().segmentation().steps()))
                    .withAlarms(copies.alarms());
            RunFolder folder = new RunFolder(out);
            report.writeTo(folder, pictures + Html.note(copies.description()) + Html.note(SPLIT), "");
            screen.stage("Done: " + folder.report());
            report.utility().markdown().lines().forEach(screen::note);
            screen.note(report.verdict());
            if (copies.alarms().isEmpty()) {
                screen.note(copies.description());
            }
            screen.note(SPLIT);
        }
    }

    /** Reads each site as its worker does, with the body masks that the U-Nets' images lack. */
    private static List<SiteDataset> trainingSites(ExperimentSettings settings, Path cache) {
        RunSettings run = settings.run();
        return settings.siteFolders().stream()
                .map(site -> new CaseCache(cache.resolve(site.name() + ".copies"))
                        .load(site, run.classTable(), run.dataset()))
                .toList();
    }

    static List<String> alarms(long uNetSteps) {
        long defaultSteps = RunSettings.DEFAULT.segmentation().steps();
        if (uNetSteps >= defaultSteps) {
            return List.of();
        }
        return List.of("The U-Nets took only " + uNetSteps + " of the default " + defaultSteps
                + " steps, so the scores may be far from their final values, and pre-training may help only because it adds steps. Repeat with --segmentation-steps "
                + defaultSteps + " and another --out.");
    }

    private ExperimentSettings settings(SyntheticFolder dataset, Screen screen) {
        if (Files.exists(out.resolve("report.html")) && !Files.exists(out.resolve("results"))) {
            throw new CodedException(
                    ErrorCode.OTHER_RESULTS,
                    "Folder " + out + " contains the report of another command. Choose another --out.");
        }
        RunSettings run = steps == null ? dataset.run() : dataset.run().with("segmentation.steps", steps);
        DatasetFolder own = DatasetFolder.open(data).with(labels.mapping()).numberedAs(run.classTable());
        own.sites().forEach(Comparison::requireDisjointPatients);
        if (!warnings.accepted().contains(WarningCode.CLASS_NAMES)) {
            dataset.requireSameClasses(own);
        }
        DatasetSummary summary = DatasetSummary.of(own, run.image().plane());
        screen.show(Inspection.of(own, summary).plus(NameCheck.ofChannels(own, run.dataset())), warnings.accepted());
        if (!summary.classes().values().containsAll(run.image().labels())) {
            own.sites()
                    .forEach(site -> AnnotationSurvey.requireDeclared(
                            site, run.classTable(), run.image().plane(), warnings.accepted()));
        }
        return new ExperimentSettings(run, own, summary, /* isRegrouped= */ false);
    }

    private static List<UNetScore> train(
            Comparison comparison, ExperimentSettings settings, List<TrainingSample> samples, Screen screen) {
        long total = settings.run().segmentation().steps();
        List<UNetScore> scores = new ArrayList<>();
        for (Kind kind : List.of(Kind.ASYNDGAN, Kind.OWN, Kind.BOTH)) {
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
