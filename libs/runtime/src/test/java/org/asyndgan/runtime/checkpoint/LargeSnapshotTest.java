package org.asyndgan.runtime.checkpoint;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.asyndgan.protocol.RunSettings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** Many versions of a generator's weights, of which only one is in memory at a time. */
class LargeSnapshotTest {

    @TempDir
    Path folder;

    /** Longer than any buffer, and no multiple of one. */
    @Test
    void roundTripsASnapshotLargerThanItsBuffers() throws IOException {
        assertThat(bytesWrittenAndRead(100_003, 7)).isGreaterThan(2 << 20);
    }

    /** Needs more than 2 GiB in the temporary folder, so it runs with {@code -Dorg.asyndgan.large-snapshots=true}. */
    @Test
    @EnabledIfSystemProperty(named = "org.asyndgan.large-snapshots", matches = "true")
    void roundTripsASnapshotLargerThanAnyArray() throws IOException {
        assertThat(bytesWrittenAndRead(8 << 20, 66)).isGreaterThan(2L << 30);
    }

    private long bytesWrittenAndRead(int parameters, int versions) throws IOException {
        Map<String, Supplier<float[]>> tensors = new TreeMap<>();
        IntStream.range(0, versions).forEach(step -> tensors.put("weights." + step, () -> weights(parameters, step)));
        var snapshots = new SnapshotFolder(folder, new TrainingIdentity(RunSettings.DEFAULT, Map.of()), warning -> {});

        snapshots.save(1, new Snapshot<>(42, tensors));

        Snapshot<Integer> read = snapshots.latest(Integer.class).orElseThrow();
        assertThat(read.tensors()).hasSize(versions);
        tensors.forEach((name, written) -> assertThat(Arrays.mismatch(read.tensor(name), written.get()))
                .as(name)
                .isEqualTo(-1));
        return Files.size(folder.resolve("snapshot-000000000001.safetensors"));
    }

    private static float[] weights(int parameters, int step) {
        float[] weights = new float[parameters];
        for (int i = 0; i < parameters; i++) {
            weights[i] = i + 0.5f * step;
        }
        return weights;
    }
}
