package org.asyndgan.imaging.metric;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class VarietyTest {

    @Test
    void isOneForImagesAsDifferentAsRealOnes() {
        assertThat(Variety.of(apart(0, 1), apart(100, 1))).isCloseTo(1, within(1e-9));
    }

    @Test
    void isTheRatioOfTheDistances() {
        // Neighbours are 1 apart among the real images and 0.25 among the synthetic ones.
        assertThat(Variety.of(apart(0, 1), apart(0, 0.25))).isCloseTo(0.25, within(1e-9));
    }

    @Test
    void isZeroIfEveryImageHasADuplicate() {
        assertThat(Variety.of(apart(0, 1), apart(5, 0))).isZero();
    }

    @Test
    void acceptsDuplicatesIfRealImagesHaveThemToo() {
        assertThat(Variety.of(apart(5, 0), apart(5, 0))).isEqualTo(1);
    }

    @Test
    void ignoresFeaturesThatAreConstantInRealImages() {
        List<double[]> real = List.of(new double[] {0, 7}, new double[] {1, 7}, new double[] {2, 7});
        List<double[]> synthetic = List.of(new double[] {0, 0}, new double[] {1, 50}, new double[] {2, 100});

        assertThat(Variety.of(real, synthetic)).isCloseTo(1, within(1e-9));
    }

    private static List<double[]> apart(double from, double by) {
        return IntStream.range(0, 9).mapToObj(i -> new double[] {from + i * by}).toList();
    }
}
