package org.asyndgan.nn.layer;

/**
 * Sums and dot products over array ranges.
 *
 * <p>Several independent accumulators allow instruction-level parallelism. Blocks of 512 are added in double precision,
 * so that the error does not grow with the length.
 */
final class Sums {

    private static final int BLOCK = 512;

    private Sums() {}

    /** Returns Σ xᵢ over {@code length} elements. */
    static double sum(float[] x, int from, int length) {
        double total = 0;
        for (int start = from; start < from + length; start += BLOCK) {
            total += blockSum(x, start, Math.min(start + BLOCK, from + length));
        }
        return total;
    }

    private static double blockSum(float[] x, int from, int to) {
        float a = 0;
        float b = 0;
        float c = 0;
        float d = 0;
        float e = 0;
        float f = 0;
        float g = 0;
        float h = 0;
        int i = from;
        for (; i <= to - 8; i += 8) {
            a += x[i];
            b += x[i + 1];
            c += x[i + 2];
            d += x[i + 3];
            e += x[i + 4];
            f += x[i + 5];
            g += x[i + 6];
            h += x[i + 7];
        }
        for (; i < to; i++) {
            a += x[i];
        }
        return (double) (a + b) + (c + d) + ((double) (e + f) + (g + h));
    }

    /** Returns Σ (xᵢ − centre) · yᵢ over {@code length} elements, starting at the same index in both arrays. */
    static double centredDot(float[] x, float centre, float[] y, int from, int length) {
        double total = 0;
        for (int start = from; start < from + length; start += BLOCK) {
            total += blockCentredDot(x, centre, y, start, Math.min(start + BLOCK, from + length));
        }
        return total;
    }

    private static double blockCentredDot(float[] x, float centre, float[] y, int from, int to) {
        float a = 0;
        float b = 0;
        float c = 0;
        float d = 0;
        int i = from;
        for (; i <= to - 4; i += 4) {
            a += (x[i] - centre) * y[i];
            b += (x[i + 1] - centre) * y[i + 1];
            c += (x[i + 2] - centre) * y[i + 2];
            d += (x[i + 3] - centre) * y[i + 3];
        }
        for (; i < to; i++) {
            a += (x[i] - centre) * y[i];
        }
        return (double) (a + b) + (c + d);
    }
}
