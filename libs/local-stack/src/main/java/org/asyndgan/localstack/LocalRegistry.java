package org.asyndgan.localstack;

import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;

/**
 * A Confluent-compatible schema registry (Apicurio Registry) in a child process.
 *
 * <p>Schemas and {@code registry.log} are in the data folder. The default compatibility is FULL. The child always exits
 * with this process. It has no authentication, so it listens on 127.0.0.1 only.
 *
 * <p>Not thread-safe.
 */
public final class LocalRegistry implements AutoCloseable {

    private static final Duration START_TIMEOUT = Duration.ofMinutes(3);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(5);
    private static final long POLL_MILLIS = 50;

    private final DataFolder folder;
    private final int port;
    private final HttpClient http =
            HttpClient.newBuilder().connectTimeout(REQUEST_TIMEOUT).build();
    private Process process;

    /**
     * Creates a registry without starting it.
     *
     * @param folder the folder for its data and log, created if missing; existing data is reused
     * @param port the port to listen on at 127.0.0.1
     */
    public LocalRegistry(Path folder, int port) {
        this.folder = new DataFolder(folder, "registry");
        this.port = port;
    }

    /** Creates a registry on a free port, without starting it. */
    public LocalRegistry(Path folder) {
        this(folder, LoopbackPort.free());
    }

    /** Returns the {@code schema.registry.url} value for clients, which does not change across restarts. */
    public String url() {
        return "http://127.0.0.1:" + port + "/apis/ccompat/v7";
    }

    /**
     * Starts the registry and waits until it responds; after {@link #stop}, on the same port and data.
     *
     * @throws IllegalStateException if it is running
     * @throws CodedException if the port is taken, the folder is not writable, the registry's jar is missing,
     *     or the registry does not respond within 3 minutes
     */
    public void start() {
        if (process != null) {
            throw new IllegalStateException("The registry at " + url() + " is running; stop it first");
        }
        LoopbackPort.requireFree(port, "registry");
        folder.lock();
        boolean isReady = false;
        try {
            process = launch();
            awaitReady();
            requireFullCompatibility();
            isReady = true;
        } catch (IOException e) {
            throw notStarted(e.toString(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw notStarted("start-up was interrupted", e);
        } finally {
            if (!isReady) {
                stop();
            }
        }
    }

    /** Shuts down gracefully and keeps the data. Idempotent. */
    public void stop() {
        if (process != null) {
            terminate(process);
            process = null;
        }
        folder.unlock();
    }

    @Override
    public void close() {
        stop();
    }

    private static void terminate(Process process) {
        process.destroy();
        try {
            if (!process.waitFor(STOP_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
                process.destroyForcibly().waitFor();
            }
        } catch (InterruptedException e) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
        }
    }

    private Process launch() throws IOException {
        var log = log().toFile();
        ProcessBuilder builder = new ProcessBuilder(command());
        // The user's options are meant for the workers, and a collector among them would conflict with the registry's.
        builder.environment().remove("JDK_JAVA_OPTIONS");
        builder.environment().remove("JAVA_TOOL_OPTIONS");
        return builder.directory(folder.path().toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log))
                .start();
    }

    private List<String> command() {
        return List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx256m",
                // The registry upper-cases enum names, which fails in a Turkish locale.
                "-Duser.language=en",
                "-Duser.country=US",
                // The registry serves few requests per run, so start-up time matters more than throughput.
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Dfile.encoding=UTF-8",
                "-Dquarkus.http.host=127.0.0.1",
                "-Dquarkus.http.port=" + port,
                // Use a relative path, because the data folder's path may contain characters invalid in a JDBC URL.
                "-Dquarkus.datasource.jdbc.url=jdbc:h2:file:./registry",
                "-Dquarkus.datasource.jdbc.initial-size=1",
                "-Dquarkus.datasource.jdbc.min-size=1",
                "-Dquarkus.datasource.jdbc.max-size=4",
                // A busy machine can take longer than the default of 5 seconds to open the database.
                "-Dquarkus.datasource.jdbc.acquisition-timeout=120",
                // Compare schemas in canonical form, as Confluent's registry does.
                "-Dregistry.ccompat.use-canonical-hash=true",
                "-cp",
                RegistryHome.runner() + File.pathSeparator + RegistryHome.classes(),
                RegistryMain.class.getName());
    }

    private void awaitReady() throws InterruptedException {
        long deadline = System.nanoTime() + START_TIMEOUT.toNanos();
        while (!responds()) {
            if (process.waitFor(POLL_MILLIS, TimeUnit.MILLISECONDS)) {
                throw notStarted("it exited with status " + process.exitValue(), null);
            }
            if (System.nanoTime() > deadline) {
                throw notStarted(
                        "it did not respond at " + url() + " within " + START_TIMEOUT.toSeconds() + " s", null);
            }
        }
    }

    private boolean responds() throws InterruptedException {
        try {
            return http.send(request("/subjects").GET().build(), BodyHandlers.discarding())
                            .statusCode()
                    == 200;
        } catch (IOException e) {
            return false;
        }
    }

    private void requireFullCompatibility() throws IOException, InterruptedException {
        var request = request("/config")
                .header("Content-Type", "application/vnd.schemaregistry.v1+json")
                .PUT(HttpRequest.BodyPublishers.ofString("{\"compatibility\":\"FULL\"}"))
                .build();
        var response = http.send(request, BodyHandlers.ofString());
        if (response.statusCode() != 200) {
            throw new IOException(
                    "setting the compatibility level returned HTTP " + response.statusCode() + ": " + response.body());
        }
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create(url() + path)).timeout(REQUEST_TIMEOUT);
    }

    private Path log() {
        return folder.resolve("registry.log");
    }

    private CodedException notStarted(String why, Exception cause) {
        return new CodedException(
                ErrorCode.SERVER_NOT_STARTED,
                "The local schema registry did not start: " + why + ". See its log at " + log() + ".",
                cause);
    }
}
