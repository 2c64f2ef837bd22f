package org.asyndgan.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.kafka.link.GeneratorLink;
import org.asyndgan.kafka.link.LossyOutbox;
import org.asyndgan.kafka.link.RunAdmin;
import org.asyndgan.kafka.log.LinkSettings;
import org.asyndgan.localstack.LocalStack;
import org.asyndgan.protocol.BatchId;
import org.asyndgan.protocol.CopyCheckStatus;
import org.asyndgan.protocol.EventData.Started;
import org.asyndgan.protocol.EventData.Stepped;
import org.asyndgan.protocol.FoldRecord;
import org.asyndgan.protocol.GeneratorVersion;
import org.asyndgan.protocol.Preview;
import org.asyndgan.protocol.RunEvent;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteId;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The live page's own process against a real broker and registry: opened late, moved to the next run, stopped. */
class LiveWorkerIT {

    private static final SiteId MERCY = new SiteId("mercy");
    private static final Duration LIMIT = Duration.ofMinutes(4);
    private static final RunSettings RUN =
            RunSettings.DEFAULT.with("name", "first").with("image.size", 16);
    private static final GeneratorVersion FIRST = new GeneratorVersion(1, 1);

    private final HttpClient http = HttpClient.newHttpClient();
    private final ObjectMapper json = new ObjectMapper();

    @TempDir
    Path folder;

    @Test
    @Tag("long")
    void showsTheWholeRunHoweverLateItIsOpened() throws Exception {
        try (LocalStack stack = LocalStack.open(folder.resolve("stack"))) {
            LinkSettings link = LinkSettings.plain(
                    stack.broker().bootstrapServers(), stack.registry().url());
            RunAdmin.open(link, RUN, List.of(MERCY));
            publish(link);
            int port = freePort();
            Process live = start(link, port);
            try {
                JsonNode run = awaitRun(port);
                assertThat(run.get("step").asLong()).isEqualTo(1);
                assertThat(run.get("state").asText()).isEqualTo("training");
                assertThat(run.get("sites")).hasSize(1);
                assertThat(run.get("sites").get(0).get("state").asText()).isEqualTo("active");
                assertThat(run.get("sites").get(0).get("folded").asLong()).isEqualTo(1);
                assertThat(get(port, "/api/series?names=adversarialLoss.mercy"))
                        .contains("\"adversarialLoss.mercy\":{\"min\":[null,0.75]");
                assertThat(run.get("activities").get(0).get("text").asText()).startsWith("started");
                assertThat(get(port, "/api/previews/1/0/image.png")).startsWith("\u0089PNG");
                assertThat(get(port, "/")).contains("AsynDGAN");
                assertThat(status(port, "/page/../../application.yml")).isEqualTo(404);
                assertThat(status(port, "/page/%2e%2e/%2e%2e/application.yml")).isEqualTo(404);
                assertThat(status(port, "/api/previews/1/9/image.png")).isEqualTo(404);

                for (String file : List.of("/", "/page/live.js", "/page/strip.js")) {
                    assertThat(get(port, file))
                            .as("addresses are relative, for proxies")
                            .doesNotContainPattern("[\"'`]/(api|page)");
                }

                RunAdmin.open(link, RUN.with("name", "second"), List.of(MERCY));
                await().atMost(LIMIT).ignoreExceptions().untilAsserted(() -> assertThat(get(port, "/api/run"))
                        .contains("\"run\":\"second\""));

                live.destroy();
                assertThat(live.waitFor()).isZero();
            } finally {
                live.destroyForcibly();
            }
        }
    }

    /** Publishes the workers' records for one step. */
    private static void publish(LinkSettings link) {
        Instant now = Instant.now();
        try (GeneratorLink generator = new GeneratorLink(link, RUN, List.of(MERCY));
                var events = LossyOutbox.events(link, RUN);
                var previews = LossyOutbox.previews(link, RUN)) {
            generator.commit(
                    record(
                            new GeneratorVersion(1, 0),
                            List.of(),
                            List.of(new FoldRecord.MemberChange(
                                    MERCY,
                                    FoldRecord.Status.JOINED,
                                    40,
                                    CopyCheckStatus.OFF,
                                    40,
                                    /* hasDenoiser= */ true))),
                    List.of());
            generator.commit(
                    record(FIRST, List.of(new FoldRecord.Fold(new BatchId(MERCY, 0), 0, 0, 1, 0, 1)), List.of()),
                    List.of());
            events.send(new RunEvent("generator", now, 0, "started", new Started(1000, "nd4j", "17")));
            events.send(new RunEvent(
                    "generator", now, 1, "", new Stepped(10, 100, 1e-4, 0, Map.of(MERCY, FilledRun.part(0.75, 1)))));
            previews.send(
                    new Preview(FIRST, 0, MERCY, LabelMap.of(16, 16, 2, new byte[256]), FloatTensor.zeros(1, 16, 16)));
        }
    }

    private static FoldRecord record(
            GeneratorVersion created, List<FoldRecord.Fold> folds, List<FoldRecord.MemberChange> members) {
        return new FoldRecord(created, folds, List.of(), members, List.of(), Map.of(MERCY, 0L), 0);
    }

    private Process start(LinkSettings link, int port) throws IOException {
        return new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx256m",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("surefire.test.class.path", System.getProperty("java.class.path")),
                        WorkerMain.class.getName(),
                        "live",
                        "--asyndgan.link.brokers=" + link.broker().bootstrapServers(),
                        "--asyndgan.link.registry=" + link.registry().url(),
                        "--asyndgan.http.port=" + port)
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("live.log").toFile())
                .start();
    }

    private JsonNode awaitRun(int port) {
        return await().atMost(LIMIT)
                .ignoreExceptionsInstanceOf(Throwable.class)
                .until(
                        () -> json.readTree(get(port, "/api/run")),
                        run -> run.get("step").asLong() == 1
                                && run.get("previewSteps").size() == 1
                                && run.get("activities").size() > 0
                                && run.get("seriesNames").size() > 0);
    }

    private String get(int port, String path) throws Exception {
        var request = HttpRequest.newBuilder(uri(port, path)).timeout(LIMIT).build();
        var answer =
                http.send(request, HttpResponse.BodyHandlers.ofString(java.nio.charset.StandardCharsets.ISO_8859_1));
        assertThat(answer.statusCode()).isEqualTo(200);
        assertThat(answer.headers().firstValue("Content-Security-Policy").orElse(""))
                .contains("default-src 'none'");
        return answer.body();
    }

    private int status(int port, String path) throws Exception {
        var request = HttpRequest.newBuilder(uri(port, path)).build();
        return http.send(request, HttpResponse.BodyHandlers.discarding()).statusCode();
    }

    private static URI uri(int port, String path) {
        return URI.create("http://127.0.0.1:" + port + path);
    }

    private static int freePort() throws IOException {
        try (ServerSocket any = new ServerSocket(0)) {
            return any.getLocalPort();
        }
    }
}
