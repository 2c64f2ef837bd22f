package org.asyndgan.cli;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import org.asyndgan.cli.plan.ComputeThreads;
import org.asyndgan.cli.plan.LocalData;
import org.asyndgan.cli.plan.LocalSettings;
import org.asyndgan.cli.plan.RunDisk;
import org.asyndgan.cli.plan.RunFolder;
import org.asyndgan.cli.plan.RunLock;
import org.asyndgan.cli.plan.RunMemory;
import org.asyndgan.cli.plan.RunPlan;
import org.asyndgan.cli.progress.LogFile;
import org.asyndgan.cli.progress.Screen;
import org.asyndgan.cli.run.LivePage;
import org.asyndgan.cli.run.LocalRun;
import org.asyndgan.imaging.dataset.Structures;
import org.asyndgan.imaging.inspect.DatasetSummary;
import org.asyndgan.localstack.LocalStack;
import org.asyndgan.nn.backend.Engine;
import org.asyndgan.nn.kernel.Threads;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.runtime.setting.Settings;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options and start-up logic shared by {@code demo} and {@code train}. */
final class LocalOptions {

    @Option(names = "--runs", paramLabel = "DIR", description = "Parent of the run folder (${DEFAULT-VALUE}).")
    Path runs = Path.of("runs");

    @Option(names = "--resume", description = "Resumes an interrupted run with its original settings.")
    boolean resume;

    @Option(names = "--no-baselines", description = "Trains only the U-Net on synthetic images alone.")
    private boolean noBaselines;

    @Option(
            names = "--privacy-epsilon",
            paramLabel = "E",
            description = "Trains every discriminator under differential privacy with this budget.")
    private Double privacyEpsilon;

    @Option(
            names = "--threads",
            paramLabel = "N",
            description = "Compute threads per network; affects rounding (a quarter to half of the cores).")
    private int threads;

    @Option(
            names = "--set",
            paramLabel = "SETTING=VALUE",
            description = "Sets a worker property by its full name, such as asyndgan.site.send-real-scores=true.")
    Map<String, String> properties = new LinkedHashMap<>();

    @Mixin
    private final LabelOptions labels = new LabelOptions();

    @Mixin
    private final WarningOption warnings = new WarningOption();

    @Mixin
    private final LivePage page = new LivePage();

    private final boolean isDemo;

    /** The demo trains no U-Nets on both kinds of images, and does not explain what was derived from its data. */
    LocalOptions(boolean isDemo) {
        this.isDemo = isDemo;
    }

    static RunFlags runFlags(RunSettings defaults) {
        return new RunFlags(defaults)
                .showing("from the data", RunFlags.FROM_DATA.toArray(String[]::new))
                .showing("from the data", "discriminator.augmented");
    }

    /**
     * Starts or resumes a run and returns the exit code.
     *
     * @param given run settings by path, including the name; {@link RunPlan} chooses defaults for some of the rest
     */
    int execute(Map<String, Object> given, Path data, OptionalDouble hours) {
        Instant start = Instant.now();
        LogFile.anywhere();
        if (threads < 0) {
            throw new IllegalArgumentException("--threads " + threads + " must be at least 1, or 0 for the default");
        }
        RunSettings requested = RunSettings.DEFAULT.with(given);
        RunPlan plan = new RunPlan(given.keySet(), hours, local(data));
        RunLock lock = RunLock.acquire(runs, requested.name());
        try (lock;
                Screen screen = Screen.open()) {
            RunFolder folder =
                    resume ? RunFolder.existing(runs, requested.name()) : RunFolder.create(runs, requested.name());
            if (resume) {
                folder.requireUnchanged(folder.run().with(given), plan.local());
            }
            if (Files.exists(folder.report())) {
                screen.note("Run " + requested.name() + " is already finished. Report: " + folder.report());
                return 0;
            }
            screen.stage("Reading the images in " + (resume ? folder.data() : data));
            LocalData images = resume ? LocalData.of(folder) : prepare(requested, plan, folder, screen);
            LogFile.at(folder.log("command"));
            Engine.useThreads(ComputeThreads.settle(
                    folder, threads, Threads.available(), images.sites().size(), screen::note));
            Optional<Instant> deadline = resume ? Optional.empty() : plan.deadline(start);
            return new LocalRun(folder, images, screen, page, deadline, WorkerFlags::parse).execute(isDemo);
        }
    }

    /** Validates the run before it starts and saves its settings. A rejected run leaves no folder behind. */
    private LocalData prepare(RunSettings requested, RunPlan plan, RunFolder folder, Screen screen) {
        try {
            LocalData data =
                    LocalData.of(plan.local(), folder, requested.image().plane());
            screen.note(data.describe());
            // The summary is of the user's folder. The run's copy declares all classes.
            Structures.requirePublishableNames(data.summary().sites().stream()
                    .map(DatasetSummary.Site::files)
                    .toList());
            if (isDemo) {
                data.inspection().requireAccepted(warnings.accepted());
            } else {
                screen.show(data.inspection(), warnings.accepted());
            }
            RunSettings run = RunFlags.checked(plan.settle(requested, data, screen::note));
            if (data.summary().profile().lacksChannels()
                    || plan.given().stream().anyMatch(RunFlags.FROM_DATA::contains)) {
                // Loading fails if a label value or a channel does not fit the run.
                data.folder().sites().forEach(site -> data.load(site, run.with("image.body", false)));
            }
            RunMemory memory = RunMemory.of(run, data.sites().size(), plan.denoisers(run, data));
            if (!isDemo) {
                RunPlan.describeImages(run, data).forEach(screen::note);
                screen.note(memory.describe());
            }
            memory.require();
            LocalStack.requireOpenFiles(data.sites().size());
            RunDisk.of(run, data.sites().size(), data.summary().trainImages(), runs)
                    .require();
            folder.keep(run, plan.local());
            return data;
        } catch (RuntimeException e) {
            folder.discard();
            throw e;
        }
    }

    private LocalSettings local(Path data) {
        if (privacyEpsilon != null) {
            properties.put(LocalSettings.EPSILON, privacyEpsilon.toString());
        }
        Settings.requireKnown(properties);
        if (properties.containsKey(ComputeThreads.PROPERTY)) {
            throw new IllegalArgumentException(
                    "--set " + ComputeThreads.PROPERTY + " would apply only to the workers; use --threads");
        }
        for (String name : properties.keySet()) {
            if (!noBaselines && name.startsWith("asyndgan.segmenter.")) {
                throw new IllegalArgumentException("--set " + name + " would apply only to the U-Net trained on"
                        + " synthetic images, which makes the comparison unfair; add --no-baselines");
            }
        }
        return new LocalSettings(data.toString(), labels.rules, !noBaselines, !noBaselines && !isDemo, properties);
    }
}
