package org.asyndgan.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WorkerThreadTest {

    @Test
    void reportsAWorkerOnlyIfItDoesNotStopInTime(@TempDir Path logs) {
        List<String> notes = new ArrayList<>();
        var end = new CompletableFuture<Optional<String>>();
        var worker = new WorkerThread("site-mercy", stop -> end.join(), logs.resolve("mercy.log"));

        WorkerThread.stopAll(List.of(worker), Duration.ZERO, notes::add);
        end.complete(Optional.empty());
        WorkerThread.stopAll(List.of(worker), Duration.ofDays(1), notes::add);

        assertThat(worker.isDone()).isTrue();
        assertThat(notes).singleElement().asString().contains("site mercy did not stop", "--resume", "mercy.log");
    }
}
