package org.asyndgan.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.asyndgan.discriminator.algorithm.outgoing.SharedMasks;
import org.asyndgan.imaging.image.Box;
import org.asyndgan.imaging.layout.SiteFolder;
import org.asyndgan.imaging.prepared.Preparation;
import org.asyndgan.imaging.prepared.SiteDataset;
import org.asyndgan.protocol.RunSettings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The scan has voxels of 4 mm. It shows a cylinder of 40 voxels in diameter, with a nose of 7 voxels in a third of its slices. */
class SharedOutlineTest {

    private static final RunSettings RUN = RunSettings.DEFAULT
            .with(Map.of("image.body", true, "image.channels", List.of("T1"), "image.labels", List.of(0, 1)))
            .with(Map.of("image.plane", "AXIAL", "image.spacing", 4.0, "image.sliceSpacing", 4.0));

    @TempDir
    Path site;

    @Test
    void onlyARunThatAsksForExactOutlinesGetsTheNose() throws IOException {
        List<Integer> size = List.of(64, 64, 24);
        List<Integer> spacing = List.of(4, 4, 4);
        TestVolume.of(size, spacing, (x, y, z) -> {
                    boolean isNose = Math.abs(x - 31.5) < 3 && y >= 5 && y < 32 && z / 8 == 1;
                    return isNose || Math.hypot(x - 31.5, y - 31.5) < 20 ? 500 + x * y % 97 : 0;
                })
                .write(site.resolve("images/p.nii"));
        TestVolume.of(size, spacing, (x, y, _) -> Math.hypot(x - 32, y - 32) < 3 ? 1 : 0)
                .write(site.resolve("labels/p.nii"));
        Files.writeString(site.resolve("manifest.csv"), "file,split\np,train\n");

        assertThat(greatestDepth(RUN.with("image.outline", "EXACT"))).isGreaterThanOrEqualTo(46);
        assertThat(greatestDepth(RUN)).isBetween(39, 43);
    }

    /** The extent of the shared body from front to back, in the slice where that is greatest. */
    private int greatestDepth(RunSettings run) {
        SiteDataset images = Preparation.of(SiteFolder.open(site), run.classTable(), run.dataset())
                .onHeap();
        return SharedMasks.of(run, images, new byte[16]).all().stream()
                .flatMap(mask -> Box.around(64, 64, p -> mask.labels().at(p) > 0).stream())
                .mapToInt(Box::height)
                .max()
                .orElseThrow();
    }
}
