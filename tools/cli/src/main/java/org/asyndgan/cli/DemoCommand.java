package org.asyndgan.cli;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.concurrent.Callable;
import org.asyndgan.cli.plan.LocalData;
import org.asyndgan.cli.plan.LocalSettings;
import org.asyndgan.cli.plan.RunFolder;
import org.asyndgan.cli.plan.RunPlan;
import org.asyndgan.protocol.FoldMode;
import org.asyndgan.protocol.RunSettings;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code asyndgan demo}: runs the whole pipeline on the sample images. */
@Command(
        name = "demo",
        description = {
            "Runs the whole pipeline on the sample nuclei images. Takes a few minutes on two cores.",
            "Starts Kafka, a schema registry, a generator, four sites and a segmentation trainer, and writes the"
                    + " synthetic data set and a report to runs/demo."
        },
        footer = "  ./asyndgan demo --steps 1600")
@MainOptions({"--resume", "--no-baselines", "--steps", "--segmentation-steps", "--mode"})
public final class DemoCommand implements Callable<Integer> {

    private static final int SITES = 4;

    /** Overrides of the {@code train} defaults: a short run. */
    private static final Map<String, Object> SHORT_RUN = Map.of(
            "image.size",
            64,
            "steps",
            340,
            "draft.siteSteps",
            200,
            "draft.width",
            16,
            "generator.samples",
            200,
            "segmentation.steps",
            160,
            "segmentation.batchSize",
            4);

    /** The demo's settings, except for those that follow from its data. */
    public static final RunSettings DEFAULTS = RunSettings.DEFAULT.with(SHORT_RUN);

    @Mixin
    private final LocalOptions options = new LocalOptions(/* isDemo= */ true);

    @Mixin
    private final RunFlags flags = LocalOptions.runFlags(DEFAULTS).showing("half of the steps", "draft.steps");

    @Override
    public Integer call() {
        Map<String, Object> given = options.resume ? new HashMap<>(flags.given()) : shortRun(flags.given());
        Path runs = options.runs;
        given.putIfAbsent(
                "name", options.resume ? RunFolder.latestName(runs, "demo") : RunFolder.freeName(runs, "demo"));
        return options.execute(given, data(), OptionalDouble.empty());
    }

    /**
     * The demo's drafts already have the full resolution, so they get half of the steps instead of a sixth. A sync step
     * uses an answer from every site, so a sync run needs fewer.
     */
    private static Map<String, Object> shortRun(Map<String, Object> overrides) {
        Map<String, Object> given = new HashMap<>(SHORT_RUN);
        given.putAll(overrides);
        if (!overrides.containsKey("steps") && DEFAULTS.with(overrides).mode() == FoldMode.SYNC) {
            given.put("steps", DEFAULTS.steps() / SITES);
        }
        given.putIfAbsent("draft.steps", DEFAULTS.with(given).steps() / 2);
        return given;
    }

    /** Returns the folder of the sample images. */
    public static Path data() {
        return Path.of(System.getProperty("org.asyndgan.home", "."), "samples", "nuclei");
    }

    /** Prepares the sample images in a new run folder, and returns the demo's settings with the given overrides. */
    public static RunSettings settings(Map<String, Object> overrides, RunFolder folder) {
        return settings(data(), overrides, folder);
    }

    public static RunSettings settings(Path samples, Map<String, Object> overrides, RunFolder folder) {
        Map<String, Object> given = shortRun(overrides);
        LocalSettings local = new LocalSettings(samples.toString(), List.of(), false, Map.of());
        RunPlan plan = new RunPlan(given.keySet(), OptionalDouble.empty(), local);
        RunSettings requested = DEFAULTS.with(given);
        LocalData data = LocalData.of(local, folder, requested.image().plane());
        return RunFlags.checked(plan.settle(requested, data, note -> {}));
    }
}
