package org.asyndgan.discriminator.worker;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.asyndgan.discriminator.worker.TopicValues.read;
import static org.awaitility.Awaitility.await;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.asyndgan.base.FolderTree;
import org.asyndgan.discriminator.approval.AuditEntry;
import org.asyndgan.discriminator.approval.AuditEvent;
import org.asyndgan.discriminator.approval.AuditLog;
import org.asyndgan.fixture.TinySites;
import org.asyndgan.imaging.inspect.LabelLegend;
import org.asyndgan.imaging.layout.DatasetJson;
import org.asyndgan.kafka.codec.SchemaRegistry;
import org.asyndgan.kafka.codec.Topic;
import org.asyndgan.kafka.codec.Topics;
import org.asyndgan.kafka.link.RunAdmin;
import org.asyndgan.kafka.log.LinkSettings;
import org.asyndgan.kafka.log.LogWriter;
import org.asyndgan.localstack.LocalStack;
import org.asyndgan.protocol.RoundNetwork;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.runtime.StopSignal;
import org.asyndgan.runtime.Worker;
import org.asyndgan.runtime.checkpoint.NetworkFile;
import org.asyndgan.runtime.setting.WorkerArguments;
import org.asyndgan.unet.ModelFiles;
import org.asyndgan.unet.SegmentationTraining;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Breaks a site's data folder at every stage of a run, on a real broker. The test is the centre. */
@Tag("long")
@Tag("workers")
class BrokenDataFolderIT {

    private static final String PATIENT = "jane-doe";
    private static final int CASES = 6;
    private static final SiteId MERCY = new SiteId("mercy");
    private static final RunSettings RUN = RunSettings.DEFAULT
            .with(Map.of("image.size", 32, "image.channels", List.of("T1"), "image.labels", List.of(0, 1)))
            .with(Map.of("image.plane", "AXIAL", "image.spacing", 1.0, "steps", 10, "discriminator.width", 2))
            .with(Map.of("draft.unchecked", true, "draft.size", 16, "draft.siteSteps", 10))
            .with(Map.of("segmentation.steps", 4, "segmentation.rounds", 1, "segmentation.batchSize", 2))
            .with(Map.of("segmentation.width", 4, "segmentation.depth", 1));

    private static LocalStack stack;

    private final PrintStream out = System.out;
    private final PrintStream err = System.err;
    private final ByteArrayOutputStream console = new ByteArrayOutputStream();
    private final StopSignal stop = new StopSignal();
    private CompletableFuture<Integer> exit = CompletableFuture.completedFuture(0);
    private LinkSettings link;
    private AuditLog audit;
    private Path data;

    @TempDir
    Path folder;

    enum Damage {
        FOLDER_LOST,
        IMAGES_OVERWRITTEN,
        LABELS_DELETED
    }

    @BeforeAll
    static void openStack(@TempDir Path shared) {
        stack = LocalStack.open(shared);
    }

    @BeforeEach
    void listenToTheConsole() {
        data = folder.resolve("data");
        audit = new AuditLog(folder.resolve("state"), MERCY.slug());
        var both = new PrintStream(console, true, UTF_8);
        System.setOut(both);
        System.setErr(both);
    }

    @AfterEach
    void endWorker() {
        stop.request("the test is over");
        exit.join();
        System.setOut(out);
        System.setErr(err);
        out.print(console.toString(UTF_8));
    }

    @AfterAll
    static void closeStack() {
        stack.close();
    }

    @ParameterizedTest
    @EnumSource
    void theSiteWaitsForTheRepairAndNamesNoFile(Damage damage) throws IOException {
        var plain = LinkSettings.plain(
                stack.broker().bootstrapServers(), stack.registry().url());
        link = new LinkSettings(
                damage.name().toLowerCase(Locale.ROOT).replace('_', '-'), plain.broker(), plain.registry());
        writeData();

        // At the start, the site only lists the files.
        if (damage != Damage.IMAGES_OVERWRITTEN) {
            apply(damage);
            start();
            assertThat(exit.join()).isEqualTo(Worker.FAILED);
            writeData();
        }

        // In the first review.
        start();
        until(() -> console.toString(UTF_8).contains("the generator to open"));
        apply(damage);
        RunAdmin.open(link, RUN, List.of(MERCY));
        untilStateHas("cannot load");
        repair("training");

        // While it trains its denoiser.
        audit.append(AuditEntry.of(AuditEvent.PAUSED, "Ada", ""));
        untilStateHas("paused");
        apply(damage);
        reviewAgain();
        untilStateHas("ADG-");
        repair("joined");

        // While it serves the generator.
        apply(damage);
        reviewAgain();
        untilStateHas("ADG-452");
        repair("joined");

        // In the validation, which reads the test cases' files.
        RunAdmin.finish(link, RUN);
        until(() -> Files.exists(model(ModelFiles.OWN)));
        apply(damage);
        send(RoundNetwork.VALIDATION);
        untilStateHas("ADG-452");
        repair("joined");
        until(() -> read(link, topics().replies(MERCY)).size() == 1);

        // In a round of fine-tuning, which uses the cache.
        apply(damage);
        send(1);
        reviewAgain();
        untilStateHas("ADG-452");
        repair("joined");
        until(() -> read(link, topics().replies(MERCY)).size() == 2);

        // When the final model arrives. The site stores it, but scores and confirms it only after the repair.
        apply(damage);
        send(RUN.finalRound());
        untilStateHas("ADG-452");
        until(() -> Files.exists(model("README.txt")));
        NetworkFile stored = NetworkFile.read(model(ModelFiles.FINAL));
        assertThat(stored.find(LabelLegend.METADATA, LabelLegend.class)).isPresent();
        assertThat(model("README.txt")).content().contains("NO SCORE");
        assertThat(read(link, topics().replies(MERCY))).hasSize(2);
        repair("closed");
        assertThat(model("README.txt")).content().contains("1 test patient");

        assertThat(console.toString(UTF_8)).contains("ADG-452").doesNotContain(PATIENT);
        assertThat(audit.file()).content().doesNotContain(PATIENT);
        assertThat(Stream.<Topic<?>>of(topics().sites(MERCY), topics().replies(MERCY)))
                .allSatisfy(topic -> assertThat(read(link, topic).toString()).doesNotContain(PATIENT));
    }

    private void apply(Damage damage) throws IOException {
        if (damage == Damage.FOLDER_LOST) {
            FolderTree.remove(data);
            return;
        }
        for (int i = 0; i < CASES; i++) {
            if (damage == Damage.IMAGES_OVERWRITTEN) {
                Files.writeString(image(i), "overwritten");
            } else {
                Files.delete(label(i));
            }
        }
    }

    private void repair(String expectedState) throws IOException {
        int before = audit.entries().size();
        writeData();
        reviewAgain();
        until(() -> audit.entries().stream()
                .skip(before)
                .anyMatch(entry -> expectedState.equals("closed")
                        ? entry.type() == AuditEvent.CLOSED
                        : entry.type() == AuditEvent.STATE && entry.text().startsWith(expectedState)));
    }

    /** The end of a pause makes the site read its files at once, and not at its next check. */
    private void reviewAgain() {
        audit.append(AuditEntry.of(AuditEvent.PAUSED, "Ada", ""));
        audit.append(AuditEntry.of(AuditEvent.RESUMED, "Ada", ""));
    }

    private void writeData() throws IOException {
        var manifest = new StringBuilder("file,split\n");
        for (int i = 0; i < CASES; i++) {
            int radius = 9 + i;
            TinySites.writeVolume(image(i), p -> distance(p) < radius ? 100 + p * radius % 97 : 0);
            TinySites.writeVolume(label(i), p -> distance(p) < radius - 5 ? 1 : 0);
            manifest.append(PATIENT + i + (i == 0 ? ",test\n" : ",train\n"));
        }
        Files.writeString(data.resolve("manifest.csv"), manifest);
        new DatasetJson(Map.of(0, "T1"), Map.of("background", List.of(0), "lesion", List.of(1)))
                .writeTo(data, CASES, ".nii", List.of());
    }

    private static double distance(int voxel) {
        return Math.hypot(voxel % 32 - 15.5, voxel / 32 % 32 - 15.5);
    }

    private Path image(int index) {
        return data.resolve("images/" + PATIENT + index + "_0000.nii");
    }

    private Path label(int index) {
        return data.resolve("labels/" + PATIENT + index + ".nii");
    }

    private Path model(String file) {
        return ModelFiles.ofSite(folder.resolve("state"), RUN.name(), MERCY.slug())
                .resolve(file);
    }

    private void start() {
        Map<String, Object> settings = new HashMap<>();
        settings.put("asyndgan.link.federation", link.federation());
        settings.put("asyndgan.link.brokers", link.broker().bootstrapServers());
        settings.put("asyndgan.link.registry", link.registry().url());
        settings.put("asyndgan.site-policy.approval", "dangerously-unchecked");
        settings.put("asyndgan.http.port", 0);
        settings.put("asyndgan.state", folder.resolve("state").toString());
        settings.put("asyndgan.site.name", MERCY.slug());
        settings.put("asyndgan.site.data", data.toString());
        settings.put("asyndgan.site.accept", "all");
        settings.put("asyndgan.site.send-weights", true);
        var arguments = new WorkerArguments(settings, Map.of(), UnaryOperator.identity());
        exit = CompletableFuture.supplyAsync(
                () -> Worker.runUntil(stop, "site", arguments), work -> new Thread(work).start());
    }

    private void untilStateHas(String text) {
        until(() -> audit.history()
                .stage(RUN.name())
                .filter(stage -> stage.participation().toString().contains(text))
                .isPresent());
    }

    private void until(Callable<Boolean> condition) {
        await().forever()
                .pollInterval(Duration.ofMillis(200))
                .failFast("the site has ended", exit::isDone)
                .until(condition);
    }

    private Topics topics() {
        return link.topics(RUN);
    }

    private void send(int round) {
        var network = new RoundNetwork(round, 0, false, 0, SegmentationTraining.initialWeights(RUN));
        Topic<RoundNetwork> topic = topics().networks(MERCY);
        try (var registry = new SchemaRegistry(link.registry());
                var writer = new LogWriter(link.broker(), "centre", topic.maxBytes())) {
            writer.write(Stream.of(registry.record(topic, network)));
        }
    }
}
