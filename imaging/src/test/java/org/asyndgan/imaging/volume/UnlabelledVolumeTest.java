package org.asyndgan.imaging.volume;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.IntStream;
import org.asyndgan.imaging.image.RawImage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnlabelledVolumeTest {

    @TempDir
    private Path folder;

    /** A mask predicted on a slice is written to the voxels that the slice came from. */
    @ParameterizedTest
    @CsvSource({"1, LITTLE_ENDIAN, 1", "2, BIG_ENDIAN, 1", "1, BIG_ENDIAN, 300"})
    void putsMasksOnTheVoxelsThatWereSeen(int version, String order, int step) throws IOException {
        double[] values = IntStream.range(0, 60).asDoubleStream().toArray();
        Path file = new NiftiWriter(5, 4, 3, values)
                .affine(0, -1, 0, 3, 0, 0, 1, 0, -1, 0, 0, 9)
                .version(
                        version,
                        ByteOrder.LITTLE_ENDIAN.toString().equals(order)
                                ? ByteOrder.LITTLE_ENDIAN
                                : ByteOrder.BIG_ENDIAN)
                .write(folder.resolve("p1.nii"));
        UnlabelledVolume volume = UnlabelledVolume.read(file);
        Path mask = folder.resolve("mask.nii.gz");

        volume.write(mask, z -> bright(volume.slice(z), step));

        Volume written = NiftiFile.read(mask);
        assertThat(written.geometry()
                        .differenceTo(
                                NiftiFile.read(file).geometry(),
                                written.geometry().along(written.geometry())))
                .isEqualTo(Optional.empty());
        // Voxels of 30 and more are the brighter half
        for (int i = 0; i < values.length; i++) {
            assertThat(written.voxels()[i]).as("voxel %d", i).isEqualTo(i >= 30 ? step : 0);
        }
    }

    /** Inference uses the same preprocessing as training. */
    @Test
    void showsWhatAnImportWouldWrite() throws IOException {
        double[] values = IntStream.range(0, 12).asDoubleStream().toArray();
        Path file = new NiftiWriter(3, 2, 2, values).write(folder.resolve("p1.nii"));

        UnlabelledVolume volume = UnlabelledVolume.read(file);

        RawImage first = volume.slice(0);
        assertThat(volume.slices()).isEqualTo(2);
        assertThat(new int[] {first.width(), first.height(), first.bits()}).containsExactly(3, 2, 16);
        // Columns to the left, rows to the back: against i and j of RAS
        assertThat(first.at(0)).isGreaterThan(first.at(1)).isGreaterThan(first.at(3));
        assertThat(volume.slice(1).at(0)).isEqualTo(65535);
    }

    private static int[] bright(RawImage slice, int value) {
        return IntStream.range(0, slice.size())
                .map(p -> slice.at(p) > 65535 / 2 ? value : 0)
                .toArray();
    }
}
