package org.asyndgan.imaging.image;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BlankPictureTest {

    @ParameterizedTest
    @CsvSource({
        "10, 2, 0, true",
        "0, 5, 0, true",
        "3, 0.6, 0, true",
        "30000, 400, 0, true",
        "9, 0, 0, true",
        "10, 2, 6, false",
        "200, 4, -12, false",
        "0, 0, 1, false"
    })
    void oneFaintCellInOneChannelIsEnough(double background, double noise, double contrast, boolean isBlank) {
        Random random = new Random(1);
        RawImage image = new RawImage(3, 128, 128, 16, p -> {
            int row = p / 128;
            boolean isCell = Math.hypot(p % 128 - 60, row - 300) <= 4;
            return (int) Math.max(0, Math.round(background + noise * random.nextGaussian() + (isCell ? contrast : 0)));
        });

        assertThat(BlankPicture.isBlank(image)).isEqualTo(isBlank);
    }
}
