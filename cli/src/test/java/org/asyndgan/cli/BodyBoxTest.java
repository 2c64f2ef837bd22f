package org.asyndgan.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.asyndgan.discriminator.algorithm.outgoing.SharedMasks;
import org.asyndgan.generator.algorithm.mask.MaskLibrary;
import org.asyndgan.imaging.image.Box;
import org.asyndgan.imaging.layout.DatasetFolder;
import org.asyndgan.imaging.prepared.Preparation;
import org.asyndgan.imaging.prepared.SiteDataset;
import org.asyndgan.protocol.MaskUse;
import org.asyndgan.protocol.RunSettings;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The site and the centre each derive what a draft shows, and no message says it. The three volumes have 60 x 50 x 6 voxels.
 * Their bodies differ in place, and grow from the second slice on.
 */
class BodyBoxTest {

    private static final RunSettings RUN = RunSettings.DEFAULT
            .with(Map.of("image.size", 64, "draft.size", 16, "image.body", true, "image.symmetry", "DIHEDRAL"))
            .with(Map.of("image.channels", List.of("T1"), "image.labels", List.of(0, 1)))
            .with(Map.of("image.plane", "AXIAL", "image.spacing", 2.0, "image.sliceSpacing", 3.0));
    private static final Box FIELD_OF_VIEW = new Box(7, 2, 50, 60);

    private static SiteDataset images;

    @BeforeAll
    static void readVolumes(@TempDir Path site) throws IOException {
        for (int patient = 0; patient < 3; patient++) {
            int centre = 18 + 9 * patient;
            TestVolume.Values distance = (x, y, z) -> (int) Math.hypot(x - centre, y - 20);
            TestVolume.of(List.of(60, 50, 6), List.of(2, 2, 3), (x, y, z) -> z == 3 && distance.at(x, y, z) < 3 ? 1 : 0)
                    .write(site.resolve("labelsTr/p" + patient + ".nii"));
            TestVolume.of(
                            List.of(60, 50, 6),
                            List.of(2, 2, 3),
                            (x, y, z) -> z > 0 && distance.at(x, y, z) < 8 + z ? 500 + x * y % 97 : 0)
                    .write(site.resolve("imagesTr/p" + patient + "_0000.nii"));
        }
        Files.writeString(site.resolve("manifest.csv"), "file,split\np0,train\np1,train\np2,train\n");
        images = Preparation.of(DatasetFolder.open(site).sites().get(0), RUN.classTable(), RUN.dataset())
                .onHeap();
    }

    @Test
    void allSlicesOfAVolumeShowItsWidestBody() {
        assertThat(agreedBoxes(SharedMasks.of(RUN, images, new byte[16])))
                .hasSize(3)
                .allSatisfy(box -> assertThat(box.width()).isBetween(25, 40));
    }

    @Test
    void withoutTheSliceOrderTheDraftsShowTheFieldOfView() {
        assertThat(agreedBoxes(SharedMasks.of(RUN, images, new byte[16]).withoutSliceOrder()))
                .containsExactly(FIELD_OF_VIEW);
    }

    @Test
    void withoutTheBodyTheDraftsShowTheFieldOfView() {
        assertThat(agreedBoxes(SharedMasks.of(RUN, images.withoutBody(), new byte[16])))
                .containsExactly(FIELD_OF_VIEW);
    }

    private static Set<Box> agreedBoxes(SharedMasks site) {
        var centre = new MaskLibrary(RUN);
        centre.addAll(site.site(), site.all());
        Set<Box> boxes = new HashSet<>();
        for (String mask : site.ids()) {
            for (int flip = 0; flip < 8; flip++) {
                var use = new MaskUse(mask, flip);
                assertThat(centre.draftGrid(site.site(), use)).isEqualTo(site.draftGrid(use));
                boxes.add(site.draftGrid(use).box());
            }
        }
        return boxes;
    }
}
