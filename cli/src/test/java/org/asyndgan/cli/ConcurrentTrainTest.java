package org.asyndgan.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConcurrentTrainTest {

    @Test
    void aSecondTrainLeavesAStartingRunAlone(@TempDir Path folder) {
        String[] train = {"train", "--data=" + folder.resolve("missing"), "--runs=" + folder, "--run=first"};
        Path run = folder.resolve("first");
        var second = new AtomicReference<String>();
        var hasSurvived = new AtomicBoolean();
        PrintStream console = System.out;
        // Starts the second command when the first one announces that it reads its images.
        System.setOut(new PrintStream(new OutputStream() {
            @Override
            public void write(int ignored) {
                if (Files.exists(run) && second.compareAndSet(null, "")) {
                    System.setOut(console);
                    second.set(TinyTraining.refused(train));
                    hasSurvived.set(Files.exists(run));
                }
            }
        }));
        try {
            TinyTraining.refused(train);
        } finally {
            System.setOut(console);
        }

        assertThat(second.get()).contains("in use", "ADG-702");
        assertThat(hasSurvived).isTrue();
        assertThat(TinyTraining.refused(train)).contains("missing").doesNotContain("ADG-702");
    }
}
