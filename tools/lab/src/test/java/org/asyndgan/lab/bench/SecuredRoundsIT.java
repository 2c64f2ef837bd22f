package org.asyndgan.lab.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.ToIntFunction;
import java.util.function.UnaryOperator;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.cli.Asyndgan;
import org.asyndgan.cli.centre.SegmentCommand;
import org.asyndgan.cli.progress.LogFile;
import org.asyndgan.discriminator.approval.AuditLog;
import org.asyndgan.discriminator.worker.DiscriminatorWorker;
import org.asyndgan.federation.Kit;
import org.asyndgan.federation.SecuredStack;
import org.asyndgan.generator.worker.GeneratorErasure;
import org.asyndgan.generator.worker.GeneratorWorker;
import org.asyndgan.kafka.link.RunAdmin;
import org.asyndgan.kafka.link.TrainerRoundLink;
import org.asyndgan.protocol.RoundReply;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.runtime.checkpoint.NetworkFile;
import org.asyndgan.runtime.setting.WorkerArguments;
import org.asyndgan.segmentation.algorithm.RoundResult;
import org.asyndgan.segmentation.worker.SegmentationTrainer;
import org.asyndgan.unet.FederatedAverage;
import org.asyndgan.unet.ModelFiles;
import org.asyndgan.unet.SegmentationTraining;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** Real workers with their own kits in a TLS federation. East and west have agreed to send weights, and north has not. */
@Tag("long")
@Tag("secured")
class SecuredRoundsIT extends AppenderBase<ILoggingEvent> {

    private static final SiteId EAST = new SiteId("east");
    private static final SiteId WEST = new SiteId("west");
    private static final SiteId NORTH = new SiteId("north");
    private static final List<SiteId> SITES = List.of(EAST, WEST, NORTH);

    private static final RunSettings RUN = RunSettings.DEFAULT
            .with(Map.of("mode", "SYNC", "steps", 2, "image.size", 32, "discriminator.width", 4))
            .with(Map.of("generator.kind", "DIRECT", "generator.width", 4, "generator.samples", 6))
            .with(Map.of(
                    "segmentation.steps",
                    40,
                    "segmentation.rounds",
                    2,
                    "segmentation.batchSize",
                    2,
                    "segmentation.width",
                    4,
                    "segmentation.depth",
                    1));

    private final Logger rootLogger = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);

    @SuppressWarnings("JdkObsolete") // several threads append to it
    private final StringBuffer log = new StringBuffer();

    @TempDir
    Path root;

    private SecuredStack stack;

    @BeforeEach
    void recordLog() {
        // A command would otherwise configure the log later, which removes this appender.
        LogFile.anywhere();
        start();
        rootLogger.addAppender(this);
    }

    @AfterEach
    void stopRecording() {
        rootLogger.detachAppender(this);
    }

    @Override
    protected void append(ILoggingEvent event) {
        log.append(event.getThreadName() + ": " + event.getFormattedMessage() + " " + event.getKeyValuePairs() + "\n");
    }

    @Test
    void everySiteGetsTheModelOnlyThoseThatAgreeSendWeightsAndAnErasureRemovesThem() throws IOException {
        try (var started = new SecuredStack(root, SITES)) {
            stack = started;
            RunAdmin.open(stack.link("generator"), RUN, SITES);
            Path trainer = root.resolve("state/run/segmenter");

            awaitSuccess(List.of(
                    start("generator", Map.of(), GeneratorWorker::run),
                    trainer(),
                    site(EAST),
                    site(WEST),
                    site(NORTH)));

            assertThat(replies(NORTH)).allMatch(reply -> reply.update().isEmpty());
            assertThat(replies(NORTH).get(0).score()).isPresent();
            FloatTensor ofEast = lastUpdate(EAST).weights();
            FloatTensor mean = FederatedAverage.withBoundedShares(List.of(lastUpdate(EAST), lastUpdate(WEST)));
            for (SiteId site : SITES) {
                assertThat(model(modelsOf(site))).isEqualTo(mean);
            }
            RoundResult result = RoundResult.read(trainer.resolve(SegmentationTrainer.ROUNDS_FILE));
            assertThat(result.finalScores().get("north").dice()).isGreaterThan(0.8);
            assertThat(trainer.resolve("synthetic/README.md"))
                    .content()
                    .contains(result.validation().anonymousText(), "real patients of 3 sites");
            assertThat(new AuditLog(root.resolve("state"), "east").file())
                    .content()
                    .contains("the U-Net's weights", "send-weights\":\"true");
            assertThat(log.toString())
                    .contains("east: Rounds [activity=\"fine-tuning, round 1 of 2")
                    .contains("north: Rounds [activity=\"skipping round 1 of 2")
                    .doesNotContain("north: Rounds [activity=\"fine-tuning");
            aFolderWithoutTheFinalModelIsNotTakenForIt(trainer.resolve("synthetic"));
            theRecommendedUNetIsTheOneThatSegments(trainer.resolve("synthetic"));

            new GeneratorErasure(stack.link("operator"), root.resolve("state"), WEST, line -> {}, question -> false)
                    .eraseFrom(Optional.empty());
            try (var topics = new TrainerRoundLink(stack.link("segmenter"), RUN)) {
                assertThat(topics.latestNetwork()).isEmpty();
            }
            awaitSuccess(List.of(trainer()));

            assertThat(model(trainer)).isEqualTo(ofEast);
            assertThat(RoundResult.read(trainer.resolve(SegmentationTrainer.ROUNDS_FILE))
                            .finalScores())
                    .as("no site has scored the new mean")
                    .isEmpty();
        }
    }

    private void aFolderWithoutTheFinalModelIsNotTakenForIt(Path synthetic) throws IOException {
        Path partial = Files.createDirectory(root.resolve("partial"));
        for (String name : List.of(ModelFiles.NETWORK, ModelFiles.OWN)) {
            Files.copy(modelsOf(NORTH).resolve(name), partial.resolve(name));
        }
        Path out = root.resolve("partial-evaluation");

        assertThat(evaluate(synthetic, partial, out))
                .contains("holds the U-Net from synthetic images only", ModelFiles.NOT_FINE_TUNED)
                .doesNotContain("FedAvg");
        assertThat(out.resolve("results/unets/final-seed1.safetensors")).doesNotExist();
        assertThat(segment(partial)).contains("holds the U-Net from synthetic images only", ModelFiles.NOT_FINE_TUNED);
    }

    private void theRecommendedUNetIsTheOneThatSegments(Path synthetic) {
        Path out = root.resolve("evaluation");

        assertThat(evaluate(synthetic, modelsOf(NORTH), out))
                .contains("is from run run, and holds the final model", "We recommend the adapted final model")
                .doesNotContain("“both”", "“Both”", "fedavg");
        assertThat(out.resolve("utility.csv")).content().contains("final - own", "adapted - own");
        assertThat(segment(out)).contains("holds the adapted final model").doesNotContain(ModelFiles.NOT_FINE_TUNED);
    }

    private String evaluate(Path synthetic, Path weights, Path out) {
        return printedBy(
                "evaluate",
                "--synthetic=" + synthetic,
                "--data=" + root.resolve("images/north"),
                "--state=" + root.resolve("state"),
                "--weights=" + weights,
                "--out=" + out,
                "--segmentation-steps=3",
                "--accept=all");
    }

    private String segment(Path weights) {
        return printedBy(
                "segment",
                "--predict=" + root.resolve("images/north/images/0000.png"),
                "--weights=" + weights,
                "--out=" + root.resolve("masks").resolve(weights.getFileName()));
    }

    /** Runs a command that must succeed. */
    private static String printedBy(String... arguments) {
        PrintStream console = System.out;
        var printed = new ByteArrayOutputStream();
        System.setOut(new PrintStream(printed, true, StandardCharsets.UTF_8));
        try {
            int code = Asyndgan.commandLine(arguments[0])
                    .setErr(new PrintWriter(printed, true, StandardCharsets.UTF_8))
                    .execute(arguments);
            String text = printed.toString(StandardCharsets.UTF_8);
            assertThat(code).as("%s", text).isZero();
            return text;
        } finally {
            System.setOut(console);
        }
    }

    private Path modelsOf(SiteId site) {
        return ModelFiles.ofSite(root.resolve("state"), RUN.name(), site.slug());
    }

    private static FloatTensor model(Path folder) throws IOException {
        return SegmentationTraining.weightsIn(NetworkFile.read(folder.resolve(ModelFiles.FINAL)), RUN);
    }

    private RoundReply.Update lastUpdate(SiteId site) {
        return replies(site).get(RUN.segmentation().rounds()).update().orElseThrow();
    }

    private List<RoundReply> replies(SiteId site) {
        Map<SiteId, List<RoundReply>> replies = new HashMap<>();
        try (var topics = new TrainerRoundLink(stack.link("segmenter"), RUN)) {
            topics.readReplies((from, reply) ->
                    replies.computeIfAbsent(from, first -> new ArrayList<>()).add(reply));
        }
        return replies.get(site);
    }

    private CompletableFuture<Integer> trainer() {
        return start(
                "segmenter",
                Map.of(),
                arguments -> SegmentationTrainer.run(arguments, Optional.of(SegmentCommand::writeDataset)));
    }

    private CompletableFuture<Integer> site(SiteId site) {
        Path data = root.resolve("images").resolve(site.slug());
        Squares.write(data, 32, 40, new SplittableRandom(SITES.indexOf(site)));
        Map<String, Object> settings = new HashMap<>(Map.of(
                "asyndgan.site.data",
                data.toString(),
                "asyndgan.site.accept",
                "all",
                "asyndgan.site-policy.approval",
                "AUTOMATIC"));
        if (!site.equals(NORTH)) {
            settings.put("asyndgan.site.send-weights", true);
        }
        return start(site.slug(), settings, DiscriminatorWorker::run);
    }

    private CompletableFuture<Integer> start(
            String party, Map<String, Object> own, ToIntFunction<WorkerArguments> worker) {
        Map<String, Object> settings = new HashMap<>(Kit.settings(stack.kit(party)));
        settings.putAll(own);
        settings.putAll(Map.of(
                "asyndgan.run",
                RUN.name(),
                "asyndgan.http.port",
                0,
                "asyndgan.threads",
                1,
                "asyndgan.state",
                root.resolve("state").toString()));
        return CompletableFuture.supplyAsync(
                () -> worker.applyAsInt(new WorkerArguments(settings, Map.of(), UnaryOperator.identity())),
                work -> new Thread(work, party).start());
    }

    private static void awaitSuccess(List<CompletableFuture<Integer>> workers) {
        await().forever()
                .failFast("a worker has failed", () -> workers.stream().anyMatch(worker -> worker.getNow(0) != 0))
                .until(() -> workers.stream().allMatch(worker -> worker.getNow(1) == 0));
    }
}
