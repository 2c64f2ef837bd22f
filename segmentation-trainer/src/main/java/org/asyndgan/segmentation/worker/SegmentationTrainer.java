package org.asyndgan.segmentation.worker;

import io.micronaut.context.annotation.Requires;
import jakarta.inject.Singleton;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.asyndgan.base.DiskSpace;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.kafka.link.RunCatalog;
import org.asyndgan.kafka.link.RunTail;
import org.asyndgan.kafka.link.TrainerRoundLink;
import org.asyndgan.kafka.log.LinkSettings;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteWeighting;
import org.asyndgan.protocol.SyntheticSample;
import org.asyndgan.protocol.port.TrainerRoundLog;
import org.asyndgan.runtime.RunContext;
import org.asyndgan.runtime.RunTask;
import org.asyndgan.runtime.Worker;
import org.asyndgan.runtime.WorkerRole;
import org.asyndgan.runtime.setting.WorkerArguments;
import org.asyndgan.runtime.setting.WorkerProperties;
import org.asyndgan.segmentation.algorithm.DatasetValidation;
import org.asyndgan.segmentation.algorithm.SampleFile;
import org.asyndgan.segmentation.algorithm.SampleInbox;
import org.asyndgan.unet.ModelFiles;
import org.asyndgan.unet.SegmentationTraining;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The worker that trains a U-Net on a run's synthetic data set, and has the sites validate and fine-tune it. */
@Singleton
@Requires(env = SegmentationTrainer.NAME)
public final class SegmentationTrainer implements WorkerRole {

    private static final Logger LOG = LoggerFactory.getLogger(SegmentationTrainer.class);

    /** The worker's name in snapshots and the state folder. */
    public static final String NAME = "segmenter";

    /** File with the {@link org.asyndgan.segmentation.algorithm.RoundResult}, written last. */
    public static final String ROUNDS_FILE = "rounds.json";

    private final SegmenterProperties properties;
    private final WorkerProperties worker;
    private final LinkSettings link;
    private final Optional<DatasetWriter> writer;

    SegmentationTrainer(
            SegmenterProperties properties, WorkerProperties worker, LinkSettings link, Optional<WriterBean> bean) {
        this.properties = properties;
        this.worker = worker;
        this.link = link;
        this.writer = bean.map(WriterBean::writer);
    }

    /**
     * Runs until the rounds are over, or the process is stopped.
     *
     * @param writer is called before the rounds, after the validation, and at the end
     * @return the exit code, see {@link Worker#run}
     */
    public static int run(WorkerArguments arguments, Optional<DatasetWriter> writer) {
        return Worker.run(NAME, arguments, writer.map(WriterBean::new).stream().toArray());
    }

    /** A trainer that has a folder for the run, but no results, was stopped early. One without a folder asks the brokers. */
    @Override
    public boolean hasCompleted(RunSettings run) {
        Path state = worker.stateOf(run, NAME);
        if (Files.exists(state) || !run.hasRounds()) {
            return Files.exists(state.resolve(ROUNDS_FILE));
        }
        try (var rounds = new TrainerRoundLink(link, run)) {
            return rounds.latestNetwork()
                    .filter(network -> network.round() == run.finalRound())
                    .isPresent();
        }
    }

    @Override
    public RunTask open(RunContext context) {
        requireRoom(context);
        RunTail<SyntheticSample> samples = context.own(RunTail.samples(context.link(), context.run()));
        var inbox = new TopicInbox(samples, context.own(new RunCatalog(context.link())), context);
        var telemetry = new SegmenterTelemetry(context.telemetry(), context.run());
        if (Files.exists(context.state().resolve(ROUNDS_FILE))) {
            telemetry.repeating();
        }
        SegmenterTask task =
                context.own(new SegmenterTask(context.run(), properties, context.state(), inbox, telemetry, writer));
        task.recover();
        return task;
    }

    /** Fails when the run starts, and not when its data set arrives, hours later. */
    private void requireRoom(RunContext context) {
        RunSettings run = context.run();
        boolean areImagesKnown = run.weighting() == SiteWeighting.IMAGES;
        boolean willWrite =
                writer.isPresent() && Files.notExists(context.state().resolve(ModelFiles.NETWORK));
        long bytes = (willWrite ? SampleFile.COPIES_WHEN_WRITTEN : 1L)
                * run.geometry().bytesPerSample()
                * run.samples(areImagesKnown ? run.discriminator().totalWeight() : 0);
        LOG.info(
                "The U-Net needs {}, and the data set {} MiB of disk space",
                SegmentationTraining.memory(run),
                bytes >> 20);
        DiskSpace.require(
                context.state(),
                bytes,
                ErrorCode.DATASET_NOT_WRITTEN,
                "The data set",
                "choose another folder with --state");
    }

    /** Writes the data set as files into the trainer's state folder, with the sites' verdict so far. */
    @FunctionalInterface
    public interface DatasetWriter {
        void write(Path state, RunSettings run, SampleFile samples, DatasetValidation validation);
    }

    record WriterBean(DatasetWriter writer) {}

    private record TopicInbox(RunTail<SyntheticSample> samples, RunCatalog catalog, RunContext context)
            implements SampleInbox {

        @Override
        public List<SyntheticSample> poll() {
            return samples.poll();
        }

        @Override
        public boolean drainIfFinished(Consumer<SyntheticSample> consumer) {
            if (!catalog.isFinished(context.run().name())) {
                return false;
            }
            samples.readToEnd(consumer);
            return true;
        }

        @Override
        public TrainerRoundLog openRounds() {
            return context.own(new TrainerRoundLink(context.link(), context.run()));
        }
    }
}
