package org.asyndgan.imaging.dataset;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class DatasetSettingsTest {

    @Test
    void refusesATinyImage() {
        assertThatThrownBy(() -> DatasetSettings.resized(4))
                .hasMessage("An image size of 4 pixels is too small for the networks; set --image-size to 8 or more");
    }

    @Test
    void refusesAWindowLargerThanTheScaledImage() {
        assertThatThrownBy(() -> new DatasetSettings(64, Fit.CROP, 32, 1, IntensityScaling.NONE, Augmentation.NONE))
                .hasMessage("Images scaled to a load size of 32 pixels are smaller than the image size, 64; set"
                        + " --image-load-size to 64 or more, or to 0 for the native resolution");
    }

    @Test
    void refusesALoadSizeThatWouldBeIgnored() {
        assertThatThrownBy(() -> new DatasetSettings(64, Fit.RESIZE, 96, 1, IntensityScaling.NONE, Augmentation.NONE))
                .hasMessage(
                        "A load size of 96 has no effect with --image-fit resize, which scales to the image size; use"
                                + " --image-fit crop");
    }

    @Test
    void refusesTwoChannels() {
        assertThatThrownBy(() -> DatasetSettings.resized(64).withChannels(2))
                .hasMessageContainingAll("not 2", "--image-channels to 1 or 3");
    }
}
