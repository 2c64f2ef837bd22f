package org.asyndgan.imaging.volume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the readers with SimpleITK, on the files that {@code src/test/golden/volumes.py} generates. */
class GoldenVolumesTest {

    private static final Path FOLDER = Path.of("src/test/golden/volumes");

    @ParameterizedTest
    @ValueSource(
            strings = {
                "oblique.nii.gz",
                "flipped.nii.gz",
                "rescaled.nii",
                "qform.nii",
                "oblique.nrrd",
                "flipped.nrrd",
                "detached-nrrd.nhdr",
                "oblique.mha",
                "flipped.mha",
                "detached-meta.mhd",
                "dicom-oblique",
                "dicom-flipped",
                "pair.hdr",
                "pair2.hdr.gz",
                "packed.nii.bz2",
                "frames.mgz",
                "scaled.mnc",
                "bricks+orig.HEAD"
            })
    void everyVoxelHasTheIndexPositionAndValueThatAnotherLibraryReads(String name) throws IOException {
        Volume volume =
                VolumeFiles.read(FOLDER.resolve(name), VolumeFormat.Use.IMAGE).getLast();

        List<String> lines = Files.readAllLines(FOLDER.resolve(name + ".csv"));
        Geometry grid = volume.geometry();
        assertThat(volume.voxels()).hasSameSizeAs(lines);
        assertThat(volume.remarks()).isEmpty();
        for (int p = 0; p < lines.size(); p++) {
            int[] index = {p % grid.size(0), p / grid.size(0) % grid.size(1), p / grid.size(0) / grid.size(1)};
            double[] position = grid.at(index);
            double[] actual = {index[0], index[1], index[2], position[0], position[1], position[2], volume.voxels()[p]};
            double[] expected = Arrays.stream(lines.get(p).split(",", -1))
                    .mapToDouble(Double::parseDouble)
                    .toArray();
            assertThat(actual).containsExactly(expected, within(1e-3));
        }
    }
}
