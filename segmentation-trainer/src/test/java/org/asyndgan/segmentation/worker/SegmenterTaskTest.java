package org.asyndgan.segmentation.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.imageio.ImageIO;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.imaging.dataset.Modality;
import org.asyndgan.imaging.image.FieldOfView;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.mask.MaskComparison;
import org.asyndgan.kafka.log.LinkSettings;
import org.asyndgan.nn.backend.Engine;
import org.asyndgan.nn.kernel.Threads;
import org.asyndgan.protocol.EventData.Score;
import org.asyndgan.protocol.EventData.Scored;
import org.asyndgan.protocol.EventData.Trained;
import org.asyndgan.protocol.EventData.Validated;
import org.asyndgan.protocol.GeneratorVersion;
import org.asyndgan.protocol.RunEvent;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SampleOrigin;
import org.asyndgan.protocol.SiteShare;
import org.asyndgan.protocol.SyntheticSample;
import org.asyndgan.protocol.port.TrainerRoundLog;
import org.asyndgan.runtime.checkpoint.NetworkFile;
import org.asyndgan.runtime.setting.WorkerProperties;
import org.asyndgan.runtime.telemetry.Meters;
import org.asyndgan.runtime.telemetry.Telemetry;
import org.asyndgan.runtime.telemetry.WorkerHealth;
import org.asyndgan.segmentation.algorithm.SampleInbox;
import org.asyndgan.unet.SegmentationData;
import org.asyndgan.unet.UNetScore;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Mono;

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
    private TrainerResult result;
    private boolean isRunFinished = true;

    @BeforeEach
    void writeSite() throws IOException {
        writeSite("mercy", 5);
    }

    @Test
    void trainsOnceTheDataSetIsCompleteAndScoresAllCases() throws IOException {
        try (SegmenterTask task = open("state")) {
            SyntheticSample last = topic.removeLast();
            assertThat(IntStream.range(0, 4).map(turn -> task.pollOnce())).containsExactly(1, 1, 0, 0);

            topic.add(last);
            finish(task);
        }

        UNetScore score = UNetScore.read(folder.resolve("state/score.json"));
        assertThat(result.scores()).containsExactly(score);
        assertThat(score.samples()).isEqualTo(SAMPLES);
        assertThat(score.score().patients()).isEqualTo(5);
        assertThat(((Scored) events.get(events.size() - 2).data()).scores())
                .extracting(Score::subset, Score::patients, Score::dice)
                .containsExactly(tuple("", 5, score.dice()), tuple("mercy", 5, score.dice()));
        assertThat(meters.counter("asyndgan.segmenter.steps").count()).isEqualTo(STEPS);
        assertThat(meters.get("asyndgan.segmenter.score")
                        .tags("measure", "dice", "site", "mercy")
                        .gauge()
                        .value())
                .isEqualTo(score.dice());
        assertThat(NetworkFile.read(folder.resolve("state/network.safetensors")).run())
                .contains(RUN);
    }

    @Test
    void trainsTheSameNetworkWithoutAnyRealImage() throws IOException {
        runToEnd("scored");
        try (SegmenterTask task = open("state", List.of())) {
            finish(task);
        }

        assertThat(result.scores()).isEmpty();
        assertThat(NetworkFile.read(folder.resolve("state/network.safetensors")).tensors())
                .isEqualTo(NetworkFile.read(folder.resolve("scored/network.safetensors"))
                        .tensors());
    }

    @Test
    void keepsTheRealImagesInAPrivateCacheUntilItIsClosed() throws IOException {
        Path cache = folder.resolve("state/image-cache");
        try (SegmenterTask task = open("state")) {
            finish(task);

            assertThat(Files.getPosixFilePermissions(cache.resolve("mercy")))
                    .isEqualTo(PosixFilePermissions.fromString("rwx------"));
        }

        assertThat(cache).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(ints = {4, 5})
    void publishesTheValidationDiceOfFivePatientsOnly(int patients) throws IOException {
        Files.writeString(
                writeSite("north", patients + 1).resolve("manifest.csv"),
                IntStream.rangeClosed(1, patients)
                        .mapToObj(i -> "\n" + i + ".png,validation")
                        .collect(Collectors.joining("", "file,split\n0.png,test", "")));

        runToEnd("state");

        assertThat(events.stream().anyMatch(event -> event.data() instanceof Validated))
                .isEqualTo(patients == 5);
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

        assertThat(result.scores().get(0).samples()).isEqualTo(2);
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
    void publishesNoScoreOfASinglePatient() throws IOException {
        Files.writeString(
                folder.resolve("data/mercy/manifest.csv"),
                "file,split\n0.png,test\n1.png,train\n2.png,train\n3.png,train\n4.png,train\n");

        runToEnd("state");

        assertThat(eventNames()).containsExactly("started", "training", "trained", "scored", "finished");
        assertThat(((Scored) events.get(3).data()).scores())
                .as("the scores of the only test patient")
                .isEmpty();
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
        // One poll per sample, step and score.
        assertThat(runToEnd("state")).isEqualTo(SAMPLES + STEPS + 1);
        assertThat(runToEnd("state")).isEqualTo(SAMPLES + 1);
    }

    @Test
    void continuesWhenASnapshotCannotBeWritten() throws IOException {
        Files.createDirectories(folder.resolve("state/snapshot-000000000001.safetensors.new/in-the-way"));

        runToEnd("state");

        assertThat(eventNames()).containsSubsequence("snapshotFailed", "scored");
    }

    @Test
    void warnsIfTheMaskOfATestCaseIsInTheSyntheticData() throws IOException {
        runToEnd("clean");
        assertThat(healthReport()).doesNotContain("mask of a test case");

        // The mask of the last sample.
        BufferedImage picture = new BufferedImage(SIDE, SIDE, BufferedImage.TYPE_BYTE_GRAY);
        IntStream.range(0, 4 * SIDE).forEach(p -> picture.getRaster().setSample(p % SIDE, p / SIDE, 0, 255));
        for (String kind : List.of("images", "labels")) {
            ImageIO.write(
                    picture,
                    "png",
                    folder.resolve("data/mercy/" + kind + "/seen.png").toFile());
        }
        runToEnd("leaked");

        assertThat(healthReport()).contains("1 synthetic samples have the mask of a test case");
        assertThat(eventNames()).doesNotContain("testMasksInSyntheticData");
    }

    @Test
    void readsNoTrainingCases() {
        var properties = new SegmenterProperties(List.of("../samples/nuclei/tissue"), null, null, 1);
        RunSettings run = RUN.with("image.channels", Modality.RGB);
        SegmentationData scoredOn =
                TestFolders.read(run, TestFolders.find(run, properties), properties, folder.resolve("cache"));

        assertThat(scoredOn.training()).isEmpty();
        assertThat(scoredOn.examples().get("tissue")).hasSize(10);
    }

    @Test
    void refusesTwoSitesOfOneName() {
        String data = folder.resolve("data").toString();
        var properties = new SegmenterProperties(List.of(data + "/mercy", data), null, null, 1);

        assertThatThrownBy(() ->
                        TestFolders.read(RUN, TestFolders.find(RUN, properties), properties, folder.resolve("cache")))
                .hasMessageContainingAll("duplicate site mercy", data, "ADG-503");
    }

    @Test
    void refusesAMissingFolderBeforeThereIsARun() {
        var properties = new SegmenterProperties(List.of("nowhere"), null, null, 1);
        var worker = new WorkerProperties(null, "state", 0, false);
        var link = LinkSettings.plain("127.0.0.1:1", "http://127.0.0.1:1");

        assertThatThrownBy(() -> new SegmentationTrainer(properties, worker, link, Optional.empty()))
                .hasMessageContainingAll("--test", "nowhere", "ADG-503");
    }

    private String healthReport() {
        return Mono.from(health.getResult()).block().getDetails().toString();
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
        return open(state, List.of(folder.resolve("data").toString()));
    }

    private SegmenterTask open(String state, List<String> testFolders) {
        topic.clear();
        IntStream.range(0, SAMPLES).forEach(index -> topic.add(sample(index, SAMPLES, 0)));
        var task = new SegmenterTask(
                RUN,
                new SegmenterProperties(testFolders, null, null, 1),
                folder.resolve(state),
                this,
                new SegmenterTelemetry(new Telemetry("segmenter", events::add, new Meters(meters), health), RUN),
                Optional.of(found -> result = found));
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

    private Path writeSite(String name, int samples) throws IOException {
        Path site = folder.resolve("data").resolve(name);
        for (int example = 0; example < samples; example++) {
            BufferedImage picture = new BufferedImage(SIDE, SIDE, BufferedImage.TYPE_BYTE_GRAY);
            for (int x = 0; x < SIDE; x++) {
                picture.getRaster().setSample(x, example, 0, 255);
            }
            for (String kind : List.of("images", "labels")) {
                Path file = Files.createDirectories(site.resolve(kind)).resolve(example + ".png");
                ImageIO.write(picture, "png", file.toFile());
            }
        }
        return site;
    }

    private List<String> eventNames() {
        return events.stream()
                .map(event -> event.data() instanceof Trained
                        ? "trained"
                        : event.text().split("[ ,]", 2)[0])
                .toList();
    }
}
