package org.asyndgan.imaging.volume;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RankingTest {

    /** A last value that is a small integer or missing leaves the values to the histogram. */
    @ParameterizedTest
    @ValueSource(
            floats = {
                7,
                Float.NaN,
                -65_536,
                65_535,
                65_536,
                -65_537,
                0.5f,
                Float.POSITIVE_INFINITY,
                Float.NEGATIVE_INFINITY
            })
    void agreesWithSorting(float last) {
        var random = new SplittableRandom(1);
        float[] values = new float[140_000];
        for (int i = 0; i < values.length; i++) {
            values[i] = i % 9 == 0 ? Float.NaN : Math.max(-1000, random.nextInt(-2000, 3000));
        }
        values[values.length - 1] = last;
        double[] sorted = IntStream.range(0, values.length)
                .mapToDouble(i -> values[i])
                .filter(Double::isFinite)
                .sorted()
                .toArray();

        Ranking ranking = Ranking.of(Arrays.copyOf(values, 1000), Arrays.copyOfRange(values, 1000, values.length));

        assertThat(ranking.count()).isEqualTo(sorted.length);
        for (int rank : new int[] {0, 1, 30_000, 100_000, sorted.length - 1}) {
            assertThat((double) ranking.at(rank)).isEqualTo(sorted[rank]);
        }
        for (float limit : new float[] {-1e6f, -1000, -900.5f, 0, 1e6f}) {
            assertThat((long) ranking.countUpTo(limit))
                    .isEqualTo(Arrays.stream(sorted)
                            .filter(value -> value <= limit)
                            .count());
        }
    }
}
