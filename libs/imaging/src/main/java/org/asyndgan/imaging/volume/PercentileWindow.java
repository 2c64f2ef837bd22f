package org.asyndgan.imaging.volume;

import java.util.Arrays;

/**
 * An intensity window from the 0.5th to the 99.5th percentile.
 *
 * <p>Non-finite values and the background are excluded. The background is the minimum, if at least half of the border
 * pixels equal it. It is included if more than 2 % of the other pixels would otherwise become black, as in synthetic
 * phantoms.
 *
 * @param low the value that maps to black
 * @param high the value that maps to white
 * @param floor the minimum, including the background
 * @param background the excluded value; NaN if there is none
 */
public record PercentileWindow(float low, float high, float floor, float background) {

    private static final double LOW = 0.005;
    private static final double HIGH = 0.995;
    private static final double OF_EDGE = 0.5;
    private static final double BLACK = 0.02;

    /** Computes the window of slices, each [channels · height · width] with NaN for missing values. */
    public static PercentileWindow of(int height, int width, float[]... slices) {
        float[] sorted = measured(slices);
        if (sorted.length == 0) {
            return new PercentileWindow(Float.NaN, Float.NaN, Float.NaN, Float.NaN);
        }
        float floor = sorted[0];
        if (isBackground(floor, height, width, slices)) {
            int from = above(sorted, floor);
            float low = from < sorted.length ? quantile(sorted, from, LOW) : floor;
            boolean isRest = above(sorted, low) - from <= BLACK * (sorted.length - from);
            if (low > floor && isRest) {
                return new PercentileWindow(low, quantile(sorted, from, HIGH), floor, floor);
            }
        }
        return new PercentileWindow(quantile(sorted, 0, LOW), quantile(sorted, 0, HIGH), floor, Float.NaN);
    }

    private static float[] measured(float[]... slices) {
        float[] all =
                new float[Arrays.stream(slices).mapToInt(slice -> slice.length).sum()];
        int count = 0;
        for (float[] slice : slices) {
            for (float value : slice) {
                if (Float.isFinite(value)) {
                    all[count++] = value;
                }
            }
        }
        float[] measured = count == all.length ? all : Arrays.copyOf(all, count);
        Arrays.sort(measured);
        return measured;
    }

    private static boolean isBackground(float value, int height, int width, float[]... slices) {
        long edge = 0;
        long same = 0;
        for (float[] slice : slices) {
            for (int row = 0; row < slice.length / width; row++) {
                boolean isEdgeRow = row % height == 0 || row % height == height - 1;
                for (int p = row * width; p < (row + 1) * width; p += isEdgeRow ? 1 : Math.max(1, width - 1)) {
                    edge += Float.isFinite(slice[p]) ? 1 : 0;
                    same += slice[p] == value ? 1 : 0;
                }
            }
        }
        return edge > 0 && same >= OF_EDGE * edge;
    }

    /** Returns the index of the first element greater than {@code value}. */
    private static int above(float[] sorted, float value) {
        int from = 0;
        int to = sorted.length;
        while (from < to) {
            int middle = (from + to) >>> 1;
            if (sorted[middle] > value) {
                to = middle;
            } else {
                from = middle + 1;
            }
        }
        return from;
    }

    private static float quantile(float[] sorted, int from, double part) {
        double at = part * (sorted.length - 1 - from);
        return sorted[from + (int) (part < OF_EDGE ? Math.floor(at) : Math.ceil(at))];
    }
}
