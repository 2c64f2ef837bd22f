package org.asyndgan.discriminator.algorithm.denoiser;

import java.util.random.RandomGenerator;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.imaging.dataset.TrainingSample;
import org.asyndgan.imaging.image.LabelMap;

/**
 * A random rotation, scaling, shift and smooth deformation of a square sample.
 *
 * <p>Images are interpolated bicubically. A label pixel takes the class with the largest bilinear weight. Both are
 * reflected at the border, as by PyTorch's {@code grid_sample}.
 */
final class BicubicWarp {

    private static final double MAX_RADIANS = 0.15;
    private static final double MAX_LOG_SCALE = 0.12;

    /** In units of half the side, like {@link #DEFORMATION}. */
    private static final double MAX_SHIFT = 0.1;

    /** The standard deviation of the displacement at each of {@link #KNOTS}² evenly spaced points. */
    private static final double DEFORMATION = 0.03;

    private static final int KNOTS = 6;

    /** The parameter of Keys' cubic convolution kernel. */
    private static final float CUBIC = -0.75f;

    private final int side;
    private final float[] columns;
    private final float[] rows;

    /** Creates a warp from the source column and row of each pixel. They must be less than one side outside the image. */
    BicubicWarp(int side, float[] columns, float[] rows) {
        this.side = side;
        this.columns = columns;
        this.rows = rows;
    }

    static BicubicWarp sample(int side, RandomGenerator random) {
        double angle = random.nextDouble(-MAX_RADIANS, MAX_RADIANS);
        double scale = StrictMath.exp(random.nextDouble(-MAX_LOG_SCALE, MAX_LOG_SCALE));
        double cos = scale * StrictMath.cos(angle);
        double sin = scale * StrictMath.sin(angle);
        return new BicubicWarp(side, coordinates(side, cos, -sin, random), coordinates(side, sin, cos, random));
    }

    /** Returns one coordinate of each pixel's source, from one row of the linear map. */
    private static float[] coordinates(int side, double perColumn, double perRow, RandomGenerator random) {
        double centre = (side - 1) / 2.0;
        double shift = random.nextDouble(-MAX_SHIFT, MAX_SHIFT);
        double[] knots = new double[KNOTS * KNOTS];
        for (int i = 0; i < knots.length; i++) {
            knots[i] = (shift + DEFORMATION * random.nextGaussian()) * side / 2;
        }
        double spacing = (KNOTS - 1.0) / (side - 1);
        double[] line = new double[KNOTS];
        float[] coordinates = new float[side * side];
        for (int y = 0; y < side; y++) {
            for (int k = 0; k < KNOTS; k++) {
                line[k] = interpolate(knots, k, KNOTS, y * spacing);
            }
            for (int x = 0; x < side; x++) {
                double linear = centre + perColumn * (x - centre) + perRow * (y - centre);
                coordinates[y * side + x] = (float) (linear + interpolate(line, 0, 1, x * spacing));
            }
        }
        return coordinates;
    }

    private static double interpolate(double[] knots, int first, int stride, double position) {
        int before = Math.min((int) position, KNOTS - 2);
        double start = knots[first + before * stride];
        return start + (position - before) * (knots[first + (before + 1) * stride] - start);
    }

    TrainingSample of(TrainingSample sample) {
        return sample.transformed(this::of, this::of);
    }

    /** Warps [C, N, N], and clips the result to [−1, 1]. */
    FloatTensor of(FloatTensor image) {
        int plane = side * side;
        float[] source = image.toArray();
        float[] warped = new float[source.length];
        float[] across = new float[4];
        float[] down = new float[4];
        for (int p = 0; p < plane; p++) {
            int left = cubicWeights(columns[p], across);
            int top = cubicWeights(rows[p], down);
            int x0 = reflect(left);
            int x1 = reflect(left + 1);
            int x2 = reflect(left + 2);
            int x3 = reflect(left + 3);
            for (int first = 0; first < source.length; first += plane) {
                float sum = 0;
                for (int i = 0; i < 4; i++) {
                    int row = first + reflect(top + i) * side;
                    sum += down[i]
                            * (across[0] * source[row + x0]
                                    + across[1] * source[row + x1]
                                    + across[2] * source[row + x2]
                                    + across[3] * source[row + x3]);
                }
                warped[first + p] = Math.max(-1, Math.min(1, sum));
            }
        }
        return FloatTensor.adopt(warped, image.shape());
    }

    /** Computes the weights of the four pixels around a coordinate, and returns the index of the first. */
    private static int cubicWeights(float coordinate, float[] weights) {
        int before = (int) Math.floor(coordinate);
        float t = coordinate - before;
        float u = 1 - t;
        weights[0] = CUBIC * t * u * u;
        weights[1] = ((CUBIC + 2) * t - (CUBIC + 3)) * t * t + 1;
        weights[2] = ((CUBIC + 2) * u - (CUBIC + 3)) * u * u + 1;
        weights[3] = CUBIC * u * t * t;
        return before - 1;
    }

    LabelMap of(LabelMap labels) {
        return LabelMap.generate(side, side, labels.classes(), p -> classAt(labels, columns[p], rows[p]));
    }

    private int classAt(LabelMap labels, float column, float row) {
        int left = (int) Math.floor(column);
        int top = (int) Math.floor(row);
        int upper = reflect(top) * side;
        int lower = reflect(top + 1) * side;
        int a = labels.at(upper + reflect(left));
        int b = labels.at(upper + reflect(left + 1));
        int c = labels.at(lower + reflect(left));
        int d = labels.at(lower + reflect(left + 1));
        if (a == b && a == c && a == d) {
            return a;
        }
        float x = column - left;
        float y = row - top;
        float[] weights = new float[labels.classes()];
        weights[a] += (1 - x) * (1 - y);
        weights[b] += x * (1 - y);
        weights[c] += (1 - x) * y;
        weights[d] += x * y;
        int winner = 0;
        for (int k = 1; k < weights.length; k++) {
            winner = weights[k] > weights[winner] ? k : winner;
        }
        return winner;
    }

    private int reflect(int index) {
        return index < 0 ? -index - 1 : index < side ? index : 2 * side - 1 - index;
    }
}
