package org.asyndgan.segmentation.worker;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import org.asyndgan.transport.link.SampleLink;
import org.asyndgan.worker.RunContext;
import org.asyndgan.worker.RunTask;
import org.asyndgan.worker.Worker;
import org.asyndgan.worker.WorkerRole;
import org.asyndgan.worker.setting.SettingsException;
import org.asyndgan.worker.setting.WorkerArguments;

/** The worker that trains a U-Net on a run's released pairs and scores it on real ones. */
public final class SegmentationTrainer implements WorkerRole {

    /** The worker's name in events, snapshots and the state folder. */
    public static final String NAME = "segmenter";

    /** The U-Net of the synthetic pairs, in the state folder. */
    public static final String NETWORK_FILE = "network.safetensors";

    /** Its {@link UNetScore}, written after it. */
    public static final String SCORE_FILE = "score.json";

    private final SegmenterProperties properties;
    private final Optional<Consumer<TrainerResult>> report;

    /** Checks what can be checked without a run, which may not begin for days. */
    SegmentationTrainer(SegmenterProperties properties, Optional<Consumer<TrainerResult>> report) {
        if (properties.testFolders().isEmpty()) {
            throw SettingsException.missing(
                    SegmenterProperties.PREFIX + ".test-folders",
                    "one or more folders of held-out real pairs to score on");
        }
        for (String folder : properties.testFolders()) {
            if (!Files.exists(Path.of(folder))) {
                throw SettingsException.refused("--test names " + folder + ", which does not exist; check the path");
            }
        }
        this.properties = properties;
        this.report = report;
    }

    /**
     * Runs until all networks are trained and scored, or the process is told to end.
     *
     * @param report takes the result; without one, no U-Net learns from real pairs
     * @return the exit code, see {@link Worker#run}
     */
    public static int run(WorkerArguments arguments, Optional<Consumer<TrainerResult>> report) {
        return Worker.run(
                NAME, arguments, settings -> new SegmentationTrainer(settings.bind(SegmenterProperties.class), report));
    }

    @Override
    public RunTask open(RunContext context) {
        SampleLink samples = context.own(new SampleLink(context.link(), context.run()));
        var telemetry = new SegmenterTelemetry(context.telemetry(), context.run());
        SegmenterTask task =
                context.own(new SegmenterTask(context.run(), properties, context.state(), samples, telemetry, report));
        task.recover();
        return task;
    }
}
