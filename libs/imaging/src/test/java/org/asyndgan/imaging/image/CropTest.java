package org.asyndgan.imaging.image;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.asyndgan.base.FloatTensor;
import org.junit.jupiter.api.Test;

class CropTest {

    @Test
    void cutsImageAndLabelsAtTheSamePlace() {
        // 0 1 2
        // 3 4 5
        FloatTensor image = FloatTensor.of(new float[] {0, 1, 2, 3, 4, 5}, 1, 2, 3);
        LabelMap labels = LabelMap.of(2, 3, 6, new byte[] {0, 1, 2, 3, 4, 5});
        Crop crop = new Crop(0, 1, 2);

        assertThat(crop.of(image)).isEqualTo(FloatTensor.of(new float[] {1, 2, 4, 5}, 1, 2, 2));
        assertThat(crop.of(labels)).isEqualTo(LabelMap.of(2, 2, 6, new byte[] {1, 2, 4, 5}));
    }

    @Test
    void samplesEveryValidPosition() {
        Set<Crop> seen = new HashSet<>();
        for (int seed = 0; seed < 200; seed++) {
            seen.add(Crop.random(5, 4, 3, new SplittableRandom(seed)));
        }

        // Rows 0 to 2 times columns 0 and 1.
        assertThat(seen).hasSize(6).allMatch(crop -> crop.top() <= 2 && crop.left() <= 1);
    }

    @Test
    void samplesASinglePixelsClassAsOftenAsTheBackgroundAndAtEveryOffset() {
        // Class 1 is absent, and class 2 is the pixel at row 50, column 30.
        LabelMap labels = LabelMap.generate(100, 80, 3, p -> p == 50 * 80 + 30 ? 2 : 0);
        SplittableRandom random = new SplittableRandom(1);

        List<Crop> hits = Stream.generate(() -> Crop.classFirst(labels, 4, random))
                .limit(1000)
                .filter(crop -> crop.of(labels).histogram()[2] > 0)
                .toList();

        // Half of 1,000, with a standard deviation of 16.
        assertThat(hits).hasSizeBetween(450, 550);
        assertThat(Set.copyOf(hits)).hasSize(4 * 4);
    }

    @Test
    void keepsAClassFirstCropInsideTheImage() {
        LabelMap corners = LabelMap.generate(5, 4, 2, p -> p == 0 || p == 19 ? 1 : 0);
        SplittableRandom random = new SplittableRandom(1);

        assertThat(Stream.generate(() -> Crop.classFirst(corners, 4, random))
                        .limit(50)
                        .distinct())
                .containsExactlyInAnyOrder(new Crop(0, 0, 4), new Crop(1, 0, 4));
    }

    @Test
    void coversAnImageWithTheFewestWindows() {
        // 10 rows take 3 windows of 4, starting at 0, 3, 6; 4 columns take one.
        assertThat(Crop.grid(10, 4, 4)).containsExactly(new Crop(0, 0, 4), new Crop(3, 0, 4), new Crop(6, 0, 4));
    }

    @Test
    void refusesAnImageThatIsTooSmall() {
        assertThatThrownBy(() -> Crop.grid(3, 9, 4))
                .hasMessage("An image of 3 x 9 pixels is too small for a crop of" + " side 4");
    }
}
