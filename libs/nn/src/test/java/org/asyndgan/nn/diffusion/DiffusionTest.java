package org.asyndgan.nn.diffusion;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.asyndgan.base.FloatTensor;
import org.junit.jupiter.api.Test;

class DiffusionTest {

    @Test
    void noiseIsWhitePlusSmoothPlusConstant() {
        FloatTensor noise = Diffusion.noise(new SplittableRandom(1), 40_000, 1, 8, 16);

        // A corner lies on the grid, so its variance is 1 + 0.3² + 0.21² = 1.134.
        assertThat(covariance(noise, 0, 0)).isCloseTo(1.134, within(0.02));
        // The next pixel has 13/15 of the corner's smooth value, and the one below it 6/7.
        assertThat(covariance(noise, 0, 1)).isCloseTo(0.09 * 13 / 15 + 0.044, within(0.015));
        assertThat(covariance(noise, 0, 16)).isCloseTo(0.09 * 6 / 7 + 0.044, within(0.015));
        // Opposite corners share only the constant.
        assertThat(covariance(noise, 0, 127)).isCloseTo(0.044, within(0.015));
    }

    private static double covariance(FloatTensor noise, int pixel, int other) {
        int plane = noise.dim(2) * noise.dim(3);
        return IntStream.range(0, noise.dim(0))
                .mapToDouble(row -> noise.at(row * plane + pixel) * noise.at(row * plane + other))
                .average()
                .orElseThrow();
    }

    @Test
    void trainingLevelsAreTheQuantilesOfALogNormalDistribution() {
        float[] sigmas = Diffusion.trainingLevels(new SplittableRandom(1), 10_000);

        // Φ(−2) = 0.0228, Φ(0) = 0.5 and Φ(1) = 0.8413.
        assertThat(Math.log(sigmas[227])).isCloseTo(-0.8 - 2 * 1.3, within(0.005));
        assertThat(Math.log(sigmas[5000])).isCloseTo(-0.8, within(0.005));
        assertThat(Math.log(sigmas[8413])).isCloseTo(-0.8 + 1.3, within(0.005));
    }

    @Test
    void eachSampleAdvancesFromItsOwnRound() {
        var schedule = new NoiseSchedule(List.of(4f, 2f, 1f));

        List<Float> next = IntStream.range(0, 3)
                .mapToObj(level -> new NoiseSchedule.State(level, column(3), column(0)))
                .map(state ->
                        schedule.advance(state, column(1), column(1)).images().at(0))
                .toList();

        // Halving σ keeps ¼ of the distance to the estimate, which is 1 at level 0 and 1 + (1 − 0) / 2 at level 1.
        assertThat((double) next.get(0)).isCloseTo(1 + 2.0 / 4 + 2 * Math.sqrt(0.75), within(1e-6));
        assertThat((double) next.get(1)).isCloseTo(1.5 + 1.5 / 4 + Math.sqrt(0.75), within(1e-6));
        assertThat(next.get(2)).isEqualTo(1);
    }

    @Test
    void refusesAScheduleThatWouldGiveNoFiniteImages() {
        assertThatIllegalArgumentException().isThrownBy(() -> new NoiseSchedule(List.of(1f, 2f)));
        assertThatIllegalArgumentException().isThrownBy(() -> new NoiseSchedule(List.of(1f, 0f)));
    }

    private static FloatTensor column(float... values) {
        return FloatTensor.of(values, values.length, 1, 1, 1);
    }
}
