package org.asyndgan.imaging.volume;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.asyndgan.imaging.space.Vector;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Stacks that must be cut as acquired, whatever the run's plane and however they are stored. */
class AcquiredSlicesTest {

    private static final int[] SIZE = {5, 4, 3};

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource({
        // Short-axis stacks, nearest to the sagittal, coronal and axial plane
        "40, 25, 8, SAGITTAL, true",
        "50, 25, 8, SAGITTAL, true",
        "45, 40, 8, SAGITTAL, true",
        "62, 35, 8, SAGITTAL, true",
        "40, 25, 8, CORONAL, false",
        "45, 40, 8, CORONAL, false",
        "42, 0, 1.1, CORONAL, false",
        // Coronal stacks with a slight tilt to either side, and a sagittal one, in runs of another plane
        "90, 5, 4, AXIAL, false",
        "90, -5, 4, AXIAL, false",
        "95, 0, 4, SAGITTAL, true",
        "0, 0, 1.3, AXIAL, false"
    })
    void allStorageOrdersGiveTheSameSlices(
            double azimuth, double elevation, double thickness, Plane run, boolean runsTowardsViewer)
            throws IOException {
        // The viewer stands at the patient's left (azimuth 0) or front (90), below the heart, with the head at the top.
        double a = Math.toRadians(azimuth);
        double e = Math.toRadians(elevation);
        double[] view = {-Math.cos(a) * Math.cos(e), Math.sin(a) * Math.cos(e), Math.sin(e)};
        double[] right = {Math.sin(a), Math.cos(a), 0};
        double[][] axes = {
            right,
            Vector.normal(view, right),
            Vector.plus(new double[3], runsTowardsViewer ? -thickness : thickness, view)
        };

        for (int storage = 0; storage < 48; storage++) {
            Path file = write(axes, storage);
            Slices slices = Slices.read(List.of(file), Optional.of(run));

            assertThat(List.of(slices.width(), slices.height(), slices.count())).containsExactly(5, 4, 3);
            int[] values = IntStream.range(0, 60)
                    .map(p -> (int) slices.channels().get(0)[p / 20][p % 20])
                    .toArray();
            assertThat(values).as("storage order %d", storage).isSorted();
            slices.writeLabels(folder.resolve("mask.nii.gz"), p -> values[p], "");
            assertThat(voxels(folder.resolve("mask.nii.gz"))).isEqualTo(voxels(file));
        }
    }

    @Test
    void aThinSlabOfCubicVoxelsIsNotCutIntoStrips() throws IOException {
        Path file = new NiftiWriter(8, 8, 2, new double[128])
                .affine(0, 0, 1, 0, 1, 0, 0, 0, 0, 1, 0, 0)
                .write(folder.resolve("slab.nii"));

        Slices slices = Slices.read(List.of(file), Optional.of(Plane.AXIAL));

        assertThat(slices.count()).isEqualTo(2);
        assertThat(slices.plane()).isEqualTo(Plane.SAGITTAL);
    }

    /** Numbers the voxels along these LPS axes, and stores them in one of 6 permutations with one of 8 flips. */
    private Path write(double[][] axes, int storage) throws IOException {
        int[] size = new int[3];
        int[] step = new int[3];
        int first = 0;
        double[] affine = new double[12];
        for (int n = 0; n < 3; n++) {
            int axis = (storage / 8 + (storage < 24 ? n : 2 * n)) % 3;
            int sign = ((storage >> n) & 1) == 0 ? 1 : -1;
            size[n] = SIZE[axis];
            step[n] = sign * List.of(1, 5, 20).get(axis);
            first -= Math.min(0, step[n]) * (size[n] - 1);
            for (int row = 0; row < 3; row++) {
                affine[4 * row + n] = (row < 2 ? -sign : sign) * axes[axis][row];
            }
        }
        double[] values = new double[60];
        for (int p = 0; p < values.length; p++) {
            int value =
                    first + p % size[0] * step[0] + p / size[0] % size[1] * step[1] + p / size[0] / size[1] * step[2];
            values[p] = value;
        }
        return new NiftiWriter(size[0], size[1], size[2], values).affine(affine).write(folder.resolve("stack.nii"));
    }

    private static float[] voxels(Path file) {
        return VolumeFiles.read(file, VolumeFormat.Use.IMAGE).get(0).voxels();
    }
}
