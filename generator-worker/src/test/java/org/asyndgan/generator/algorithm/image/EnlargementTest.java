package org.asyndgan.generator.algorithm.image;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import org.asyndgan.base.FloatTensor;
import org.asyndgan.imaging.image.Crop;
import org.junit.jupiter.api.Test;

class EnlargementTest {

    @Test
    void spreadsAPixelByTheCubicKernel() {
        FloatTensor draft = FloatTensor.generate(p -> p == 4 + 2 ? 1 : 0, 1, 4, 4);

        FloatTensor enlarged = Enlargement.of(draft, 8, new Crop(0, 0, 8));

        // The pixel is at row 1, column 2. The kernel is 0.87891 at a distance of 0.25, 0.26172 at 0.75, -0.10547 at
        // 1.25.
        assertThat(enlarged.at(2 * 8 + 4)).isCloseTo(0.87891f * 0.87891f, within(1e-4f));
        assertThat(enlarged.at(2 * 8 + 3)).isCloseTo(0.87891f * 0.26172f, within(1e-4f));
        assertThat(enlarged.at(5 * 8 + 4)).isCloseTo(-0.10547f * 0.87891f, within(1e-4f));
    }

    @Test
    void givesThePixelsOfTheWholeImageInAPart() {
        FloatTensor draft = FloatTensor.generate(p -> Math.sin(p), 2, 4, 4);
        Crop part = new Crop(3, 5, 4);

        assertThat(Enlargement.of(draft, 10, part)).isEqualTo(part.of(Enlargement.of(draft, 10, new Crop(0, 0, 10))));
    }
}
