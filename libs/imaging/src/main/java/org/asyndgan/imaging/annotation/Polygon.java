package org.asyndgan.imaging.annotation;

import java.util.Arrays;
import java.util.stream.LongStream;

/** Fills closed polygons by the even-odd rule. */
final class Polygon {

    /** Coordinates are rounded to this fraction of a pixel, so that errors of floating-point arithmetic do not decide a tie. */
    private static final double RESOLUTION = 1 << 24;

    private Polygon() {}

    /**
     * Reports the pixels whose centres lie inside a polygon, as far as they are inside the image. A centre on an edge counts
     * if the polygon lies to its right or below it, so polygons that touch share no pixel.
     *
     * @param xs the columns of the vertices; pixel centres have whole coordinates
     * @param ys their rows
     */
    static void fill(double[] xs, double[] ys, int width, int height, Runs runs) {
        // Each crossing of a row has the row in its upper half, and the next column in its lower half.
        LongStream.Builder builder = LongStream.builder();
        for (int n = 0; n < xs.length; n++) {
            int next = (n + 1) % xs.length;
            int top = ys[n] < ys[next] ? n : next;
            int bottom = n + next - top;
            double x = rounded(xs[top]);
            double y = rounded(ys[top]);
            double slope = (rounded(xs[bottom]) - x) / (rounded(ys[bottom]) - y);
            int end = ceiling(rounded(ys[bottom]), height);
            for (int row = ceiling(y, height); row < end; row++) {
                builder.add((long) row << Integer.SIZE | ceiling(x + (row - y) * slope, width));
            }
        }
        long[] crossings = builder.build().toArray();
        Arrays.sort(crossings);
        for (int n = 0; n < crossings.length; n += 2) {
            runs.accept((int) (crossings[n] >> Integer.SIZE), (int) crossings[n], (int) crossings[n + 1]);
        }
    }

    private static double rounded(double coordinate) {
        return Math.rint(coordinate * RESOLUTION) / RESOLUTION;
    }

    private static int ceiling(double coordinate, int size) {
        return Math.clamp((long) Math.ceil(coordinate), 0, size);
    }

    /** Receives pixels of one row; {@code to} is exclusive, and may equal {@code from}. */
    @FunctionalInterface
    interface Runs {
        void accept(int row, int from, int to);
    }
}
