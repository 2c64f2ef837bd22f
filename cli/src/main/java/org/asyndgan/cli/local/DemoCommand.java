package org.asyndgan.cli.local;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.asyndgan.cli.option.MainOptions;
import org.asyndgan.cli.option.RunFlags;
import org.asyndgan.cli.plan.LocalData;
import org.asyndgan.cli.plan.LocalSettings;
import org.asyndgan.cli.plan.Preset;
import org.asyndgan.cli.plan.RunFolder;
import org.asyndgan.cli.plan.RunPlanner;
import org.asyndgan.cli.plan.Scoring;
import org.asyndgan.protocol.RunSettings;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code asyndgan demo}: runs the whole pipeline on the sample images. */
@Command(
        name = "demo",
        description = {
            "Runs the whole pipeline on the sample nuclei images. Takes three to eight minutes on two cores.",
            "Starts Kafka, a schema registry, a generator, four sites and a segmentation trainer, and writes the"
                    + " synthetic data set and a report to runs/demo."
        },
        footer = "  ./asyndgan demo --preset default")
@MainOptions({"--resume", "--no-baselines", "--preset", "--segmentation-steps", "--mode"})
public final class DemoCommand implements Callable<Integer> {

    @Mixin
    private final LocalOptions options = new LocalOptions(/* isDemo= */ true);

    @Mixin
    private final RunFlags flags = RunFlags.ofPlan(Preset.QUICK);

    @Override
    public Integer call() {
        Map<String, Object> given = flags.overrides();
        Path runs = options.runs;
        given.putIfAbsent(
                "name", options.resume ? RunFolder.latestName(runs, "demo") : RunFolder.freeName(runs, "demo"));
        return options.execute(flags.preset(), given, data(), Scoring.EACH_SITE);
    }

    /** Returns the folder of the sample images. */
    private static Path data() {
        return Path.of(System.getProperty("org.asyndgan.home", "."), "samples", "nuclei");
    }

    /** Prepares the sample images in a new run folder, and returns the demo's settings with the given overrides. */
    public static RunSettings settings(Path samples, Map<String, Object> overrides, RunFolder folder) {
        var planner = new RunPlanner(Preset.QUICK, overrides);
        var local = new LocalSettings(samples.toString(), List.of(), Scoring.SYNTHETIC_ONLY, Map.of());
        LocalData data = LocalData.of(local, folder, planner.requested().image().plane());
        return planner.plan(data.summary().profile());
    }
}
