package org.asyndgan.imaging.volume;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.asyndgan.imaging.image.VoxelCentres;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SliceCentresTest {

    @Test
    void unevenlySpacedSlicesKeepTheirDistances(@TempDir Path series) throws IOException {
        // Slice n lies at 2 n mm, and its pixels have the value n.
        for (int n : new int[] {1, 2, 5}) {
            new DicomWriter(n, 3, n, n, n, n, n, n).write(series.resolve(n + ".dcm"));
        }

        Slices slices = Slices.read(List.of(series), Optional.empty());

        VoxelCentres centres = slices.centres();
        assertThat(slices.channels().getFirst()[0]).containsOnly(1);
        assertThat(centres.slices()).containsExactly(0, 2, 8);
        assertThat(centres.rows()).containsExactly(0, 0.5);
        assertThat(centres.columns()).containsExactly(0, 0.25, 0.5);
    }
}
