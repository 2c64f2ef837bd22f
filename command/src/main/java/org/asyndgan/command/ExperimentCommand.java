package org.asyndgan.command;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.asyndgan.command.plan.DataSettings;
import org.asyndgan.command.plan.RunForecast;
import org.asyndgan.command.plan.StepTimes;
import org.asyndgan.command.progress.LogFile;
import org.asyndgan.command.progress.Screen;
import org.asyndgan.core.protocol.FoldMode;
import org.asyndgan.core.protocol.RunSettings;
import org.asyndgan.core.site.DiscriminatorAugmentation;
import org.asyndgan.experiment.Comparison;
import org.asyndgan.experiment.Experiment;
import org.asyndgan.experiment.ExperimentSettings;
import org.asyndgan.experiment.ResultFolder;
import org.asyndgan.experiment.ScoreTable;
import org.asyndgan.experiment.TrainingSet;
import org.asyndgan.imaging.dataset.DatasetFolder;
import org.asyndgan.imaging.dataset.LesionSizeSplit;
import org.asyndgan.imaging.inspect.DatasetSummary;
import org.asyndgan.imaging.inspect.Inspection;
import org.asyndgan.nn.backend.Engine;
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
public final class ExperimentCommand implements Runnable {

    private static final String AUGMENTED = "discriminator.augmented";
    private static final RunSettings DEFAULTS = RunSettings.DEFAULT.with(Map.of("mode", FoldMode.SYNC, "steps", 4000));

    @Option(names = "--data", required = true, paramLabel = "DIR", description = "Folder with one subfolder per site.")
    private Path data;

    @Option(names = "--out", required = true, paramLabel = "DIR", description = "Output folder for the results.")
    private Path out;

    @Option(
            names = "--train-on",
            paramLabel = "NAME",
            split = ",",
            description =
                    "Training sets to compare: real-all, real-SITE, syn-all (one GAN with one style for the pooled images),"
                            + " asyndgan, asyndgan+real-SITE. The suffix -sites selects every site. Default: all.")
    private List<String> trainOn = List.of("all");

    @Option(
            names = "--seeds",
            paramLabel = "N",
            description = "Number of seeds, starting at --seed (${DEFAULT-VALUE}).")
    private int seeds = 1;

    @Option(
            names = "--sites",
            paramLabel = "SITE",
            split = ",",
            description = "Sites to train on (default: all with training data).")
    private List<String> sites = List.of();

    @Option(
            names = "--sites-by-lesion-size",
            paramLabel = "N",
            description = "Regroups the training patients into N equal sites by lesion size, as in the paper.")
    private Optional<Integer> sizeGroups = Optional.empty();

    @Option(names = "--tuning", description = "Evaluates on a fifth of the training patients, not on the test set.")
    private boolean tuning;

    @Option(names = "--target", paramLabel = "N", split = ",", description = "Labels to score; default: all but 0.")
    private List<Integer> target = List.of();

    @Option(
            names = "--min-object-size",
            paramLabel = "N",
            description = "Minimum object size in pixels for object Dice and AJI (0).")
    private int minObjectSize;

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
    private final RunFlags flags = new RunFlags(DEFAULTS, "name", "mode", "quorum", "deadline", "maxStaleness")
            .showing("from the data", RunFlags.FROM_DATA.toArray(String[]::new))
            .showing("true if each image is seen at least 40 times", AUGMENTED);

    @Override
    public void run() {
        // Overrides the run file: the GANs are comparable only if each step uses a gradient from every site.
        RunSettings given = flags.settings().with(Map.of("mode", FoldMode.SYNC, "quorum", 0));
        List<Long> allSeeds = Experiment.seeds(given, seeds);
        LogFile.at(out.resolve("experiment.log"));
        Engine.useThreads(threads);
        try (Screen screen = Screen.open()) {
            screen.stage("Reading the images in " + data);
            ExperimentSettings settings = settings(given, screen);
            List<TrainingSet> sets = TrainingSet.named(trainOn, settings.sites());
            ResultFolder folder = new ResultFolder(out);
            Experiment experiment = new Experiment(settings, allSeeds, folder);
            Map<String, String> described = settings.describe();
            described.put("label-map", labels.rules.toString());
            described.put("tuning", Boolean.toString(tuning));
            folder.requireSettings(described);
            screen.note(settings.realSamples() + " training samples from " + String.join(", ", settings.sites()));
            Comparison.requireMemory(settings, sets);
            screen.note(forecast(settings));
            ScoreTable scores = experiment.run(sets, screen);
            screen.stage("Done: " + out.resolve("report.html"));
            scores.table().markdown().lines().forEach(screen::note);
            if (scores.scores().get(0).score().classes().size() > 1) {
                scores.byClass().markdown().lines().forEach(screen::note);
                scores.ofForeground()
                        .ifPresent(table -> table.markdown().lines().forEach(screen::note));
            }
            scores.claims().markdown().lines().forEach(screen::note);
        }
    }

    /** Derives labels, channels and discriminator augmentation from the data, unless the user set them. */
    private ExperimentSettings settings(RunSettings given, Screen screen) {
        DatasetFolder all = DatasetFolder.open(data).with(labels.mapping());
        DatasetFolder files = tuning ? all.forTuning() : all;
        DatasetSummary summary = DatasetSummary.of(files, given.image().plane());
        RunSettings run = DataSettings.apply(given, flags.given().keySet(), files, summary, epsilon.isPresent());
        screen.note(DataSettings.describe(run));
        screen.show(Inspection.of(files, summary), warnings.areIgnored);
        if (sizeGroups.isPresent()) {
            files.sites().forEach(Experiment::requireDisjointPatients);
            files = LesionSizeSplit.of(files, sizeGroups.get(), target);
            summary = DatasetSummary.of(files, given.image().plane());
        }
        var settings = new ExperimentSettings(run, files, summary, sites, target, minObjectSize, epsilon);
        double timesSeen =
                (double) run.steps() * run.batchSize() * settings.sites().size() / settings.realSamples();
        boolean helps = epsilon.isEmpty() && DiscriminatorAugmentation.helps(timesSeen);
        return flags.isGiven(AUGMENTED) ? settings : settings.with(run.with(AUGMENTED, helps));
    }

    private static String forecast(ExperimentSettings settings) {
        RunSettings run = settings.run();
        RunForecast forecast =
                new RunForecast(StepTimes.measure(run), settings.sites().size(), 1, 1);
        return "Estimated time on one thread: about " + RunForecast.time(run.steps() * forecast.step(run))
                + " per GAN and " + RunForecast.time(forecast.uNet(run)) + " per U-Net";
    }
}
