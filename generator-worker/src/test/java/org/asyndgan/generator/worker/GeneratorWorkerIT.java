package org.asyndgan.generator.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.micronaut.context.annotation.Context;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.asyndgan.base.FolderTree;
import org.asyndgan.generator.algorithm.dataset.GeneratorFile;
import org.asyndgan.kafka.BrokerSettings;
import org.asyndgan.kafka.RegistrySettings;
import org.asyndgan.kafka.codec.Topics;
import org.asyndgan.kafka.link.GeneratorLink;
import org.asyndgan.kafka.link.RunAdmin;
import org.asyndgan.kafka.link.RunCatalog;
import org.asyndgan.kafka.link.RunTail;
import org.asyndgan.kafka.link.SiteErasure;
import org.asyndgan.kafka.log.LinkSettings;
import org.asyndgan.kafka.log.TopicProvisioner;
import org.asyndgan.localstack.LocalStack;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.protocol.SyntheticSample;
import org.asyndgan.runtime.StopSignal;
import org.asyndgan.runtime.Worker;
import org.asyndgan.runtime.WorkerRole;
import org.asyndgan.runtime.checkpoint.Snapshot;
import org.asyndgan.runtime.checkpoint.SnapshotFolder;
import org.asyndgan.runtime.setting.WorkerArguments;
import org.asyndgan.runtime.telemetry.WorkerHealth;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.publisher.Mono;

/** The life cycle of generator and sites on a real broker. Each test has a federation of its own; workers are threads. */
@Tag("long")
@Tag("workers")
class GeneratorWorkerIT {

    private static final PrintStream STDERR = System.err;
    private static final String SITES = "asyndgan.generator.sites";
    private static final Map<String, Object> TINY = Map.of(
            "generator.kind",
            "DIRECT",
            "image.size",
            16,
            "generator.width",
            4,
            "generator.blocks",
            1,
            "mode",
            "sync",
            "steps",
            4,
            "generator.realMasks",
            true);

    private static LocalStack stack;

    private final String federation = "f" + UUID.randomUUID().toString().substring(0, 8);
    private final ByteArrayOutputStream stderr = new ByteArrayOutputStream();
    private final List<Running> started = new ArrayList<>();
    private final ScriptedSite mercy = new ScriptedSite("mercy");

    private Path state;
    private Path results;

    @BeforeAll
    static void startStack(@TempDir Path folder) {
        stack = LocalStack.open(folder);
    }

    @AfterAll
    static void stopStack() {
        stack.close();
    }

    @BeforeEach
    void listen(@TempDir Path folder) {
        state = folder.resolve("state");
        results = folder.resolve("results");
        System.setErr(new PrintStream(stderr, true, StandardCharsets.UTF_8));
    }

    @AfterEach
    void stopWorkers() {
        started.forEach(Running::stop);
        System.setErr(STDERR);
    }

    @Test
    void aRunResumesWithoutItsFlagsPublishesOnceAndReplays() {
        mercy.holdAt = 2;
        Running site = site(mercy, Map.of("asyndgan.run", "one"), Map.of());
        Running first = generator("one", Map.of(SITES, "mercy"), TINY);
        until(() -> mercy.latestStep == 2, site, first);
        first.stop();
        ends(first, Worker.DONE);
        assertThat(state.resolve("one/generator/snapshot-000000000002.safetensors"))
                .exists();

        mercy.holdAt = Long.MAX_VALUE;
        ends(generator("one", Map.of(), Map.of()), Worker.DONE);
        ends(site, Worker.DONE);

        Running again = generator("one", Map.of("asyndgan.http.linger", "1h"), Map.of());
        until(() -> again.waitingFor().equals("nothing: the run is over"), again);
        ends(generator("one", Map.of(), Map.of("steps", 7)), Worker.FAILED);
        assertThat(errors()).contains("Run one", "steps=4", "but 7", "ADG-505");
        assertThat(samples()).hasSize(4);

        List<String> lines = new ArrayList<>();
        GeneratorReplay.run(arguments(Map.of(), Map.of()), false, lines::add);
        assertThat(String.join("\n", lines))
                .contains("steps 0 to 4", "4 folded", "0 lost")
                .endsWith("equal at every step.");

        deleteFirstGradient();
        assertThatThrownBy(() -> GeneratorReplay.run(arguments(Map.of(), Map.of()), false, lines::add))
                .hasMessageContainingAll("ADG-326", "0 to 2", "--from-snapshot");
        lines.clear();
        GeneratorReplay.run(arguments(Map.of(), Map.of()), true, lines::add);
        assertThat(String.join("\n", lines)).contains("steps 2 to 4").doesNotContain("every step");
    }

    @Test
    void theGeneratorFileOutlivesTheStateAndIsRebuiltWhileTheLogAllowsIt() throws IOException {
        Running site = site(mercy, Map.of("asyndgan.run", "one"), Map.of());
        ends(generator("one", Map.of(SITES, "mercy"), TINY), Worker.DONE);
        ends(site, Worker.DONE);
        Path file = results.resolve("one/generator.safetensors");

        FolderTree.remove(state);
        byte[] original = Files.readAllBytes(file);

        Files.delete(file);
        ends(generator("one", Map.of(), Map.of()), Worker.DONE);
        assertThat(file).hasBinaryContent(original);

        FolderTree.remove(state);
        Files.delete(file);
        deleteFirstGradient();
        ends(generator("one", Map.of(), Map.of()), Worker.FAILED);
        assertThat(errors()).contains(file.toString(), "no longer holds the gradient", "(ADG-355)");
        assertThat(file).doesNotExist();
    }

    @Test
    void aSiteWhoseTopicsAreDeletedByHandIsLeftOutOnlyOnRequestAndThenForGood() {
        ScriptedSite gone = new ScriptedSite("gone");
        gone.holdAt = 2;
        mercy.holdAt = 3;
        Running stays = site(mercy, Map.of(), Map.of());
        Running goes = site(gone, Map.of(), Map.of());
        Running first = generator("one", Map.of(SITES, "mercy,gone"), TINY);
        until(() -> gone.latestStep == 2, first, stays, goes);
        var elsewhere = new GeneratorErasure(link(), results, new SiteId("gone"), line -> {}, question -> false);
        assertThatThrownBy(() -> elsewhere.eraseFrom(Optional.empty()))
                .hasMessageContainingAll("unfinished run one", "(ADG-356)");
        first.stop();
        goes.stop();
        try (TopicProvisioner topics = new TopicProvisioner(link().broker())) {
            topics.delete(link().topics(RunSettings.DEFAULT.with("name", "one")).ofSite(new SiteId("gone")));
        }

        ends(generator("one", Map.of(SITES, "mercy,gone"), Map.of()), Worker.FAILED);
        assertThat(errors()).contains(".gone.one was deleted", "./asyndgan erase", "(ADG-106)");

        Running second = generator("one", Map.of("asyndgan.generator.without", "gone"), Map.of());
        until(() -> mercy.latestStep == 3, second, stays);
        second.stop();
        mercy.holdAt = Long.MAX_VALUE;
        ends(generator("one", Map.of(SITES, "mercy,gone"), Map.of()), Worker.DONE);
        assertThat(samples())
                .hasSize(4)
                .allMatch(sample -> sample.origin().withdrawals().size() == 1);
    }

    @Test
    void erasingASiteFromAFinishedRunReplacesADataSetWithItsRealMasks() {
        site(mercy, Map.of(), Map.of());
        site(new ScriptedSite("gone"), Map.of(), Map.of());
        ends(generator("one", Map.of(SITES, "mercy,gone"), TINY), Worker.DONE);
        List<String> lines = new ArrayList<>();
        var erasure = new GeneratorErasure(link(), state, new SiteId("gone"), lines::add, question -> true);

        SyntheticSample first = samples().get(0);
        erasure.eraseFrom(Optional.empty());
        assertThat(samples()).isEmpty();
        assertThat(String.join("\n", lines)).contains("Deleted the published data set", "What cannot be removed");

        // An erasure that was killed between deleting a topic and creating it again.
        RunSettings run = settings();
        try (TopicProvisioner topics = new TopicProvisioner(link().broker())) {
            topics.delete(List.of(link().topics(run).samples()));
        }
        erasure.eraseFrom(Optional.empty());
        // A generator that was killed after the first of the samples.
        try (GeneratorLink killed = new GeneratorLink(link(), run, List.of(new SiteId("mercy")))) {
            killed.publishSamples(List.of(first));
        }
        ends(generator("one", Map.of(), Map.of()), Worker.DONE);
        assertThat(samples()).hasSize(5);

        erasure.eraseFrom(Optional.empty());
        ends(generator("one", Map.of(), Map.of()), Worker.DONE);
        erasure.eraseFrom(Optional.of("one"));
        assertThat(samples())
                .hasSize(4)
                .allMatch(sample -> sample.origin().withdrawals().size() == 1);
        assertThat(GeneratorFile.read(results.resolve("one/generator.safetensors"))
                        .styles())
                .extracting(style -> style.site().slug())
                .containsExactly("mercy");
        assertThatThrownBy(() -> new GeneratorErasure(link(), state, new SiteId("typo"), lines::add, question -> true)
                        .eraseFrom(Optional.empty()))
                .hasMessageContainingAll("typo", "(ADG-356)");
    }

    @Test
    void anErasureAsksBeforeItDeletesAFinishedDataSet() throws IOException {
        site(mercy, Map.of(), Map.of());
        ends(generator("one", Map.of(SITES, "mercy"), TINY), Worker.DONE);
        FolderTree.remove(state.resolve("one/generator"));
        List<String> lines = new ArrayList<>();
        var erasure = new GeneratorErasure(link(), state, new SiteId("mercy"), lines::add, question -> false);

        assertThatThrownBy(() -> erasure.eraseFrom(Optional.empty()))
                .hasMessageContainingAll("not confirmed", "(ADG-356)");

        assertThat(String.join("\n", lines)).contains("only copy", "cannot be made again");
        assertThat(samples()).hasSize(4);
        try (SiteErasure topics = new SiteErasure(link(), settings())) {
            assertThat(topics.marked()).isEmpty();
        }
    }

    @Test
    void damagedSnapshotsDoNotKeepASiteInTheOtherRuns() throws IOException {
        for (String name : List.of("one", "two")) {
            Running site = site(new ScriptedSite("mercy"), Map.of(), Map.of("name", name));
            ends(generator(name, Map.of(SITES, "mercy"), TINY), Worker.DONE);
            site.stop();
        }
        Path unreadable = state.resolve("two/generator");
        SnapshotFolder.rewriteAll(unreadable, Object.class, saved -> new Snapshot<>(Map.of("old", 1), saved.tensors()));
        List<String> lines = new ArrayList<>();
        var erasure = new GeneratorErasure(link(), state, new SiteId("mercy"), lines::add, question -> true);

        assertThatThrownBy(() -> erasure.eraseFrom(Optional.empty()))
                .hasMessageContainingAll(unreadable.toString(), "damaged", "(ADG-356)");
        assertThat(String.join("\n", lines))
                .contains("from the snapshots in " + state.resolve("one/generator"), "What cannot be removed");

        FolderTree.remove(unreadable);
        Files.createDirectory(unreadable);
        erasure.eraseFrom(Optional.empty());
    }

    @Test
    void anErasureReportsTheRunsThatThisVersionCannotRead() throws Exception {
        site(mercy, Map.of(), Map.of());
        ends(generator("one", Map.of(SITES, "mercy"), TINY), Worker.DONE);
        try (var producer = new KafkaProducer<>(
                link().broker().properties("other-version"), new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>(Topics.runs(link().federation()).name(), "old", "unreadable"))
                    .get();
        }
        List<String> lines = new ArrayList<>();
        var erasure = new GeneratorErasure(link(), state, new SiteId("mercy"), lines::add, question -> true);

        assertThatThrownBy(() -> erasure.eraseFrom(Optional.empty()))
                .hasMessageContainingAll("not erased from every run", "[old]", "--run", "(ADG-356)");
        assertThat(lines).contains("Run one:");
        assertThatThrownBy(() -> erasure.eraseFrom(Optional.of("old")))
                .hasMessageContainingAll("Run old", "its record", "newer release", "(ADG-130)");
        erasure.eraseFrom(Optional.of("one"));
    }

    private RunSettings settings() {
        try (RunCatalog catalog = new RunCatalog(link())) {
            return catalog.require(Optional.empty()).settings();
        }
    }

    private List<SyntheticSample> samples() {
        try (RunTail<SyntheticSample> samples = RunTail.samples(link(), settings())) {
            List<SyntheticSample> published = new ArrayList<>();
            samples.readToEnd(published::add);
            return published;
        }
    }

    @Test
    void aRunWaitsForMostOfItsDataUntilAGeneratorWithMoreThreadsOverrulesThat() {
        for (String name : List.of("north", "south")) {
            ScriptedSite silent = new ScriptedSite(name);
            silent.holdAt = 1;
            site(silent, Map.of(), Map.of());
        }
        Running site = site(mercy, Map.of(), Map.of());
        Map<String, Object> async = new HashMap<>(TINY);
        async.putAll(Map.of("mode", "async", "steps", 20, "deadline", 0.1));
        Running first = generator("one", Map.of(SITES, "mercy,north,south"), async);
        Supplier<String> health = () -> Mono.from(first.health().join().getResult())
                .block()
                .getDetails()
                .toString();
        until(() -> health.get().contains("--without north,south. (ADG-438)"), first, site);
        until(() -> first.waitingFor().equals("sites north,south"), first);
        first.stop();

        ends(
                generator("one", Map.of("asyndgan.generator.without", "north,south", "asyndgan.threads", 2), Map.of()),
                Worker.DONE);

        assertThatThrownBy(() -> GeneratorReplay.run(arguments(Map.of(), Map.of()), false, line -> {}))
                .hasMessageContainingAll("cannot be verified bit for bit", "2 threads", "Steps 0 to", "ADG-324");
    }

    /** Does what retention does to a long run. */
    private void deleteFirstGradient() {
        var topic = link().topics(RunSettings.DEFAULT.with("name", "one")).gradients(new SiteId("mercy"));
        try (Admin admin = Admin.create(link().broker().properties("retention"))) {
            admin.deleteRecords(Map.of(topic.partition(), RecordsToDelete.beforeOffset(1)))
                    .all()
                    .toCompletionStage()
                    .toCompletableFuture()
                    .join();
        }
    }

    @Test
    void aWorkerLeavesARunThatIsNoLongerSelectedAndComesBackToIt() {
        Running site = site(mercy, Map.of(), Map.of("image.size", 16));
        until(() -> site.waitingFor().equals("a run"), site);
        RunSettings tiny = RunSettings.DEFAULT.with(TINY);
        RunAdmin.open(link(), tiny.with("name", "abandoned"), List.of(new SiteId("mercy")));
        until(() -> !mercy.calls.isEmpty(), site);

        RunAdmin.open(link(), tiny.with("name", "large").with("image.size", 32), List.of(new SiteId("mercy")));
        RunAdmin.open(link(), tiny.with("name", "foreign"), List.of(new SiteId("other")));
        ends(generator("next", Map.of(SITES, "mercy"), TINY), Worker.DONE);

        until(() -> mercy.calls.size() >= 5, site);
        assertThat(mercy.calls)
                .containsExactly("open abandoned", "leave abandoned", "open next", "finish next", "open abandoned");
    }

    @Test
    void aSecondGeneratorContinuesWithoutASiteAndTheFirstEndsAsReplaced() {
        ScriptedSite gone = new ScriptedSite("gone");
        gone.holdAt = 1;
        Running stays = site(mercy, Map.of(), Map.of());
        Running goes = site(gone, Map.of(), Map.of());
        Running first = generator("one", Map.of(SITES, "mercy,gone"), TINY);
        until(() -> gone.latestStep == 1 && first.waitingFor().equals("sites gone"), first, stays, goes);

        mercy.holdAt = 3;
        Running second = generator("one", Map.of("asyndgan.generator.without", "gone"), Map.of());
        until(() -> mercy.latestStep == 3, second, stays);
        gone.holdAt = Long.MAX_VALUE;

        ends(first, Worker.REPLACED);
        mercy.holdAt = Long.MAX_VALUE;
        ends(second, Worker.DONE);
    }

    @Test
    void anErasureRestartsPublishingAndAStopInterruptsItAndLeavesTheRunOpen() {
        site(new ScriptedSite("gone"), Map.of(), Map.of());
        Running site = site(mercy, Map.of(), Map.of());
        Map<String, Object> endless = new HashMap<>(TINY);
        endless.put("generator.samples", 100_000);
        Running generator = generator("one", Map.of(SITES, "mercy,gone"), endless);
        until(() -> generator.waitingFor().contains("publishing"), generator, site);

        new GeneratorErasure(link(), state, new SiteId("gone"), line -> {}, question -> false)
                .eraseFrom(Optional.empty());
        until(() -> !samples().isEmpty(), generator, site);

        generator.stop();

        ends(generator, Worker.DONE);
        try (RunCatalog catalog = new RunCatalog(link())) {
            assertThat(catalog.isFinished("one")).isFalse();
        }
        assertThat(samples().get(0).index()).isZero();
        assertThat(samples()).allMatch(sample -> sample.origin().withdrawals().size() == 1);
    }

    @Test
    void aRunThatCouldNotBeginIsNotAnnounced() {
        ends(generator("one", Map.of(SITES, "mercy"), Map.of("quorum", 2)), Worker.FAILED);

        ends(
                generator("one", Map.of(SITES, "mercy", "asyndgan.generator.results", state + "/results"), TINY),
                Worker.FAILED);

        assertThat(errors())
                .contains(
                        "is inside the state folder",
                        "--quorum 2 exceeds the number of sites [mercy]; lower it or add sites. (ADG-503)");
        try (RunCatalog catalog = new RunCatalog(link())) {
            assertThat(catalog.runs()).isEmpty();
        }
    }

    @Test
    void workersWaitForAnUnavailableRegistryAtStartup() {
        stack.registry().stop();
        site(mercy, Map.of(), Map.of());
        Running generator = generator("one", Map.of(SITES, "mercy"), TINY);
        try {
            until(() -> generator.waitingFor().equals("brokers and registry"), generator);
        } finally {
            stack.registry().start();
        }

        ends(generator, Worker.DONE);
    }

    private Running generator(String run, Map<String, Object> own, Map<String, Object> runFlags) {
        WorkerArguments arguments = arguments(own, runFlags);
        arguments.flags().put("asyndgan.run", run);
        return start("generator", arguments);
    }

    private Running site(ScriptedSite site, Map<String, Object> own, Map<String, Object> conditions) {
        WorkerArguments arguments = arguments(own, conditions);
        site.onlyRun = Optional.ofNullable((String) own.get("asyndgan.run"));
        site.accepts = run -> arguments.unmetCondition(run).isEmpty();
        return start("scripted", arguments, site);
    }

    private Running start(String kind, WorkerArguments arguments, WorkerRole... role) {
        Running worker = new Running(new StopSignal(), new CompletableFuture<>(), new CompletableFuture<>());
        Object[] beans = Stream.concat(Stream.of(worker), Stream.of(role)).toArray();
        new Thread(() -> worker.code().complete(Worker.runUntil(worker.signal(), kind, arguments, beans)), kind)
                .start();
        started.add(worker);
        return worker;
    }

    private WorkerArguments arguments(Map<String, Object> own, Map<String, Object> runFlags) {
        Map<String, Object> flags = new HashMap<>(own);
        flags.put("asyndgan.link.federation", federation);
        flags.put("asyndgan.link.brokers", stack.broker().bootstrapServers());
        flags.put("asyndgan.link.registry", stack.registry().url());
        flags.put("asyndgan.state", state.toString());
        flags.putIfAbsent("asyndgan.threads", 1);
        return new WorkerArguments(flags, Map.of(), run -> run.with(runFlags));
    }

    private LinkSettings link() {
        return new LinkSettings(
                federation,
                BrokerSettings.plain(stack.broker().bootstrapServers()),
                RegistrySettings.plain(stack.registry().url()));
    }

    /** Waits for the condition, and fails if one of the workers ends. */
    private void until(Callable<Boolean> condition, Running... alive) {
        await().forever()
                .until(() -> condition.call()
                        || Stream.of(alive).anyMatch(worker -> worker.code().isDone()));
        assertThat(alive).as(this::errors).noneMatch(worker -> worker.code().isDone());
    }

    private void ends(Running worker, int code) {
        assertThat(worker.code().join()).as(this::errors).isEqualTo(code);
    }

    private String errors() {
        return stderr.toString(StandardCharsets.UTF_8);
    }

    /** Hands a worker's health bean to the test. */
    @Context
    static final class HealthProbe {

        HealthProbe(Optional<Running> worker, WorkerHealth health) {
            worker.ifPresent(running -> running.health().complete(health));
        }
    }

    record Running(StopSignal signal, CompletableFuture<Integer> code, CompletableFuture<WorkerHealth> health) {

        String waitingFor() {
            return health.thenApply(WorkerHealth::waitingFor).getNow("");
        }

        void stop() {
            signal.request("the test says so");
            code.join();
        }
    }
}
