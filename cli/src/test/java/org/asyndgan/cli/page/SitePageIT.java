package org.asyndgan.cli.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.discriminator.approval.AuditEntry;
import org.asyndgan.discriminator.approval.AuditLog;
import org.asyndgan.discriminator.stage.Pause;
import org.asyndgan.imaging.image.EightBit;
import org.asyndgan.imaging.labels.ClassTable;
import org.asyndgan.imaging.layout.SiteFolder;
import org.asyndgan.imaging.prepared.Preparation;
import org.asyndgan.imaging.prepared.SiteDataset;
import org.asyndgan.imaging.scan.DatasetSettings;
import org.asyndgan.imaging.scan.Modality;
import org.asyndgan.kafka.codec.Topic;
import org.asyndgan.kafka.link.GeneratorLink;
import org.asyndgan.kafka.link.RunAdmin;
import org.asyndgan.kafka.link.TrainerRoundLink;
import org.asyndgan.kafka.log.LinkSettings;
import org.asyndgan.localstack.LocalStack;
import org.asyndgan.protocol.BatchId;
import org.asyndgan.protocol.CopyCheckStatus;
import org.asyndgan.protocol.FoldRecord;
import org.asyndgan.protocol.GeneratorVersion;
import org.asyndgan.protocol.MaskUse;
import org.asyndgan.protocol.ParticipationState;
import org.asyndgan.protocol.RoundNetwork;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.protocol.SyntheticBatch;
import org.asyndgan.protocol.port.Arrival;
import org.asyndgan.unet.SegmentationTraining;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A site's own page in a real browser, of a real worker that trains on real images; this test is the generator. */
@Tag("long")
@Tag("tools")
class SitePageIT {

    private static final SiteId MERCY = new SiteId("mercy");
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final Path DATA =
            Path.of("../samples/nuclei/fluorescence-a").toAbsolutePath().normalize();
    private static final int SIDE = 64;
    private static final RunSettings RUN = RunSettings.DEFAULT
            .with(Map.of("name", "nuclei", "batchSize", 2, "discriminator.width", 4))
            .with(Map.of("draft.size", 32, "draft.unchecked", true, "draft.siteSteps", 2));

    private final TreeMap<Long, ParticipationState> presented = new TreeMap<>();
    private final List<String> masks = new ArrayList<>();
    private long answers;
    private Process site;

    @TempDir
    Path folder;

    @BeforeAll
    static void installOrSkip() throws Exception {
        Browser.installOrSkip();
    }

    @Test
    void smoothsAndFormatsNumbers() throws Exception {
        Path scripts = Path.of("../discriminator-worker/src/main/resources/org/asyndgan/discriminator/page")
                .toAbsolutePath()
                .normalize();
        Process tests =
                Browser.node(List.of("node", "--test", "parts.test.mjs"), Map.of("SCRIPTS", scripts.toString()));
        String output = new String(tests.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(tests.waitFor()).as(output).isZero();
    }

    @Test
    void showsWhatTheSiteDoesAndSendsNothingOfIt() throws Exception {
        try (LocalStack stack = LocalStack.open(folder.resolve("stack"))) {
            LinkSettings link = LinkSettings.plain(
                    stack.broker().bootstrapServers(), stack.registry().url());
            RunAdmin.open(link, RUN, List.of(MERCY));
            int port = Browser.lastingPort();
            site = start(link, port);
            try (GeneratorLink generator = new GeneratorLink(link, RUN, List.of(MERCY))) {
                generator.gather(this::receive);
                generator.startAt(Map.of());
                until(generator, () -> !presented.isEmpty());
                assertThat(latest()).isEqualTo(ParticipationState.AWAITING_APPROVAL);

                Path secretFile = folder.resolve("state/site-mercy.page-secret");
                String secret = Files.readString(secretFile).strip();
                assertThat(folder.resolve("site.log"))
                        .content()
                        .contains("page is at http://127.0.0.1:" + port + "/", secretFile.toString());
                var script = Browser.script("site.mjs", "http://127.0.0.1:" + port, secret);
                script.await("ready for batches");
                until(generator, () -> masks.size() >= 10);
                sendBatch(generator, 0);
                sendBatch(generator, 1);
                sendBatch(generator, 2);
                until(generator, () -> answers == 3);
                script.say("done");
                script.await("ready for one more batch");
                sendBatch(generator, 3);
                until(generator, () -> answers == 4);
                script.say("done");

                script.await("paused");
                until(generator, () -> latest() == ParticipationState.PAUSED);
                sendBatch(generator, 4);
                idle(generator);
                assertThat(answers).as("answers during the pause").isEqualTo(4);
                script.say("done");
                until(generator, () -> answers == 5);
                assertThat(latest()).isEqualTo(ParticipationState.JOINED);

                script.await("ready for an alarm");
                new AuditLog(folder.resolve("state"), "mercy").append(AuditEntry.of(RUN, Pause.COPY_ALARM));
                until(generator, () -> latest() == ParticipationState.PAUSED);
                script.say("done");
                until(generator, () -> latest() == ParticipationState.JOINED);

                script.await("about to leave");
                assertThat(statusOf(port, "GET / HTTP/1.1", "Host: evil.example:" + port))
                        .isEqualTo(403);
                assertThat(statusOf(port, "GET /api/site?token=" + secret + " HTTP/1.1", "Host: evil.example"))
                        .isEqualTo(403);
                assertThat(statusOf(port, "GET /prometheus HTTP/1.1", "Host: evil.example"))
                        .isEqualTo(403);
                String withSecret = "Host: 127.0.0.1:" + port + "\r\nX-AsynDGAN-Token: " + secret;
                assertThat(statusOf(port, "GET /page/../../application.yml HTTP/1.1", withSecret))
                        .isEqualTo(404);
                assertThat(statusOf(port, "GET /api/images/1/9/real.png HTTP/1.1", withSecret))
                        .isEqualTo(404);
                assertThat(statusOf(port, "GET /api/images/1/0/real.png HTTP/1.1", "Host: 127.0.0.1:" + port))
                        .isEqualTo(403);
                script.say("done");
                script.finish();
                assertThat(site.waitFor(2, TimeUnit.MINUTES)).isTrue();
                assertThat(site.exitValue()).isZero();
                until(generator, () -> latest() == ParticipationState.LEFT);
                assertThat(answers).isEqualTo(5);
                assertThat(folder.resolve("site.log")).content().doesNotContain(secret);
            } finally {
                site.destroyForcibly();
            }
            checkTheWire(stack, link);
        }
    }

    @Test
    void showsItsRecordsAfterAKillWithoutABrokerAndAfterTheFinish() throws Exception {
        RunSettings run = RUN.with(Map.of("segmentation.steps", 2, "segmentation.rounds", 1, "segmentation.width", 2));
        try (LocalStack stack = LocalStack.open(folder.resolve("stack"))) {
            LinkSettings link = LinkSettings.plain(
                    stack.broker().bootstrapServers(), stack.registry().url());
            RunAdmin.open(link, run, List.of(MERCY));
            int port = Browser.lastingPort();
            site = start(link, port);
            try (GeneratorLink generator = new GeneratorLink(link, run, List.of(MERCY))) {
                generator.gather(this::receive);
                generator.startAt(Map.of());
                until(generator, () -> !presented.isEmpty());
                String secret = Files.readString(folder.resolve("state/site-mercy.page-secret"))
                        .strip();
                var script = Browser.script("records.mjs", "http://127.0.0.1:" + port, secret);
                script.await("ready for batches");
                until(generator, () -> latest() == ParticipationState.JOINED);
                sendBatch(generator, 0);
                sendBatch(generator, 1);
                until(generator, () -> answers == 2);
                site.destroyForcibly().waitFor();
                script.say("done");
                script.await("ready for a restart");
                site = start(link, port);
                script.say("done");
                script.await("shows " + masks.size() + " masks and 2 gradients");

                stack.broker().stop();
                script.say("done");
                script.await("ready for the broker");
                stack.broker().start();
                script.say("done");
                script.await("ready for the finish");
                var joined = new FoldRecord.MemberChange(
                        MERCY, FoldRecord.Status.JOINED, 1, CopyCheckStatus.OFF, 1, false, 0);
                generator.commit(
                        new FoldRecord(
                                new GeneratorVersion(1, 2),
                                List.of(),
                                List.of(),
                                List.of(joined),
                                List.of(),
                                Map.of(MERCY, 0L),
                                0),
                        List.of());
                RunAdmin.finish(link, run);
                script.say("done");
                script.await("ready for the model");
                try (var trainer = new TrainerRoundLink(link, run)) {
                    var model =
                            new RoundNetwork(run.finalRound(), 0, false, 0, SegmentationTraining.initialWeights(run));
                    trainer.publish(model, _ -> model.medians());
                }
                script.say("done");
                script.await("finished");
                site.destroyForcibly().waitFor();
                script.say("done");
                script.await("ready for a restart");
                site = start(link, port);
                script.say("done");
                script.finish();
            } finally {
                site.destroyForcibly();
            }
        }
    }

    private ParticipationState latest() {
        return presented.isEmpty() ? null : presented.lastEntry().getValue();
    }

    private void receive(Arrival arrival) {
        if (arrival instanceof Arrival.Presented one) {
            presented.put(one.offset(), one.manifest().participation().state());
        } else if (arrival instanceof Arrival.Shared one) {
            masks.add(one.mask().id());
        } else if (arrival instanceof Arrival.Answered) {
            answers++;
        }
    }

    private void until(GeneratorLink generator, java.util.concurrent.Callable<Boolean> isSo) {
        await().atMost(LIMIT).pollInterval(Duration.ofMillis(20)).until(() -> {
            if (!site.isAlive() && site.exitValue() != 0) {
                throw new AssertionError("The site ended with " + site.exitValue() + ": "
                        + Files.readString(folder.resolve("site.log")));
            }
            generator.poll(this::receive);
            return isSo.call();
        });
    }

    /** Enough polls for several answers. */
    private void idle(GeneratorLink generator) {
        for (int i = 0; i < 100; i++) {
            generator.poll(this::receive);
        }
    }

    private void sendBatch(GeneratorLink generator, long sequence) {
        BatchId id = new BatchId(MERCY, sequence);
        GeneratorVersion version = new GeneratorVersion(1, sequence);
        SplittableRandom random = new SplittableRandom(sequence);
        float[] pixels = new float[2 * SIDE * SIDE];
        for (int i = 0; i < pixels.length; i++) {
            pixels[i] = (float) random.nextDouble(-1, 1);
        }
        generator.commit(
                new FoldRecord(version, List.of(), List.of(), List.of(), List.of(id), Map.of(MERCY, 0L), 0),
                List.of(new SyntheticBatch(
                        id,
                        version,
                        List.of(
                                new MaskUse(masks.get((int) sequence), 0),
                                new MaskUse(masks.get((int) sequence + 1), 5)),
                        FloatTensor.of(pixels, 2, 1, SIDE, SIDE))));
    }

    /** Checks that the topics hold only approved content: no row of a real image and no picture from the page. */
    private static void checkTheWire(LocalStack stack, LinkSettings link) throws Exception {
        List<byte[]> lines = linesOfRealImages();
        Map<String, Integer> records = new TreeMap<>();
        for (ConsumerRecord<byte[], byte[]> record : records(stack, link)) {
            records.merge(record.topic().replaceAll("^asyndgan[.]|[.]nuclei$", ""), 1, Integer::sum);
            String value = text(record.value());
            assertThat(value).doesNotContain("PNG");
            for (byte[] line : lines) {
                assertThat(value.contains(text(line)))
                        .as("a line of a real image in " + record.topic())
                        .isFalse();
            }
        }
        assertThat(records).containsEntry("gradients.mercy", 5).doesNotContainKey("dead.mercy");
        assertThat(records.keySet())
                .containsExactlyInAnyOrder(
                        "runs", "journal", "synthetic.mercy", "sites.mercy", "masks.mercy", "gradients.mercy");
    }

    private static List<byte[]> linesOfRealImages() {
        SiteDataset dataset = Preparation.of(
                        SiteFolder.open(DATA).named("mercy"),
                        new ClassTable(List.of(0, 255)),
                        DatasetSettings.resized(SIDE, Modality.GREY))
                .onHeap();
        List<byte[]> lines = new ArrayList<>();
        for (int i = 0; i < dataset.trainSize(); i++) {
            byte[] pixels = EightBit.encode(dataset.sample(i, 0).image());
            for (int row = 0; row < SIDE; row += 8) {
                byte[] line = java.util.Arrays.copyOfRange(pixels, row * SIDE, row * SIDE + SIDE / 2);
                // Dark rows are not distinctive.
                if (new java.util.TreeSet<>(java.util.stream.IntStream.range(0, line.length)
                                        .mapToObj(p -> line[p])
                                        .toList())
                                .size()
                        > 12) {
                    lines.add(line);
                }
            }
        }
        assertThat(lines).hasSizeGreaterThan(20);
        return lines;
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }

    private static List<ConsumerRecord<byte[], byte[]>> records(LocalStack stack, LinkSettings link) throws Exception {
        Map<String, Object> client = Map.of("bootstrap.servers", stack.broker().bootstrapServers());
        List<TopicPartition> partitions;
        try (Admin admin = Admin.create(client)) {
            partitions = admin.listTopics().names().get().stream()
                    .filter(name -> !name.startsWith("_"))
                    .map(name -> new TopicPartition(name, 0))
                    .toList();
        }
        assertThat(partitions)
                .extracting(TopicPartition::topic)
                .containsExactlyInAnyOrderElementsOf(link.topics(RUN).all(List.of(MERCY)).stream()
                        .map(Topic::name)
                        .toList());
        List<ConsumerRecord<byte[], byte[]>> all = new ArrayList<>();
        try (var consumer = new KafkaConsumer<>(client, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            consumer.assign(partitions);
            consumer.seekToBeginning(partitions);
            Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
            while (partitions.stream().anyMatch(one -> consumer.position(one) < ends.get(one))) {
                consumer.poll(Duration.ofSeconds(1)).forEach(all::add);
            }
        }
        return all;
    }

    /** Over a socket: the JDK's own client does not let its user choose the host's name. */
    private static int statusOf(int port, String request, String host) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            OutputStream out = socket.getOutputStream();
            out.write((request + "\r\n" + host + "\r\nConnection: close\r\n\r\n").getBytes(StandardCharsets.US_ASCII));
            out.flush();
            String answer = new String(socket.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);
            return Integer.parseInt(answer.substring(9, 12));
        }
    }

    private Process start(LinkSettings link, int port) throws IOException {
        ProcessBuilder worker = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx512m",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("surefire.test.class.path", System.getProperty("java.class.path")),
                        WorkerMain.class.getName(),
                        "site",
                        "--asyndgan.link.brokers=" + link.broker().bootstrapServers(),
                        "--asyndgan.link.registry=" + link.registry().url(),
                        "--asyndgan.site.name=mercy",
                        "--asyndgan.site-policy.allow=draft.unchecked=true",
                        "--asyndgan.site.data=" + DATA,
                        "--asyndgan.state=" + folder.resolve("state"),
                        "--asyndgan.http.port=" + port)
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("site.log").toFile());
        return worker.start();
    }
}
