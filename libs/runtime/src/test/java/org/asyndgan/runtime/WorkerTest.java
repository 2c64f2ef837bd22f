package org.asyndgan.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import org.asyndgan.runtime.setting.WorkerArguments;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class WorkerTest {

    private static final PrintStream STDERR = System.err;

    private final StopSignal stop = new StopSignal();
    private final ByteArrayOutputStream stderr = new ByteArrayOutputStream();

    @BeforeEach
    void listensToStderr() {
        System.setErr(new PrintStream(stderr, true, StandardCharsets.UTF_8));
    }

    @AfterEach
    void restoresStderr() {
        System.setErr(STDERR);
    }

    @Test
    @Tag("long")
    void waitsAtItsStartForBrokersAndExplainsWhy() throws Exception {
        int port = freePort();
        Map<String, Object> flags = Map.of("asyndgan.http.port", port);
        CompletableFuture<Integer> code = CompletableFuture.supplyAsync(() -> run(flags));

        await().forever()
                .ignoreExceptions()
                .until(() -> code.isDone() || get(port, "/health").matches("(?=.*DOWN).*has no connection.*"));
        assertThat(code).as("%s", stderr).isNotDone();
        String health = get(port, "/health");
        String metrics = get(port, "/prometheus");
        stop.request("the test has seen enough");

        assertThat(code.get()).isEqualTo(Worker.DONE);
        assertThat(health)
                .contains("\"waitingFor\":\"brokers and registry\"", "Kafka broker at 127.0.0.1:1", "(ADG-101)");
        assertThat(metrics)
                .contains(
                        "asyndgan_worker_waits ", "asyndgan_kafka_consumer_lag_records ", "asyndgan_state_free_bytes ");
        assertThat(stderr.toString(StandardCharsets.UTF_8)).isEmpty();
    }

    @Test
    void failsWithOneSentence() {
        int code = run(Map.of("asyndgan.threads", "many"));

        assertThat(code).isEqualTo(Worker.FAILED);
        assertThat(stderr.toString(StandardCharsets.UTF_8))
                .contains("asyndgan.threads", "many", "ADG-503")
                .hasLineCount(1);
    }

    @Test
    void failsWithOneSentenceWhenItsPortIsTaken() throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, java.net.InetAddress.getLoopbackAddress())) {
            int code = run(Map.of("asyndgan.http.port", taken.getLocalPort()));

            assertThat(code).isEqualTo(Worker.FAILED);
            assertThat(stderr.toString(StandardCharsets.UTF_8))
                    .contains("127.0.0.1:" + taken.getLocalPort(), "asyndgan.http.port", "ADG-111")
                    .hasLineCount(1);
        }
    }

    @Test
    void printsOnlyWhatTheRoleLeavesOfAnError() {
        var role = new WorkerRole() {
            @Override
            public void announce() {
                throw new AssertionError("jane-doe");
            }

            @Override
            public RunTask open(RunContext context) {
                return () -> 0;
            }

            @Override
            public Optional<RuntimeException> redact(Throwable error) {
                return Optional.of(new IllegalStateException("redacted"));
            }
        };

        int code = run(Map.of("asyndgan.http.port", 0), role);

        assertThat(code).isEqualTo(Worker.FAILED);
        assertThat(stderr.toString(StandardCharsets.UTF_8)).contains("redacted").doesNotContain("jane-doe");
    }

    private static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0)) {
            return socket.getLocalPort();
        }
    }

    private static String get(int port, String path) throws IOException, InterruptedException {
        return HttpClient.newHttpClient()
                .send(
                        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                                .build(),
                        HttpResponse.BodyHandlers.ofString())
                .body();
    }

    /** Runs a worker against ports where nothing listens. */
    private int run(Map<String, Object> flags) {
        return run(flags, context -> {
            throw new AssertionError("There is no run to open");
        });
    }

    private int run(Map<String, Object> flags, WorkerRole role) {
        Map<String, Object> all = new HashMap<>(flags);
        all.put("asyndgan.link.brokers", "127.0.0.1:1");
        all.put("asyndgan.link.registry", "http://127.0.0.1:1");
        return Worker.runUntil(stop, "test", new WorkerArguments(all, Map.of(), UnaryOperator.identity()), role);
    }
}
