package org.asyndgan.imaging.image;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DistanceTransformTest {

    @ParameterizedTest
    @CsvSource({"1, 1, 1", "1, 40, 2", "40, 1, 2", "17, 23, 1", "17, 23, 9", "24, 24, 200", "31, 19, 589"})
    void matchesBruteForce(int height, int width, int marks) {
        for (int seed = 0; seed < 20; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            boolean[] marked = new boolean[height * width];
            for (int i = 0; i < marks; i++) {
                marked[random.nextInt(marked.length)] = true;
            }

            double[] squares = new double[marked.length];
            Arrays.setAll(squares, p -> marked[p] ? 0 : 1e15);
            DistanceTransform.alongAxis(squares, width, height, 1);
            DistanceTransform.alongAxis(squares, 1, width, 1);

            assertThat(squares).as("seed %d", seed).isEqualTo(bruteForce(marked, width));
        }
    }

    @Test
    void transformsAVolumeWithUnequalSpacings() {
        double[] squares = {0, 99, 99, 99, 99, 99, 99, 99};

        DistanceTransform.alongAxis(squares, 4, 2, 4);
        DistanceTransform.alongAxis(squares, 2, 2, 2);
        DistanceTransform.alongAxis(squares, 1, 2, 1);

        // 16 z² + 4 y² + x²
        assertThat(squares).containsExactly(0, 1, 4, 5, 16, 17, 20, 21);
    }

    private static double[] bruteForce(boolean[] marked, int width) {
        double[] squared = new double[marked.length];
        for (int p = 0; p < marked.length; p++) {
            double best = Double.POSITIVE_INFINITY;
            for (int q = 0; q < marked.length; q++) {
                int dy = p / width - q / width;
                int dx = p % width - q % width;
                best = marked[q] ? Math.min(best, dy * dy + dx * dx) : best;
            }
            squared[p] = best;
        }
        return squared;
    }
}
