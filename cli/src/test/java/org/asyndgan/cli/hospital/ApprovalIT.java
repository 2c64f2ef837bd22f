package org.asyndgan.cli.hospital;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.asyndgan.cli.Asyndgan;
import org.asyndgan.discriminator.approval.AuditEntry;
import org.asyndgan.discriminator.approval.AuditEvent;
import org.asyndgan.discriminator.approval.AuditLog;
import org.asyndgan.discriminator.worker.DiscriminatorWorker;
import org.asyndgan.kafka.SharedStack;
import org.asyndgan.kafka.codec.SchemaRegistry;
import org.asyndgan.kafka.codec.Topic;
import org.asyndgan.kafka.codec.Topics;
import org.asyndgan.kafka.link.RunAdmin;
import org.asyndgan.kafka.log.LinkSettings;
import org.asyndgan.kafka.log.LogReader;
import org.asyndgan.localstack.LocalStack;
import org.asyndgan.protocol.FoldRecord;
import org.asyndgan.protocol.RunEvent;
import org.asyndgan.protocol.RunEvent.SiteChanged;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.protocol.SiteManifest;
import org.asyndgan.runtime.Worker;
import org.asyndgan.runtime.setting.WorkerArguments;
import org.asyndgan.runtime.telemetry.Telemetry;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;

/** A real generator and three real sites with default approval, on a real broker. People decide with {@code asyndgan runs}. */
@Timeout(600)
@Tag("long")
class ApprovalIT {

    private static final SiteId APPROVES = new SiteId("mercy");
    private static final SiteId DECLINES = new SiteId("st-mary");
    private static final SiteId FORBIDS = new SiteId("trinity");
    private static final RunSettings RUN = RunSettings.DEFAULT
            .with("segmentation.rounds", 0)
            .with(Map.of(
                    "name",
                    "pilot",
                    "mode",
                    "SYNC",
                    "steps",
                    3,
                    "image.size",
                    32,
                    "draft.unchecked",
                    true,
                    "generator.width",
                    4,
                    "generator.samples",
                    4,
                    "generator.blocks",
                    1,
                    "discriminator.width",
                    4));

    private final List<RunEvent> events = new CopyOnWriteArrayList<>();
    private LinkSettings link;
    private CompletableFuture<Integer> generator;

    @TempDir
    Path folder;

    @Test
    void aRunWaitsForApprovalContinuesWithoutADeclinedSiteAndTrainsWithAnApprovedOne() throws IOException {
        LocalStack stack = SharedStack.stack();
        link = LinkSettings.plain(
                stack.broker().bootstrapServers(), stack.registry().url());
        Topics topics = link.topics(RUN);
        RunAdmin.open(link, RUN, List.of(APPROVES, DECLINES, FORBIDS));
        generator = start(() -> Worker.run("generator", arguments(Map.of()), (RunEvent.Listener) events::add));
        var approves = site(APPROVES, Map.of());
        var declines = site(DECLINES, Map.of());
        var forbids = site(FORBIDS, Map.of("asyndgan.site-policy.allow", "steps=1..2"));

        until(() -> centreKnows("mercy awaiting approval")
                && centreKnows("st-mary awaiting approval")
                && centreKnows("trinity declined.*steps is 3.*ADG-430"));
        assertThat(forbids.join()).as("a worker that cannot join its only run").isEqualTo(1);
        assertThat(read(topics.masks(APPROVES))).isEmpty();
        assertThat(read(topics.sites(APPROVES))).allMatch(SiteManifest::isStateOnly);

        String review = runs(0, APPROVES, "show", "pilot");
        assertThat(review).contains(RUN.toJson(), "site mercy would publish", "##", "pilot.png");
        Matcher sha256 = Pattern.compile("--sha256 (\\p{XDigit}{64})").matcher(review);
        assertThat(sha256.find()).isTrue();
        assertThat(runs(1, APPROVES, "approve", "pilot", "--sha256=" + "0".repeat(64)))
                .contains("ADG-437");
        runs(0, APPROVES, "pause");
        runs(0, APPROVES, "approve", "pilot", "--sha256=" + sha256.group(1), "--by=Ada");
        until(() -> centreKnows("mercy paused"));
        assertThat(read(topics.masks(APPROVES))).isEmpty();
        runs(0, DECLINES, "pause");
        until(() -> events.toString().contains("ADG-438"));
        var log = new ListAppender<ILoggingEvent>();
        log.list = new CopyOnWriteArrayList<>();
        log.start();
        ((Logger) LoggerFactory.getLogger(Telemetry.class)).addAppender(log);
        runs(0, DECLINES, "resume");
        until(() -> log.list.stream().anyMatch(line -> line.getMessage().equals("Unstalled")));
        log.stop();
        runs(0, APPROVES, "resume");
        until(() -> centreKnows("mercy joined"));
        assertThat(read(topics.journal())).as("while st-mary awaits approval").isEmpty();

        runs(0, DECLINES, "decline", "pilot", "--note=no consent");

        assertThat(List.of(generator.join(), approves.join(), declines.join())).containsOnly(0);
        assertThat(read(topics.journal()))
                .flatExtracting(FoldRecord::folds)
                .extracting(fold -> fold.batch().site())
                .containsExactly(APPROVES, APPROVES, APPROVES);
        assertThat(centreKnows("st-mary declined")).isTrue();
        for (SiteId site : List.of(DECLINES, FORBIDS)) {
            assertThat(read(topics.sites(site))).allMatch(SiteManifest::isStateOnly);
            assertThat(read(topics.sites(site)).toString()).doesNotContain("consent");
            assertThat(read(topics.masks(site))).isEmpty();
        }
        AuditLog audit = new AuditLog(folder.resolve("state"), "mercy");
        AuditEntry approval = audit.entries().stream()
                .filter(entry -> entry.type() == AuditEvent.APPROVED)
                .findFirst()
                .orElseThrow();
        assertThat(approval.by()).contains("Ada");
        assertThat(approval.details()).containsEntry("asyndgan.site.copy-check", "pause");
        assertThat(audit.history().sent(approval.sha256()))
                .isEqualTo(Map.of(
                        "answers",
                        "3",
                        "draftAnswers",
                        "1",
                        "masks",
                        "" + read(topics.masks(APPROVES)).size()));
        assertThat(Files.readString(audit.file())).doesNotContain(".png");
        assertThat(runs(0, APPROVES)).containsPattern("pilot +finished");
    }

    /** Whether the generator has reported an event that matches "site state reason". */
    private boolean centreKnows(String pattern) {
        return events.stream()
                .anyMatch(event -> event instanceof SiteChanged change
                        && String.join(
                                        " ",
                                        change.site().slug(),
                                        change.participation().state().label(),
                                        change.participation().reason())
                                .matches(pattern + ".*"));
    }

    private String runs(int exitCode, SiteId site, String... words) {
        List<String> arguments = new ArrayList<>(List.of("runs"));
        arguments.addAll(List.of(words));
        arguments.addAll(List.of("--state=" + folder.resolve("state"), "--name=" + site));
        StringWriter output = new StringWriter();
        CommandLine command =
                Asyndgan.commandLine().setOut(new PrintWriter(output)).setErr(new PrintWriter(output));
        int code = command.execute(arguments.toArray(String[]::new));
        assertThat(code).as("%s", output).isEqualTo(exitCode);
        return output.toString();
    }

    private CompletableFuture<Integer> site(SiteId site, Map<String, Object> more) {
        Map<String, Object> settings = new HashMap<>(more);
        settings.putIfAbsent("asyndgan.site-policy.allow", "draft.unchecked=true");
        settings.put("asyndgan.site.name", site.slug());
        settings.put("asyndgan.site.data", "../samples/nuclei/fluorescence-a");
        return start(() -> DiscriminatorWorker.run(arguments(settings)));
    }

    private WorkerArguments arguments(Map<String, Object> own) {
        Map<String, Object> settings = new HashMap<>(own);
        settings.put("asyndgan.run", RUN.name());
        settings.put("asyndgan.link.brokers", link.broker().bootstrapServers());
        settings.put("asyndgan.link.registry", link.registry().url());
        settings.put("asyndgan.http.port", 0);
        settings.put("asyndgan.state", folder.resolve("state").toString());
        return new WorkerArguments(settings, Map.of(), UnaryOperator.identity());
    }

    private static CompletableFuture<Integer> start(Supplier<Integer> worker) {
        return CompletableFuture.supplyAsync(worker, work -> new Thread(work).start());
    }

    private void until(Callable<Boolean> condition) {
        await().forever()
                .pollInterval(Duration.ofMillis(300))
                .failFast("the generator has ended", generator::isDone)
                .until(condition);
    }

    private <T> List<T> read(Topic<T> topic) {
        List<T> all = new ArrayList<>();
        try (var registry = new SchemaRegistry(link.registry());
                var reader = LogReader.scanning(link.broker(), "test")) {
            reader.scan(
                    topic,
                    0,
                    reader.end(topic),
                    record -> registry.read(topic, record.value()).valid().ifPresent(all::add));
        }
        return all;
    }
}
