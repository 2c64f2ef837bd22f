package org.asyndgan.imaging.image;

import java.util.stream.IntStream;

/** Recognises a picture that shows only a uniform background with noise. */
public final class BlankPicture {

    /** In a smaller picture, edges cannot be told from noise. */
    private static final int MIN_SIDE = 32;

    /** The mean absolute difference of two independent Gaussian samples, in standard deviations. */
    private static final double MEAN_DIFFERENCE = 1.128;

    /** The least noise, in grey levels. Below it, rounding and JPEG compression dominate. */
    private static final double MIN_NOISE = 1.5;

    /** A picture with less noise is computed, and even one grey level is signal. */
    private static final double NOISELESS = 0.1;

    private static final int BLOCK = 4;

    /** The least contrast of an object, in standard deviations of the noise. It is 8 standard errors of a block. */
    private static final double MIN_CONTRAST = 2;

    private BlankPicture() {}

    /** Whether no block of 4 x 4 pixels stands out from the mean, in any channel. */
    public static boolean isBlank(RawImage image) {
        return Math.min(image.height(), image.width()) >= MIN_SIDE
                && IntStream.range(0, image.channels()).allMatch(channel -> isBlank(image, channel));
    }

    private static boolean isBlank(RawImage image, int channel) {
        int width = image.width();
        int first = channel * image.height() * width;
        int end = first + image.height() * width;
        double mean = IntStream.range(first, end).map(image::at).average().orElseThrow();
        double noise = IntStream.range(first + 1, end)
                        .map(p -> Math.abs(image.at(p) - image.at(p - 1)))
                        .average()
                        .orElseThrow()
                / MEAN_DIFFERENCE;
        double limit = MIN_CONTRAST * Math.max(MIN_NOISE, noise);
        if (noise < NOISELESS) {
            return noise == 0;
        }
        return IntStream.range(first, end - (BLOCK - 1) * width)
                .filter(corner -> corner % width <= width - BLOCK)
                .allMatch(corner -> Math.abs(blockMean(image, corner) - mean) < limit);
    }

    private static double blockMean(RawImage image, int corner) {
        double sum = 0;
        for (int i = 0; i < BLOCK * BLOCK; i++) {
            sum += image.at(corner + i / BLOCK * image.width() + i % BLOCK);
        }
        return sum / (BLOCK * BLOCK);
    }
}
