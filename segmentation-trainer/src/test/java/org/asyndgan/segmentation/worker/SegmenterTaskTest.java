package org.asyndgan.segmentation.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.imaging.image.FieldOfView;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.mask.MaskComparison;
import org.asyndgan.nn.backend.Engine;
import org.asyndgan.nn.kernel.Threads;
import org.asyndgan.protocol.GeneratorVersion;
import org.asyndgan.protocol.RunEvent;
import org.asyndgan.protocol.RunEvent.Round;
import org.asyndgan.protocol.RunEvent.Trained;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SampleOrigin;
import org.asyndgan.protocol.SiteShare;
import org.asyndgan.protocol.SyntheticSample;
import org.asyndgan.protocol.port.TrainerRoundLog;
import org.asyndgan.runtime.checkpoint.NetworkFile;
import org.asyndgan.runtime.telemetry.Meters;
import org.asyndgan.runtime.telemetry.Telemetry;
import org.asyndgan.runtime.telemetry.WorkerHealth;
import org.asyndgan.segmentation.algorithm.SampleInbox;
import org.asyndgan.unet.region.TrainedRegion;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** Small U-Nets, with a queue of samples for the topic. */
class SegmenterTaskTest implements SampleInbox {

    private static final int SIDE = 16;
    private static final int STEPS = 4;
    private static final int SAMPLES = 3;
    private static final RunSettings RUN = RunSettings.DEFAULT.with(Map.of(
            "image.size",
            SIDE,
            "segmentation.steps",
            STEPS,
            "segmentation.rounds",
            0,
            "segmentation.batchSize",
            2,
            "segmentation.width",
            2,
            "segmentation.depth",
            1));

    @TempDir
    Path folder;

    private final ArrayDeque<SyntheticSample> topic = new ArrayDeque<>();
    private final List<RunEvent> events = new ArrayList<>();
    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private final WorkerHealth health = new WorkerHealth();
    private int writtenSamples;
    private boolean isRunFinished = true;

    @Test
    void trainsOnceTheDataSetIsCompleteAndWritesIt() throws IOException {
        try (SegmenterTask task = open("state")) {
            SyntheticSample last = topic.removeLast();
            assertThat(IntStream.range(0, 4).map(turn -> task.pollOnce())).containsExactly(1, 1, 0, 0);

            topic.add(last);
            finish(task);
        }

        assertThat(writtenSamples).isEqualTo(SAMPLES);
        assertThat(events).startsWith(new Trained(1), new Trained(2)).endsWith(new Round(RUN.finalRound()));
        assertThat(meters.counter("asyndgan.segmenter.steps").count()).isEqualTo(STEPS);
        assertThat(NetworkFile.read(folder.resolve("state/network.safetensors")).run())
                .contains(RUN);
    }

    @Test
    void storesTheRegionOfTheSyntheticVolumesWithTheNetwork() throws IOException {
        RunSettings run = RUN.with(Map.of("image.plane", "AXIAL", "image.spacing", 2.0, "image.sliceSpacing", 3.0))
                .with("image.labels", List.of(0, 1))
                .with("image.classNames", List.of("background", "liver"))
                .with("image.classProfiles", List.of("1: size=9~1 width=9~1 x=0.5~0.01 y=0.5~0.01"));
        try (SegmenterTask task = open("state", run)) {
            SyntheticSample like = topic.getFirst();
            topic.clear();
            // Five volumes of two slices, each with two rows of liver across a field of 12 columns.
            IntStream.range(0, 10)
                    .forEach(i -> topic.add(SyntheticSample.of(
                            GeneratorVersion.INITIAL,
                            i,
                            10,
                            i % 2,
                            like.toTrainingSample(),
                            FieldOfView.whole(SIDE, 12),
                            like.origin())));
            finish(task);
        }

        TrainedRegion region = TrainedRegion.in(NetworkFile.read(folder.resolve("state/network.safetensors")))
                .orElseThrow();
        assertThat(region.spans()).extracting(TrainedRegion.Span::length).containsExactly(6.0, 32.0, 24.0);
        assertThat(region.organs()).extracting(TrainedRegion.Organ::volume).containsExactly(6.0 * 4 * 24);
    }

    @Test
    void trainsOnlyOnTheFinalRevision() {
        isRunFinished = false;
        try (SegmenterTask task = open("state")) {
            IntStream.range(0, SAMPLES + 2).forEach(poll -> task.pollOnce());
            topic.addAll(List.of(sample(0, 1, 1), sample(0, 2, 2), sample(1, 2, 2)));
            isRunFinished = true;
            finish(task);
        }

        assertThat(writtenSamples).isEqualTo(2);
    }

    @Test
    void refusesSnapshotsOfAnotherRevision() {
        runToEnd("state");

        try (SegmenterTask task = open("state")) {
            topic.addFirst(sample(0, 1, 1));

            assertThatThrownBy(() -> finish(task)).hasMessageContainingAll("revision was 0 and is now 1", "ADG-306");
        }
    }

    @Test
    void writesTheSameNetworkAfterAKillOrAStopAtAnyPoll() {
        int allTurns = runToEnd("quiet");

        for (int turns = 0; turns < allTurns; turns++) {
            try (SegmenterTask task = open("state" + turns)) {
                IntStream.range(0, turns).forEach(turn -> task.pollOnce());
                if (turns % 2 == 0) {
                    task.stop();
                }
            }
            runToEnd("state" + turns);

            assertThat(folder.resolve("state" + turns + "/network.safetensors"))
                    .hasSameBinaryContentAs(folder.resolve("quiet/network.safetensors"));
        }
    }

    @Test
    void resumesWithAnotherNumberOfThreads() {
        try (SegmenterTask task = open("state")) {
            IntStream.range(0, SAMPLES + 1).forEach(poll -> task.pollOnce());
        }
        int threads = Threads.count();
        Engine.useThreads(threads + 1);
        try {
            runToEnd("state");
        } finally {
            Engine.useThreads(threads);
        }

        assertThat(meters.counter("asyndgan.segmenter.steps").count()).isEqualTo(STEPS);
    }

    @Test
    void doesNotRepeatAFinishedTraining() {
        // One poll per sample and step, and one to save the network.
        assertThat(runToEnd("state")).isEqualTo(SAMPLES + STEPS + 1);
        assertThat(runToEnd("state")).isEqualTo(SAMPLES + 1);
    }

    @Test
    void continuesWhenASnapshotCannotBeWritten() throws IOException {
        Files.createDirectories(folder.resolve("state/snapshot-000000000001.safetensors.new/in-the-way"));

        var log = new ListAppender<ILoggingEvent>();
        log.start();
        ((Logger) LoggerFactory.getLogger(Telemetry.class)).addAppender(log);

        runToEnd("state");

        log.stop();
        assertThat(log.list).extracting(ILoggingEvent::getMessage).containsSubsequence("SnapshotFailed", "Finished");
    }

    private int runToEnd(String state) {
        try (SegmenterTask task = open(state)) {
            return finish(task);
        }
    }

    private static int finish(SegmenterTask task) {
        int turns = 0;
        while (!task.isDone()) {
            assertThat(++turns).isLessThan(100);
            task.pollOnce();
        }
        task.finish();
        return turns;
    }

    private SegmenterTask open(String state) {
        return open(state, RUN);
    }

    private SegmenterTask open(String state, RunSettings settings) {
        topic.clear();
        IntStream.range(0, SAMPLES).forEach(index -> topic.add(sample(index, SAMPLES, 0)));
        var task = new SegmenterTask(
                settings,
                new SegmenterProperties(1),
                folder.resolve(state),
                this,
                new SegmenterTelemetry(new Telemetry(events::add, new Meters(meters), health), settings),
                Optional.of((path, run, samples, validation) -> writtenSamples = samples.expected()));
        task.recover();
        return task;
    }

    @Override
    public TrainerRoundLog openRounds() {
        throw new AssertionError("A run without rounds sends nothing to the sites");
    }

    @Override
    public List<SyntheticSample> poll() {
        return Stream.ofNullable(topic.poll()).toList();
    }

    @Override
    public boolean drainIfFinished(Consumer<SyntheticSample> consumer) {
        while (isRunFinished && !topic.isEmpty()) {
            consumer.accept(topic.remove());
        }
        return isRunFinished;
    }

    private static SyntheticSample sample(int index, int count, int revision) {
        byte[] labels = new byte[SIDE * SIDE];
        float[] image = new float[SIDE * SIDE];
        Arrays.fill(labels, 0, (index + 2) * SIDE, (byte) 1);
        Arrays.fill(image, 0, (index + 2) * SIDE, 1);
        return new SyntheticSample(
                GeneratorVersion.INITIAL,
                "sample-" + index,
                index,
                count,
                0,
                LabelMap.of(SIDE, SIDE, 2, labels),
                FloatTensor.of(image, 1, SIDE, SIDE),
                new SampleOrigin(
                        1,
                        Collections.nCopies(1, new SiteShare(0.5, 0.25, 0.25, 0.5)),
                        0,
                        0,
                        List.of(),
                        revision,
                        MaskComparison.NONE,
                        /* denoisers= */ 0,
                        List.of()),
                FieldOfView.whole(SIDE, SIDE));
    }
}
