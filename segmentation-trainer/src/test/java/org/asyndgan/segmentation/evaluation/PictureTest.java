package org.asyndgan.segmentation.evaluation;

import static org.assertj.core.api.Assertions.assertThat;

import org.asyndgan.base.FloatTensor;
import org.junit.jupiter.api.Test;

class PictureTest {

    private final FloatTensor image = FloatTensor.of(new float[] {-1, 0, 1}, 3, 1, 1);

    @Test
    void embedsEachChannelAsAPictureOfItsOwn() {
        assertThat(Picture.of(image, false, "real")).isEqualTo(grey(-1) + grey(0) + grey(1));
    }

    @Test
    void embedsAnRgbImageAsOnePicture() {
        assertThat(Picture.of(image, true, "real")).containsOnlyOnce("<img");
    }

    private static String grey(float value) {
        return Picture.of(FloatTensor.of(new float[] {value}, 1, 1, 1), false, "real");
    }
}
