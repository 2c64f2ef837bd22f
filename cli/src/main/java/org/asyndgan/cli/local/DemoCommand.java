package org.asyndgan.cli.local;

import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.Callable;
import org.asyndgan.cli.option.MainOptions;
import org.asyndgan.cli.option.RunFlags;
import org.asyndgan.runs.plan.Preset;
import org.asyndgan.runs.plan.RunFolder;
import org.asyndgan.runs.plan.Scoring;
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
}
