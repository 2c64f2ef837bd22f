package org.asyndgan.discriminator.algorithm.gradient;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.discriminator.algorithm.outgoing.SharedMasks;
import org.asyndgan.imaging.image.Grey;
import org.asyndgan.imaging.layout.SiteFolder;
import org.asyndgan.imaging.prepared.Preparation;
import org.asyndgan.protocol.RunSettings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GreyProjectionTest {

    @ParameterizedTest
    @CsvSource({"fluorescence-b, R G B, true", "fluorescence-b, grey, false", "tissue, R G B, false"})
    void isNeededOnlyForGreyImagesInAnRgbRunWithoutADraft(String site, String channels, boolean isNeeded) {
        RunSettings run =
                RunSettings.DEFAULT.with(Map.of("image.size", 16, "image.channels", List.of(channels.split(" "))));
        SiteFolder folder = SiteFolder.open(Path.of("../samples/nuclei", site));
        var masks = SharedMasks.of(
                run, Preparation.of(folder, run.classTable(), run.dataset()).onHeap(), new byte[16]);

        assertThat(GreyProjection.isNeeded(run.with("generator.kind", "DIRECT"), masks))
                .isEqualTo(isNeeded);
        assertThat(GreyProjection.isNeeded(run, masks)).isFalse();
    }

    @Test
    void sharesTheGradientAmongTheChannelsAndPullsATintToGrey() {
        FloatTensor images = FloatTensor.of(new float[] {0.5f, 0.5f, 0.5f, 1, 0.25f, -0.5f}, 2, 3, 1, 1);
        FloatTensor gradient = FloatTensor.of(new float[] {3, 0, 0, 1, 2, 3}, 2, 3, 1, 1);

        assertThat(Grey.of(images).toArray()).containsExactly(0.5f, 0.5f, 0.5f, 0.25f, 0.25f, 0.25f);
        // The second image has a tint of ±0.75, which adds 2 · 100 · ±0.75 / 6 = ±25.
        assertThat(GreyProjection.backward(images, gradient).toArray()).containsExactly(1, 1, 1, 27, 2, -23);
    }
}
