package org.asyndgan.lab.experiment;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.asyndgan.cli.option.LabelOptions;
import org.asyndgan.cli.option.MainOptions;
import org.asyndgan.cli.option.RunFlags;
import org.asyndgan.cli.option.WarningOption;
import org.asyndgan.cli.plan.DataSettings;
import org.asyndgan.cli.plan.Preset;
import org.asyndgan.cli.plan.RunPlanner;
import org.asyndgan.cli.progress.LogFile;
import org.asyndgan.cli.progress.Screen;
import org.asyndgan.cli.report.RunReport;
import org.asyndgan.imaging.dataset.DatasetFolder;
import org.asyndgan.imaging.dataset.Warning;
import org.asyndgan.imaging.inspect.DatasetSummary;
import org.asyndgan.imaging.inspect.Inspection;
import org.asyndgan.imaging.inspect.NameCheck;
import org.asyndgan.imaging.inspect.ProfileChecks;
import org.asyndgan.imaging.volume.Plane;
import org.asyndgan.nn.backend.Engine;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.segmentation.evaluation.ExperimentSettings;
import org.asyndgan.segmentation.evaluation.ResultFolder;
import org.asyndgan.segmentation.evaluation.Utility;
import org.asyndgan.unet.TrainingSet;
import org.asyndgan.unet.UNetScore;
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
                    + " more training sets. Interrupted training restarts from the beginning."
        },
        footer = {
            "  ./asyndgan experiment --data /data/brats --out runs/brats",
            "  ./asyndgan experiment --data /data/brain --out runs/brain --tuning \\",
            "      --train-on real-all,own-sites,synthetic,both-sites"
        })
@MainOptions({"--data", "--out", "--train-on", "--tuning", "--preset"})
public final class ExperimentCommand implements Runnable {

    @Option(names = "--data", required = true, paramLabel = "DIR", description = "Folder with one subfolder per site.")
    private Path data;

    @Option(names = "--out", required = true, paramLabel = "DIR", description = "Output folder for the results.")
    private Path out;

    @Option(
            names = "--train-on",
            paramLabel = "NAME",
            split = ",",
            description = "Training sets to compare: real-all, own-SITE, fedavg (a federated U-Net), "
                    + " synthetic, both-SITE. The suffix -sites selects every site. Default: all.")
    private List<String> trainOn = List.of("all");

    @Option(names = "--tuning", description = "Evaluates on a fifth of the training patients, not on the test set.")
    private boolean tuning;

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
        Plane plane = planner.requested().image().plane();

        LogFile.at(out.resolve("experiment.log"));
        Engine.useThreads(threads);
        try (Screen screen = Screen.open()) {
            screen.stage("Reading the images in " + data);
            ExperimentSettings settings = settings(planner, plane, screen);
            List<TrainingSet> sets = TrainingSet.named(trainOn, TrainingSet.all(settings.sites()));
            int denoisers =
                    RunPlanner.denoisers(settings.run(), settings.summary().profile());
            if (sets.stream().anyMatch(TrainingSet::usesSynthetic)) {
                RunPlanner.requireDenoiser(settings.run(), denoisers);
            }
            ResultFolder folder = new ResultFolder(out);
            Experiment experiment = new Experiment(settings, folder);
            folder.requireSettings(describe(settings));
            folder.writeText("run.json", settings.run().toJson());
            screen.note(settings.realSamples() + " training samples from " + String.join(", ", settings.sites()));

            screen.note(RunPlanner.describeStages(settings.run(), denoisers));
            List<UNetScore> scores = experiment.run(sets, screen);
            screen.stage("Done: " + out.resolve("report.html"));
            print(scores, screen);
        }
    }

    private Map<String, String> describe(ExperimentSettings settings) {
        Map<String, String> described = settings.describe();
        described.put("label-map", labels.mapping().texts().toString());
        described.put("tuning", Boolean.toString(tuning));
        return described;
    }

    static void print(List<UNetScore> scores, Screen screen) {
        Utility utility = Utility.of(scores);
        String text = String.join("\n", RunReport.diceTable(scores).markdown(), utility.markdown(), utility.verdict());
        text.lines().forEach(screen::note);
    }

    /** Plans one run from all sites, as {@code train} does. */
    private ExperimentSettings settings(RunPlanner planner, Plane plane, Screen screen) {
        DatasetFolder all = DatasetFolder.open(data).with(labels.mapping());
        DatasetFolder files = tuning ? all.forTuning() : all;
        DatasetSummary summary = DatasetSummary.of(files, plane);
        // The GANs are comparable only if a sync step uses a gradient from every site.
        RunSettings run = planner.plan(summary.profile()).with("quorum", 0);
        screen.note(DataSettings.describe(run, summary.profile()));
        ProfileChecks.lostClasses(summary.profile(), run.dataset()).forEach(warning -> screen.note(warning.toString()));
        screen.show(Inspection.of(files, summary), warnings.accepted());
        List<Warning> ofDraft = RunPlanner.draftWarnings(run, summary.profile());
        Warning.requireAccepted(ofDraft, warnings.accepted());
        ofDraft.forEach(warning -> screen.note(warning.toString()));
        NameCheck.unusedChannels(files, run.dataset()).forEach(screen::note);
        return new ExperimentSettings(run, files, summary);
    }
}
