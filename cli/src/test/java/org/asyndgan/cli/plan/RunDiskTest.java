package org.asyndgan.cli.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.Map;
import org.asyndgan.base.CodedException;
import org.asyndgan.imaging.dataset.Modality;
import org.asyndgan.protocol.RunSettings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunDiskTest {

    private static final long GIBIBYTE = 1L << 30;

    @Test
    void countsEachSitesImagesAndTheirGradients(@TempDir Path runs) {
        RunSettings run = RunSettings.DEFAULT.with(
                Map.of("mode", "SYNC", "steps", 1000, "draft.steps", 100, "image.channels", Modality.RGB));

        // Four sites, eight three-channel images per draft batch and one per other batch, one byte per element in each
        // direction.
        assertThat(RunDisk.of(run, 4, 0, runs).log()).isEqualTo((100L * 8 + 900) * 4 * 3 * 64 * 64 * 2);
        // Ten images give 40 samples with a mask each, in five copies.
        assertThat(RunDisk.of(run, 0, 10, runs).log()).isEqualTo(5 * 40 * 4 * 64 * 64);
    }

    @Test
    void isRefusedIfTheLogHasNoRoom() {
        assertThatCode(new RunDisk(5 * GIBIBYTE, 5 * GIBIBYTE)::require).doesNotThrowAnyException();
        assertThatThrownBy(new RunDisk(24 * GIBIBYTE, 10 * GIBIBYTE)::require)
                .isInstanceOf(CodedException.class)
                .hasMessageContainingAll("24.0 GiB", "10.0 GiB", "ADG-710");
    }
}
