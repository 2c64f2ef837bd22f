package org.asyndgan.imaging.image;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.Random;
import org.junit.jupiter.api.Test;

class PackedLabelsTest {

    @Test
    void restoresNoiseWithoutGrowing() {
        Random random = new Random(1);
        LabelMap noise = LabelMap.generate(40, 30, 128, p -> 127 * random.nextInt(2));

        assertThat(PackedLabels.of(noise).unpack()).isEqualTo(noise);
        assertThat(PackedLabels.of(noise).toArray()).hasSizeLessThanOrEqualTo(1200);
    }

    @Test
    void shrinksABodyOutlineFiftyTimes() {
        LabelMap disc = LabelMap.generate(512, 512, 3, p -> Math.hypot((p >> 9) - 256, p % 512 - 256) < 200 ? 2 : 0);

        PackedLabels packed = PackedLabels.of(disc);

        assertThat(packed.unpack()).isEqualTo(disc);
        assertThat(packed.toArray().length).isLessThan(512 * 512 / 50);
        assertThat(packed.contains(2)).isTrue();
        assertThat(packed.contains(1)).isFalse();
    }

    @Test
    void rejectsBytesThatAreNotAMaskOfItsShape() {
        for (byte[] runs : new byte[][] {{0, -1}, {0, -2}, {-2}, {0, 0, 0, 2}}) {
            assertThatIllegalArgumentException().isThrownBy(new PackedLabels(2, 2, 2, runs)::unpack);
        }
    }
}
