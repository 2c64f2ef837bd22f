package org.asyndgan.cli.local;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.asyndgan.base.LockFile;
import org.asyndgan.cli.centre.GeneratorCommand;
import org.asyndgan.cli.centre.SegmentCommand;
import org.asyndgan.cli.hospital.SiteCommand;
import org.asyndgan.cli.option.LabelOptions;
import org.asyndgan.cli.option.WarningOption;
import org.asyndgan.cli.option.WorkerFlags;
import org.asyndgan.cli.progress.LogFile;
import org.asyndgan.cli.progress.Screen;
import org.asyndgan.cli.run.LocalRun;
import org.asyndgan.cli.run.RunDataset;
import org.asyndgan.discriminator.worker.DiscriminatorWorker;
import org.asyndgan.imaging.inspect.DataProfile;
import org.asyndgan.imaging.inspect.DatasetSummary;
import org.asyndgan.imaging.layout.Structures;
import org.asyndgan.imaging.problem.Warning;
import org.asyndgan.localstack.LocalStack;
import org.asyndgan.nn.backend.Engine;
import org.asyndgan.nn.kernel.Threads;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.runs.plan.ComputeThreads;
import org.asyndgan.runs.plan.DataSettings;
import org.asyndgan.runs.plan.LocalData;
import org.asyndgan.runs.plan.LocalSettings;
import org.asyndgan.runs.plan.MaskRehearsal;
import org.asyndgan.runs.plan.Preset;
import org.asyndgan.runs.plan.RunCost;
import org.asyndgan.runs.plan.RunFolder;
import org.asyndgan.runs.plan.RunPlanner;
import org.asyndgan.runs.plan.Scoring;
import org.asyndgan.runtime.setting.Settings;
import org.asyndgan.runtime.setting.WorkerArguments;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The options and start-up logic shared by {@code demo} and {@code train}. */
final class LocalOptions {

    private static final Map<String, Class<?>> WORKERS =
            Map.of("generator", GeneratorCommand.class, "site", SiteCommand.class, "segment", SegmentCommand.class);

    @Option(names = "--runs", paramLabel = "DIR", description = "Parent of the run folder (${DEFAULT-VALUE}).")
    Path runs = Path.of("runs");

    @Option(names = "--resume", description = "Resumes an interrupted run with its original settings.")
    boolean resume;

    @Option(names = "--no-baselines", description = "Leaves the U-Nets on real images out of the report.")
    boolean noBaselines;

    @Option(
            names = "--threads",
            paramLabel = "N",
            description = "Compute threads per network; affects rounding (a quarter to half of the cores).")
    private int threads;

    @Option(
            names = "--set",
            paramLabel = "SETTING=VALUE",
            description = "Sets a worker property by its full name, such as asyndgan.site.send-real-scores=true.")
    private Map<String, String> properties = new LinkedHashMap<>();

    @Mixin
    private final LabelOptions labels = new LabelOptions();

    @Mixin
    private final WarningOption warnings = new WarningOption();

    @Spec(Spec.Target.MIXEE)
    private CommandSpec command;

    private final boolean isDemo;

    /** The demo defaults to the quick preset, and does not explain what was derived from its data. */
    LocalOptions(boolean isDemo) {
        this.isDemo = isDemo;
    }

    /**
     * Starts or resumes a run and returns the exit code.
     *
     * @param preset empty if the user chose none; a resumed run then keeps its own
     * @param overrides the user's run settings by path, including the name
     * @param scoring applies unless the user asked for no baselines
     */
    int execute(Optional<Preset> preset, Map<String, Object> overrides, Path data, Scoring scoring) {
        LogFile.anywhere();
        if (threads < 0) {
            throw new IllegalArgumentException("--threads " + threads + " must be at least 1, or 0 for the default");
        }
        var planner = new RunPlanner(preset.orElse(isDemo ? Preset.QUICK : Preset.DEFAULT), overrides);
        RunSettings requested = planner.requested();
        LocalSettings local = local(data, noBaselines ? Scoring.SYNTHETIC_ONLY : scoring);
        LockFile lock = RunFolder.lock(runs, requested.name());
        try (lock;
                Screen screen = Screen.open()) {
            RunFolder folder =
                    resume ? RunFolder.existing(runs, requested.name()) : RunFolder.create(runs, requested.name());
            var dataset = new RunDataset(folder);
            if (resume) {
                dataset.withholdUnlessPassed();
                folder.requireUnchanged(folder.run().with(preset.isPresent() ? planner.fixed() : overrides), local);
                folder.followData(local);
                folder.dataChanges().ifPresent(screen::note);
            }
            if (Files.exists(folder.report())) {
                // A kill can come between the report and this.
                DiscriminatorWorker.discardCaches(folder.state());
                screen.note("Run " + requested.name() + " is already finished. Report: " + folder.report());
                dataset.requireShareable();
                return 0;
            }
            if (resume) {
                folder.run().requireResumable();
            }
            Engine.unusedGpu().ifPresent(screen::note);
            screen.stage("Reading the images in " + data);
            LocalData images = resume ? LocalData.of(folder) : plan(planner, local, folder, screen);
            Engine.useThreads(ComputeThreads.settle(
                    folder, threads, Threads.available(), images.sites().size(), screen::note));
            if (!resume && !isDemo) {
                new RunCost(folder.run(), images.summary().profile())
                        .describe(local.scoring().baselines(images.siteNames()).size())
                        .forEach(screen::note);
            }
            prepare(images, folder, screen);
            LogFile.at(folder.log("command"));
            return new LocalRun(folder, images, screen, line -> arguments(line, folder)).execute(isDemo);
        }
    }

    /** The generator opens exactly the stored run. As a mere run file, that of an earlier release would get today's defaults. */
    private static WorkerArguments arguments(List<String> line, RunFolder folder) {
        WorkerArguments parsed = WorkerFlags.parse(WORKERS.get(line.getFirst()), line);
        RunSettings run = folder.run();
        return new WorkerArguments(parsed.flags(), parsed.kit(), _ -> run);
    }

    /** Validates the run before it starts and saves its settings. A rejected run leaves no folder behind. */
    private LocalData plan(RunPlanner planner, LocalSettings local, RunFolder folder, Screen screen) {
        try {
            LocalData data =
                    LocalData.of(local, folder, planner.requested().image().reading());
            screen.note(data.describe());
            // The summary is of the user's folder. The run's lists declare all classes.
            Structures.requirePublishableNames(data.summary().sites().stream()
                    .map(DatasetSummary.Site::files)
                    .toList());
            if (isDemo) {
                data.inspection().requireAccepted(warnings.accepted());
            } else {
                screen.show(data.inspection(), warnings.accepted());
            }
            DataProfile profile = data.summary().profile();
            RunSettings run = planner.plan(profile);
            int denoisers = local.withholdsDenoisers() ? 0 : RunPlanner.denoisers(run, profile);
            RunPlanner.requireDenoiser(run, denoisers);
            List<Warning> ofDraft = RunPlanner.draftWarnings(run, profile);
            Warning.requireAccepted(ofDraft, warnings.accepted());
            ofDraft.forEach(warning -> screen.note(warning.toString()));
            if (!isDemo) {
                screen.note(RunPlanner.describeStages(run, profile));
                screen.note(DataSettings.describe(run, profile));
                screen.note("Augmentation: " + run.image().symmetry().description() + " (--image-symmetry)"
                        + (run.discriminator().augmented() ? ", with discriminator augmentation" : ""));
            }
            LocalStack.requireOpenFiles(data.sites().size());
            RunCost cost = new RunCost(run, profile);
            cost.requireDisk(folder.path());
            if (!isDemo) {
                screen.note(cost.describeDataset());
            }
            folder.keep(run, local);
            return data;
        } catch (RuntimeException e) {
            folder.discard();
            throw e;
        }
    }

    /** Does the long work before the workers start. A resumed run repeats only what is missing. */
    private void prepare(LocalData data, RunFolder folder, Screen screen) {
        RunSettings run = folder.run();
        try {
            screen.stage("Preparing the images");
            data.prepare(folder, run);
            data.warnings(run, folder.local()).forEach(screen::note);
            // The demo's data is known to give good masks, and its generator checks them in any case.
            if (!isDemo && !run.generator().realMasks() && !folder.hasBegun()) {
                screen.stage("Trying new masks");
                screen.note(MaskRehearsal.beforeTraining(
                        data,
                        run,
                        folder.local(),
                        command.commandLine().getParseResult().originalArgs()));
            }
        } catch (RuntimeException e) {
            if (!resume) {
                folder.discard();
            }
            throw e;
        }
    }

    private LocalSettings local(Path data, Scoring scoring) {
        Settings.requireKnown(properties);
        if (properties.containsKey(ComputeThreads.PROPERTY)) {
            throw new IllegalArgumentException(
                    "--set " + ComputeThreads.PROPERTY + " would apply only to the workers; use --threads");
        }
        return new LocalSettings(data.toString(), labels.rules, scoring, properties);
    }
}
