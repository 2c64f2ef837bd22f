package org.asyndgan.lab.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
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
import org.asyndgan.cli.report.TrainerReport;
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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real workers with their own kits in a TLS federation. East and west have agreed to send weights, and north has not. */
@Tag("long")
class SecuredRoundsIT {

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

    @TempDir
    Path root;

    private SecuredStack stack;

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
                assertThat(model(ModelFiles.ofSite(root.resolve("state"), "run", site.slug())))
                        .isEqualTo(mean);
            }
            RoundResult result = RoundResult.read(trainer.resolve(SegmentationTrainer.ROUNDS_FILE));
            assertThat(result.finalScores().get("north").dice()).isGreaterThan(0.8);
            assertThat(trainer.resolve("synthetic/README.md"))
                    .content()
                    .contains(result.validation().text(), "real patients of 3 sites");
            assertThat(new AuditLog(root.resolve("state"), "east").file())
                    .content()
                    .contains("the U-Net's weights", "send-weights\":\"true");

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
                arguments -> SegmentationTrainer.run(arguments, Optional.of(TrainerReport::write)));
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
