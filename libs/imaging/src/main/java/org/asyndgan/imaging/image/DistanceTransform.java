package org.asyndgan.imaging.image;

import java.util.Arrays;

/**
 * The exact Euclidean distance from every pixel to the nearest marked one.
 *
 * <p>Squared distances D(y, x) = min over marked (v, u) of (y - v)² + (x - u)², found as two passes of
 * one-dimensional lower envelopes of parabolas (Felzenszwalb and Huttenlocher, Theory of Computing 8,
 * 2012), in time linear in the number of pixels.
 */
public final class DistanceTransform {

    private DistanceTransform() {}

    /**
     * Transforms one axis of a row-major array in place: d(q) = min over p of spacing² (q - p)² + f(p).
     *
     * @param squares finite squared distances, with any number of axes
     * @param stride the difference between the indices of neighbours on this axis
     * @param length the size of this axis
     */
    public static void alongAxis(double[] squares, int stride, int length, double spacing) {
        if (length == 1) {
            return;
        }
        for (int block = 0; block < squares.length; block += stride * length) {
            for (int start = block; start < block + stride; start++) {
                transform(squares, start, stride, length, spacing);
            }
        }
    }

    private static void transform(double[] values, int start, int stride, int length, double spacing) {
        double weight = spacing * spacing;
        double[] line = new double[length];
        Arrays.setAll(line, q -> values[start + q * stride] / weight);

        // Parabola n of the lower envelope has its apex at apex[n] and is the lowest from from[n] on.
        int[] apex = new int[length];
        double[] from = new double[length];
        from[0] = Double.NEGATIVE_INFINITY;
        int last = 0;
        for (int q = 1; q < length; q++) {
            while (meeting(line, q, apex[last]) <= from[last]) {
                last--;
            }
            from[last + 1] = meeting(line, q, apex[last]);
            apex[++last] = q;
        }

        int parabola = 0;
        for (int q = 0; q < length; q++) {
            while (parabola < last && from[parabola + 1] < q) {
                parabola++;
            }
            int offset = q - apex[parabola];
            values[start + q * stride] = weight * (offset * (double) offset + line[apex[parabola]]);
        }
    }

    /** The intersection of the parabolas at q and at an earlier p. */
    private static double meeting(double[] line, int q, int p) {
        return ((line[q] + (double) q * q) - (line[p] + (double) p * p)) / (2.0 * (q - p));
    }
}
