package org.asyndgan.localstack;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.asyndgan.base.CodedException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LocalRegistryIT {

    private static final String SCHEMA = "{\"schema\":\"{\\\"type\\\":\\\"string\\\"}\"}";

    private final HttpClient http = HttpClient.newHttpClient();

    @TempDir
    Path folder;

    @Test
    @Tag("long")
    void keepsSchemasAndItsCompatibilityOverAStopOnTheSameAddress() throws Exception {
        try (var registry = started(folder)) {
            var url = registry.url();
            post(url + "/subjects/s-value/versions", SCHEMA);

            registry.stop();
            registry.start();

            assertThat(registry.url()).isEqualTo(url);
            assertThat(get(url + "/subjects")).isEqualTo("[\"s-value\"]");
            assertThat(get(url + "/config")).isEqualTo("{\"compatibilityLevel\":\"FULL\"}");
        }
    }

    @Test
    void reportsThatItsPortIsTaken() throws Exception {
        try (var other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            int port = other.getLocalPort();

            assertThatThrownBy(() -> new LocalRegistry(folder, port).start())
                    .isInstanceOf(CodedException.class)
                    .hasMessageContainingAll("Port " + port, "registry", "ADG-111");
        }
    }

    @Test
    @Tag("long")
    void saysWhereItsLogIsWhenItDoesNotStart() throws Exception {
        Files.writeString(folder.resolve("registry.mv.db"), "not a database");

        assertThatThrownBy(() -> started(folder))
                .isInstanceOf(CodedException.class)
                .hasMessageContainingAll(
                        "status 1", folder.resolve("registry.log").toString(), "ADG-113");
    }

    @Test
    @Tag("long")
    void endsWhenItsParentIsKilled() throws Exception {
        var child = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        Parent.class.getName(),
                        folder.toString())
                .redirectError(folder.resolve("parent.log").toFile())
                .start();
        var output = child.inputReader().readLine();
        assumeTrue(output != null, () -> "the parent did not start, see " + folder.resolve("parent.log"));
        var registry = ProcessHandle.of(Long.parseLong(output)).orElseThrow();

        child.destroyForcibly().waitFor();

        registry.onExit().get(20, TimeUnit.SECONDS);
        assertThat(registry.isAlive()).isFalse();
    }

    /** A process that starts a registry, prints its process id and waits to be killed. */
    static final class Parent {

        public static void main(String[] arguments) throws InterruptedException {
            started(Path.of(arguments[0]));
            ProcessHandle.current().children().forEach(child -> System.out.println(child.pid()));
            Thread.currentThread().join();
        }
    }

    private static LocalRegistry started(Path data) {
        var registry = new LocalRegistry(data, LoopbackPort.free());
        registry.start();
        return registry;
    }

    private String get(String url) throws Exception {
        return http.send(HttpRequest.newBuilder(URI.create(url)).build(), BodyHandlers.ofString())
                .body();
    }

    private void post(String url, String body) throws Exception {
        var request = HttpRequest.newBuilder(URI.create(url))
                .header("Content-Type", "application/vnd.schemaregistry.v1+json")
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .build();
        assertThat(http.send(request, BodyHandlers.ofString()).statusCode()).isEqualTo(200);
    }
}
