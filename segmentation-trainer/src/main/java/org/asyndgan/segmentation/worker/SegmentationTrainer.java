package org.asyndgan.segmentation.worker;

import io.micronaut.context.annotation.Requires;
import jakarta.inject.Singleton;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.asyndgan.kafka.link.RunCatalog;
import org.asyndgan.kafka.link.RunTail;
import org.asyndgan.protocol.SyntheticSample;
import org.asyndgan.runtime.RunContext;
import org.asyndgan.runtime.RunTask;
import org.asyndgan.runtime.Worker;
import org.asyndgan.runtime.WorkerRole;
import org.asyndgan.runtime.setting.SettingsException;
import org.asyndgan.runtime.setting.WorkerArguments;
import org.asyndgan.segmentation.algorithm.SampleInbox;

/** The worker that trains a U-Net on a run's synthetic data set and, if it has real cases, evaluates it on them. */
@Singleton
@Requires(env = SegmentationTrainer.NAME)
public final class SegmentationTrainer implements WorkerRole {

    /** The worker's name in events, snapshots and the state folder. */
    public static final String NAME = "segmenter";

    /** File in the state folder with the U-Net trained on synthetic data. */
    public static final String NETWORK_FILE = "network.safetensors";

    /** File with the {@link org.asyndgan.segmentation.algorithm.UNetScore} of the U-Net trained on synthetic data, written after the network file. */
    public static final String SCORE_FILE = "score.json";

    private final SegmenterProperties properties;
    private final Optional<Consumer<TrainerResult>> report;

    /** Validates the local settings immediately, because the run may not start for days. */
    SegmentationTrainer(SegmenterProperties properties, Optional<Report> report) {
        for (String folder : properties.testFolders()) {
            if (!Files.exists(Path.of(folder))) {
                throw SettingsException.refused("--test folder " + folder + " does not exist; check the path");
            }
        }
        this.properties = properties;
        this.report = report.map(Report::consumer);
    }

    /**
     * Runs until the U-Net is trained and any test images are scored, or the process is stopped.
     *
     * @param report receives the result
     * @return the exit code, see {@link Worker#run}
     */
    public static int run(WorkerArguments arguments, Optional<Consumer<TrainerResult>> report) {
        return Worker.run(NAME, arguments, report.map(Report::new).stream().toArray());
    }

    @Override
    public RunTask open(RunContext context) {
        RunTail<SyntheticSample> samples = context.own(RunTail.samples(context.link(), context.run()));
        var inbox = new TopicInbox(
                samples,
                context.own(new RunCatalog(context.link())),
                context.run().name());
        var telemetry = new SegmenterTelemetry(context.telemetry(), context.run());
        SegmenterTask task =
                context.own(new SegmenterTask(context.run(), properties, context.state(), inbox, telemetry, report));
        task.recover();
        return task;
    }

    record Report(Consumer<TrainerResult> consumer) {}

    private record TopicInbox(RunTail<SyntheticSample> samples, RunCatalog catalog, String run) implements SampleInbox {

        @Override
        public List<SyntheticSample> poll() {
            return samples.poll();
        }

        @Override
        public boolean drainIfFinished(Consumer<SyntheticSample> consumer) {
            if (!catalog.isFinished(run)) {
                return false;
            }
            samples.readToEnd(consumer);
            return true;
        }
    }
}
