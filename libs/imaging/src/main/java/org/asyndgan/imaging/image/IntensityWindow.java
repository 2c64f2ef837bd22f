package org.asyndgan.imaging.image;

import java.util.Arrays;

/**
 * Maps intensities linearly to [-1, 1], with clipping.
 *
 * @param low the value that maps to -1
 * @param high the value that maps to 1; if it is not above {@code low}, the result is binary
 */
public record IntensityWindow(double low, double high) {

    /** The minimum width of a picture's window, in standard deviations of its noise. Noise alone spans about 5. */
    private static final int NOISE_WIDTHS = 20;

    /** The median absolute difference of two independent Gaussian samples, in standard deviations. */
    private static final double MEDIAN_DIFFERENCE = 0.954;

    /**
     * The window of a picture: from its 0.5th to its 99.5th percentile, or its whole range if those coincide.
     *
     * <p>A window that is narrow compared with the noise is widened within the range of the bit depth, so that an empty
     * picture stays flat. A dark picture stays dark and a bright one stays bright.
     */
    public static IntensityWindow of(RawImage image) {
        int[] histogram = image.histogram();
        int low = quantile(histogram, 0.005);
        int high = quantile(histogram, 0.995);
        if (low == high) {
            low = quantile(histogram, 0);
            high = quantile(histogram, 1);
        }
        int[] differences = new int[histogram.length];
        for (int i = 1; i < image.size(); i++) {
            differences[Math.abs(image.at(i) - image.at(i - 1))]++;
        }
        double minWidth = Math.min(image.ceiling(), NOISE_WIDTHS * quantile(differences, 0.5) / MEDIAN_DIFFERENCE);
        double extra = Math.max(0, minWidth - (high - low));
        double below = extra * low / Math.max(1, image.ceiling() - (high - low));
        return new IntensityWindow(low - below, high + extra - below);
    }

    /** The nearest-rank quantile of a histogram. */
    private static int quantile(int[] histogram, double share) {
        long needed = Math.max(1, (long)
                Math.ceil(share * Arrays.stream(histogram).asLongStream().sum()));
        int value = 0;
        for (long seen = histogram[0]; seen < needed && value < histogram.length - 1; seen += histogram[value]) {
            value++;
        }
        return value;
    }

    /** Normalises a value to [-1, 1]. A missing value (NaN) becomes -1. */
    public float of(double sample) {
        double value = (sample - low) * (2.0 / (high > low ? high - low : 1)) - 1;
        return value > -1 ? (float) Math.min(1, value) : -1;
    }
}
