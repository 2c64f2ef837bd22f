package org.asyndgan.lab.experiment;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.asyndgan.cli.LabelOptions;
import org.asyndgan.cli.MainOptions;
import org.asyndgan.cli.RunFlags;
import org.asyndgan.cli.WarningOption;
import org.asyndgan.cli.plan.DataSettings;
import org.asyndgan.cli.plan.Preset;
import org.asyndgan.cli.plan.RunPlanner;
import org.asyndgan.cli.progress.LogFile;
import org.asyndgan.cli.progress.Screen;
import org.asyndgan.imaging.dataset.DatasetFolder;
import org.asyndgan.imaging.dataset.Warning;
import org.asyndgan.imaging.inspect.DatasetSummary;
import org.asyndgan.imaging.inspect.Inspection;
import org.asyndgan.imaging.inspect.NameCheck;
import org.asyndgan.imaging.inspect.ProfileChecks;
import org.asyndgan.imaging.inspect.SiteProfile;
import org.asyndgan.nn.backend.Engine;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.segmentation.algorithm.TrainingSet;
import org.asyndgan.segmentation.evaluation.Comparison;
import org.asyndgan.segmentation.evaluation.ExperimentSettings;
import org.asyndgan.segmentation.evaluation.ResultFolder;
import org.asyndgan.segmentation.evaluation.ScoreTable;
import org.asyndgan.segmentation.evaluation.TextTable;
import org.asyndgan.segmentation.evaluation.Utility;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code asyndgan experiment}: runs the paper's comparison on a folder of real images. */
@Command(
        name = "experiment",
        description = {
            "Trains the same U-Net on real images, synthetic images and both, and evaluates each on held-out real"
                    + " images.",
            "Runs in one process, without Kafka. Finished GANs and U-Nets are cached in --out, so you can rerun with"
                    + " more training sets or seeds. Interrupted training restarts from the beginning."
        },
        footer = {
            "  ./asyndgan experiment --data /data/brats --out runs/brats --sites-by-lesion-size 10 --seeds 3",
            "  ./asyndgan experiment --data /data/brain --out runs/brain --target 255 --seeds 3 \\",
            "      --train-on real-all,real-sites,asyndgan,asyndgan+real-sites"
        })
@MainOptions({"--data", "--out", "--train-on", "--seeds", "--folds", "--tuning", "--preset"})
public final class ExperimentCommand implements Runnable {

    @Option(names = "--data", required = true, paramLabel = "DIR", description = "Folder with one subfolder per site.")
    private Path data;

    @Option(names = "--out", required = true, paramLabel = "DIR", description = "Output folder for the results.")
    private Path out;

    @Option(
            names = "--baselines",
            paramLabel = "DIR",
            description = "Folder for the U-Nets on real images, which experiments with different generator settings"
                    + " can share (default: --out).")
    private Optional<Path> baselines = Optional.empty();

    @Option(
            names = "--train-on",
            paramLabel = "NAME",
            split = ",",
            description =
                    "Training sets to compare: real-all, real-SITE, fedavg (a federated U-Net), draft (no refiner),"
                            + " with-real-masks (the same generator, but no new masks),"
                            + " syn-all (one GAN with one style for the pooled images),"
                            + " asyndgan, asyndgan+real-SITE, real-all+real-SITE (its control). The suffix -sites selects every site. Default: all.")
    private List<String> trainOn = List.of("all");

    @Option(
            names = "--seeds",
            paramLabel = "N",
            description = "Number of seeds, starting at --seed (${DEFAULT-VALUE}).")
    private int seeds = 1;

    @Option(
            names = "--folds",
            paramLabel = "K",
            description = "Cross-validates over all training and test patients, stratified by site.")
    private Optional<Integer> folds = Optional.empty();

    @Option(
            names = "--sites",
            paramLabel = "SITE",
            split = ",",
            description = "Sites to train on (default: all with training data).")
    private List<String> sites = List.of();

    @Option(
            names = "--sites-by-lesion-size",
            paramLabel = "N",
            description =
                    "Regroups the training patients into N equal sites by lesion size, as in the paper."
                            + " These sites train a denoiser even if they have only 2 patients, instead of the 5 that a real site needs.")
    private Optional<Integer> sizeGroups = Optional.empty();

    @Option(names = "--tuning", description = "Evaluates on a fifth of the training patients, not on the test set.")
    private boolean tuning;

    @Option(names = "--target", paramLabel = "N", split = ",", description = "Labels to score; default: all but 0.")
    private List<Integer> target = List.of();

    @Option(
            names = "--privacy-epsilon",
            paramLabel = "E",
            description = "Differential privacy budget of AsynDGAN's discriminators; per patient if the manifest lists"
                    + " patients.")
    private Optional<Double> epsilon = Optional.empty();

    @Option(names = "--threads", paramLabel = "N", description = "Number of compute threads; affects results (1).")
    private int threads = 1;

    @Mixin
    private final WarningOption warnings = new WarningOption();

    @Mixin
    private final LabelOptions labels = new LabelOptions();

    @Mixin
    private final RunFlags flags = RunFlags.ofPlan(Preset.DEFAULT, "name", "quorum", "deadline", "maxStaleness");

    @Override
    public void run() {
        RunPlanner planner = flags.planner();
        List<Long> allSeeds = Experiment.seeds(planner.requested(), seeds);
        LogFile.at(out.resolve("experiment.log"));
        Engine.useThreads(threads);
        try (Screen screen = Screen.open()) {
            screen.stage("Reading the images in " + data);
            List<ExperimentSettings> splits = settings(planner, screen);
            ExperimentSettings settings = splits.get(0);
            List<TrainingSet> sets = TrainingSet.named(trainOn, settings.sites());
            ResultFolder folder = new ResultFolder(out);
            ResultFolder ofBaselines = new ResultFolder(baselines.orElse(out));
            Experiment experiment = new Experiment(splits, allSeeds, folder, ofBaselines);
            folder.requireSettings(withOptions(experiment.describe(ExperimentSettings::describe)));
            ofBaselines.requireBaselineSettings(
                    withOptions(experiment.describe(ExperimentSettings::describeBaselines)));
            folder.writeText("run.json", settings.run().toJson());
            screen.note(settings.realSamples() + " training samples from " + String.join(", ", settings.sites()));
            splits.forEach(split -> Comparison.requireMemory(split, sets));
            screen.note(RunPlanner.describeStages(settings.run(), denoisers(settings)));
            ScoreTable scores = experiment.run(sets, screen);
            screen.stage("Done: " + out.resolve("report.html"));
            print(scores, experiment.traffic(), screen);
        }
    }

    private Map<String, String> withOptions(Map<String, String> described) {
        described.put("label-map", labels.mapping().texts().toString());
        described.put("tuning", Boolean.toString(tuning));
        return described;
    }

    private static void print(ScoreTable scores, TextTable traffic, Screen screen) {
        List<String> parts = new ArrayList<>(List.of(scores.table().markdown()));
        if (scores.scores().get(0).score().classes().size() > 1) {
            parts.add(scores.byClass().markdown());
            scores.ofForeground().ifPresent(table -> parts.add(table.markdown()));
        }
        parts.add(scores.claims().markdown());
        if (!traffic.rows().isEmpty()) {
            parts.add(traffic.markdown() + "\n" + Experiment.TRAFFIC_NOTE + "\n");
        }
        Utility utility = Utility.of(scores.scores());
        parts.add(utility.markdown());
        parts.add(utility.verdict());
        String.join("\n", parts).lines().forEach(screen::note);
    }

    /** Plans one run from all sites, as {@code train} does, and returns it with the data of each fold. */
    private List<ExperimentSettings> settings(RunPlanner planner, Screen screen) {
        DatasetFolder all = DatasetFolder.open(data).with(labels.mapping());
        DatasetFolder files = tuning ? all.forTuning() : all;
        DatasetSummary summary =
                DatasetSummary.of(files, planner.requested().image().plane());
        // The GANs are comparable only if a sync step uses a gradient from every site.
        RunSettings run = planner.plan(summary.profile(), epsilon.isPresent()).with("quorum", 0);
        screen.note(DataSettings.describe(run, summary.profile()));
        ProfileChecks.lostClasses(summary.profile(), run.dataset()).forEach(warning -> screen.note(warning.toString()));
        screen.show(Inspection.of(files, summary), warnings.accepted());
        Warning.requireAccepted(RunPlanner.rareClasses(run, summary.profile()), warnings.accepted());
        NameCheck.unusedChannels(files, run.dataset()).forEach(screen::note);
        List<ExperimentSettings> splits = new ArrayList<>();
        if (folds.isEmpty()) {
            splits.add(ofSplit(run, files, summary));
        } else {
            for (DatasetFolder fold : CrossValidation.folds(files, folds.get())) {
                DatasetSummary ofFold = DatasetSummary.of(fold, run.image().plane());
                // A new split can separate duplicates, or a patient whom two sites share.
                Inspection.of(fold, ofFold).requireAccepted(warnings.accepted());
                splits.add(ofSplit(run, fold, ofFold));
            }
        }
        return splits;
    }

    private ExperimentSettings ofSplit(RunSettings run, DatasetFolder files, DatasetSummary summary) {
        if (sizeGroups.isEmpty()) {
            return new ExperimentSettings(run, files, summary, sites, target, epsilon);
        }
        files.sites().forEach(Comparison::requireDisjointPatients);
        DatasetFolder groups = LesionSizeSplit.of(files, sizeGroups.get(), target);
        DatasetSummary ofGroups = DatasetSummary.of(groups, run.image().plane());
        return new ExperimentSettings(run, groups, ofGroups, sites, target, epsilon, /* isRegrouped= */ true);
    }

    /** The number of the experiment's sites that will train a denoiser. */
    private int denoisers(ExperimentSettings settings) {
        List<SiteProfile> profiles = settings.sites().stream()
                .map(settings.summary().profile().sites()::get)
                .toList();
        return epsilon.isPresent()
                ? 0
                : RunPlanner.denoisers(settings.run(), profiles, SyntheticSources.guard(settings));
    }
}
