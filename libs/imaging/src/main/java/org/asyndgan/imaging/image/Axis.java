package org.asyndgan.imaging.image;

import java.util.Arrays;
import java.util.stream.IntStream;
import org.asyndgan.base.FloatTensor;

/** The resampling weights along one axis, with the first source pixel of each output pixel. */
final class Axis {

    final int[] first;
    final float[][] weights;

    private Axis(int length) {
        first = new int[length];
        weights = new float[length][];
    }

    /** Creates the weights for an image. */
    static Axis between(int from, int to, Resampling resampling) {
        return switch (resampling) {
            case LINEAR -> to <= from ? areas(from, to) : bilinear(from, to);
            case CUBIC -> cubic(from, to);
        };
    }

    /** Creates weights that use area averaging for downsampling and nearest neighbour for upsampling. */
    static Axis shares(int from, int to) {
        return to <= from ? areas(from, to) : nearest(from, to);
    }

    private static Axis areas(int from, int to) {
        Axis axis = new Axis(to);
        double scale = (double) from / to;
        for (int i = 0; i < to; i++) {
            double start = i * scale;
            double end = Math.min(from, (i + 1) * scale);
            int first = (int) start;
            int last = Math.min(from, (int) Math.ceil(end - 1e-9));
            axis.first[i] = first;
            axis.weights[i] = new float[last - first];
            for (int s = first; s < last; s++) {
                axis.weights[i][s - first] = (float) ((Math.min(end, s + 1) - Math.max(start, s)) / scale);
            }
        }
        return axis;
    }

    private static Axis bilinear(int from, int to) {
        Axis axis = new Axis(to);
        for (int i = 0; i < to; i++) {
            double centre = (i + 0.5) * from / to - 0.5;
            double inside = Math.clamp(centre, 0, from - 1);
            int first = (int) inside;
            float second = (float) (inside - first);
            axis.first[i] = first;
            axis.weights[i] = second == 0 ? new float[] {1} : new float[] {1 - second, second};
        }
        return axis;
    }

    /** At the borders, the remaining weights are scaled to a sum of 1. */
    private static Axis cubic(int from, int to) {
        Axis axis = new Axis(to);
        double scale = (double) from / to;
        double width = Math.max(1, scale);
        for (int i = 0; i < to; i++) {
            double centre = (i + 0.5) * scale;
            int first = Math.max(0, (int) (centre - 2 * width + 0.5));
            double[] weights = IntStream.range(first, Math.min(from, (int) (centre + 2 * width + 0.5)))
                    .mapToDouble(source -> keys(Math.abs(source + 0.5 - centre) / width))
                    .toArray();
            double sum = Arrays.stream(weights).sum();
            axis.first[i] = first;
            axis.weights[i] = FloatTensor.generate(tap -> weights[tap] / sum, weights.length)
                    .toArray();
        }
        return axis;
    }

    /** Keys' kernel with a = −0.5. */
    private static double keys(double distance) {
        if (distance < 1) {
            return (1.5 * distance - 2.5) * distance * distance + 1;
        }
        return distance < 2 ? ((2.5 - 0.5 * distance) * distance - 4) * distance + 2 : 0;
    }

    private static Axis nearest(int from, int to) {
        Axis axis = new Axis(to);
        for (int i = 0; i < to; i++) {
            axis.first[i] = (int) ((i + 0.5) * from / to);
            axis.weights[i] = new float[] {1};
        }
        return axis;
    }

    float mean(float[] row, int x) {
        float[] w = weights[x];
        float sum = 0;
        for (int i = 0; i < w.length; i++) {
            sum += w[i] * row[first[x] + i];
        }
        return sum;
    }

    void meanOfRows(float[] source, int y, int width, float[] target, int at) {
        float[] w = weights[y];
        for (int i = 0; i < w.length; i++) {
            int row = (first[y] + i) * width;
            for (int x = 0; x < width; x++) {
                target[at + x] += w[i] * source[row + x];
            }
        }
    }
}
