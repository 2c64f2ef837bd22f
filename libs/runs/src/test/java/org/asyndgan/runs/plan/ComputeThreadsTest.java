package org.asyndgan.runs.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ComputeThreadsTest {

    private final List<String> notes = new ArrayList<>();

    @TempDir
    private Path runs;

    @ParameterizedTest
    @CsvSource({"1, 1, 1", "2, 1, 1", "2, 4, 1", "8, 1, 4", "12, 3, 4", "16, 4, 4", "64, 20, 16"})
    void dividesTheCoresAmongTwoToFourNetworks(int cores, int sites, int threads) {
        assertThat(ComputeThreads.settle(RunFolder.create(runs, "first"), 0, cores, sites, notes::add))
                .isEqualTo(threads);
    }

    @Test
    void aResumedRunKeepsItsNumberUnlessAnotherIsRequested() {
        RunFolder folder = RunFolder.create(runs, "first");
        ComputeThreads.settle(folder, 0, 32, 4, note -> {});

        assertThat(ComputeThreads.settle(folder, 0, 8, 4, notes::add)).isEqualTo(8);
        assertThat(ComputeThreads.settle(folder, 2, 8, 4, notes::add)).isEqualTo(2);

        assertThat(folder.threads()).hasValue(2);
        assertThat(notes.get(0)).contains("keeps --threads 8", "--threads 2 suits");
        assertThat(notes.get(1)).contains("replay", "pass --threads 8");
    }

    @Test
    void aRunThatFailedBeforeItsFirstStepIsStillReplaced() {
        ComputeThreads.settle(RunFolder.create(runs, "first"), 3, 8, 4, notes::add);

        assertThat(RunFolder.create(runs, "first").threads()).isEmpty();
    }
}
