package org.asyndgan.imaging.image;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.asyndgan.imaging.image.VoxelCentres.LengthUnit;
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

    @ParameterizedTest
    @CsvSource({"1, 1, 1, 1", "1, 9, 13, 0.1", "7, 1, 5, 0.3", "6, 8, 1, 0.3", "7, 9, 11, 0.01", "7, 9, 11, 0.6"})
    void findsTheNearestMarkedVoxelOnAnUnevenGridAsBruteForceDoes(int depth, int height, int width, double density) {
        for (int seed = 0; seed < 20; seed++) {
            var random = new SplittableRandom(seed);
            var grid = new VoxelCentres(
                    uneven(depth, random), uneven(height, random), uneven(width, random), LengthUnit.MILLIMETRES);
            int size = depth * height * width;
            int always = random.nextInt(size);
            int[] marked = IntStream.range(0, size)
                    .filter(p -> p == always || random.nextDouble() < density)
                    .toArray();
            int[] voxels = random.ints(seed * 5L, 0, size).toArray();

            double[] expected = Arrays.stream(voxels)
                    .mapToDouble(p -> Arrays.stream(marked)
                            .mapToDouble(q -> Math.hypot(
                                    grid.slices()[p / width / height] - grid.slices()[q / width / height],
                                    Math.hypot(
                                            grid.rows()[p / width % height] - grid.rows()[q / width % height],
                                            grid.columns()[p % width] - grid.columns()[q % width])))
                            .min()
                            .orElseThrow())
                    .toArray();

            assertThat(DistanceTransform.toNearest(voxels, marked, grid))
                    .as("seed %d", seed)
                    .containsExactly(expected, within(1e-9));
        }
    }

    private static double[] uneven(int count, SplittableRandom random) {
        return random.doubles(count, -30, 30).sorted().toArray();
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
