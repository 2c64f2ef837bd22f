package org.asyndgan.lab.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.asyndgan.kafka.link.RunTail;
import org.asyndgan.protocol.FoldRecord;
import org.asyndgan.runs.plan.RunFolder;

/** Observes the workers from outside, through the journal, logs and HTTP. */
final class WorkerMonitor implements AutoCloseable {

    private static final HttpClient HTTP = HttpClient.newHttpClient();

    private final ManagedWorkers workers;
    private final RunFolder folder;
    private final RunTail<FoldRecord> journal;
    private long step;

    WorkerMonitor(ManagedWorkers workers, RunFolder folder) {
        this.workers = workers;
        this.folder = folder;
        this.journal = new RunTail<>(
                workers.link(), workers.link().topics(folder.run()).journal());
    }

    long step() {
        return step;
    }

    /** Waits until the run reaches a step. */
    void untilStep(long step) {
        until("step " + step, () -> step() >= step);
    }

    void until(String what, BooleanSupplier condition) {
        while (!condition.getAsBoolean()) {
            assertThat(Thread.interrupted())
                    .as("the test timed out waiting for %s at step %d", what, step)
                    .isFalse();
            workers.requireHealthy();
            journal.poll().forEach(record -> step = record.made().step());
        }
    }

    String log(String role) {
        try {
            return Files.readString(folder.log(role));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Counts the occurrences of a text in a worker's log. */
    int count(String role, String what) {
        return log(role).split(java.util.regex.Pattern.quote(what), -1).length - 1;
    }

    /** Returns a worker's HTTP status and response for a path. */
    String get(String role, String path) {
        URI at = workers.endpoint(role).orElseThrow().resolve(path);
        try {
            HttpResponse<String> answer = HTTP.send(
                    HttpRequest.newBuilder(at).timeout(Duration.ofSeconds(20)).build(),
                    HttpResponse.BodyHandlers.ofString());
            return answer.statusCode() + " " + answer.body();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Names of the snapshots in a worker's folder, the oldest first. */
    static java.util.List<String> snapshots(Path state) {
        try (var files = Files.list(state)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.matches("snapshot-\\d+\\.safetensors"))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        journal.close();
    }
}
