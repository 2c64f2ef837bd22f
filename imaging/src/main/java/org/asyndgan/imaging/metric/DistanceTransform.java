package org.asyndgan.imaging.metric;

import java.util.Arrays;

/**
 * The exact Euclidean distance from every pixel to the nearest marked one.
 *
 * <p>Squared distances D(y, x) = min over marked (v, u) of (y - v)² + (x - u)², found as two passes of
 * one-dimensional lower envelopes of parabolas (Felzenszwalb and Huttenlocher, Theory of Computing 8,
 * 2012), in time linear in the number of pixels.
 */
final class DistanceTransform {

    /** Represents "no marked pixel". It exceeds any squared distance, but is small enough for exact addition. */
    private static final double FAR = 1e15;

    private DistanceTransform() {}

    /**
     * Returns the squared distance of each pixel to the nearest marked pixel, row-major, in the spacing's unit.
     *
     * @param marked the marked pixels; at least one must be true
     */
    static double[] squared(boolean[] marked, int height, int width, double rowSpacing, double columnSpacing) {
        double[] distance = new double[marked.length];
        for (int p = 0; p < marked.length; p++) {
            distance[p] = marked[p] ? 0 : FAR;
        }
        Envelope columns = new Envelope(height, rowSpacing);
        for (int x = 0; x < width; x++) {
            columns.transform(distance, x, width);
        }
        Envelope rows = new Envelope(width, columnSpacing);
        for (int y = 0; y < height; y++) {
            rows.transform(distance, y * width, 1);
        }
        return distance;
    }

    /** The one-dimensional transform: d(q) = min over p of spacing² (q - p)² + f(p). */
    private static final class Envelope {

        private final int length;
        private final double weight;
        private final double[] line;
        private final int[] apex;
        private final double[] from;

        Envelope(int length, double spacing) {
            this.weight = spacing * spacing;
            this.length = length;
            line = new double[length];
            apex = new int[length];
            from = new double[length + 1];
        }

        void transform(double[] values, int start, int stride) {
            for (int q = 0; q < length; q++) {
                line[q] = values[start + q * stride] / weight;
            }
            build();
            int parabola = 0;
            for (int q = 0; q < length; q++) {
                while (from[parabola + 1] < q) {
                    parabola++;
                }
                int offset = q - apex[parabola];
                values[start + q * stride] = weight * (offset * (double) offset + line[apex[parabola]]);
            }
        }

        private void build() {
            Arrays.fill(from, Double.POSITIVE_INFINITY);
            from[0] = Double.NEGATIVE_INFINITY;
            apex[0] = 0;
            int last = 0;
            for (int q = 1; q < length; q++) {
                double meeting = meeting(q, apex[last]);
                while (meeting <= from[last]) {
                    last--;
                    meeting = meeting(q, apex[last]);
                }
                last++;
                apex[last] = q;
                from[last] = meeting;
                from[last + 1] = Double.POSITIVE_INFINITY;
            }
        }

        /** The intersection of the parabolas at q and at an earlier p. */
        private double meeting(int q, int p) {
            return ((line[q] + (double) q * q) - (line[p] + (double) p * p)) / (2.0 * (q - p));
        }
    }
}
