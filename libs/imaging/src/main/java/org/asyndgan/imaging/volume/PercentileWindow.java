package org.asyndgan.imaging.volume;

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
        return of(Ranking.of(slices), height, width, slices);
    }

    /** Like {@link #of(int, int, float[]...)}, for slices whose values are ranked already. */
    public static PercentileWindow of(Ranking values, int height, int width, float[]... slices) {
        if (values.count() == 0) {
            return new PercentileWindow(Float.NaN, Float.NaN, Float.NaN, Float.NaN);
        }
        float floor = values.at(0);
        int atFloor = values.countUpTo(floor);
        if (atFloor < values.count() && isBackground(floor, height, width, slices)) {
            float low = quantile(values, atFloor, LOW);
            if (values.countUpTo(low) - atFloor <= BLACK * (values.count() - atFloor)) {
                return new PercentileWindow(low, quantile(values, atFloor, HIGH), floor, floor);
            }
        }
        return new PercentileWindow(quantile(values, 0, LOW), quantile(values, 0, HIGH), floor, Float.NaN);
    }

    /** The quantile of the values without the lowest {@code from}, rounded outwards. */
    private static float quantile(Ranking values, int from, double part) {
        double at = part * (values.count() - 1 - from);
        return values.at(from + (int) (part < OF_EDGE ? Math.floor(at) : Math.ceil(at)));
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
}
