package org.asyndgan.imaging.image;

import java.util.stream.IntStream;
import org.asyndgan.base.FloatTensor;

/** Grey images in a run with three colour channels. All tensors are [3, H, W] or [B, 3, H, W]. */
public final class Grey {

    private static final int CHANNELS = 3;

    private Grey() {}

    /** Whether green and blue are within a tolerance of red at every pixel. NaN counts as no difference. */
    public static boolean isGrey(FloatTensor images, double tolerance) {
        int pixels = pixels(images);
        return IntStream.range(0, images.size())
                .noneMatch(i -> Math.abs(images.at(i) - images.at(i - i / pixels % CHANNELS * pixels)) > tolerance);
    }

    /** Replaces each channel by the mean of all three. */
    public static FloatTensor of(FloatTensor images) {
        int pixels = pixels(images);
        float[] values = images.toArray();
        for (int first = 0; first < values.length; first += CHANNELS * pixels) {
            for (int red = first; red < first + pixels; red++) {
                float mean = (values[red] + values[red + pixels] + values[red + 2 * pixels]) / CHANNELS;
                for (int channel = 0; channel < CHANNELS; channel++) {
                    values[red + channel * pixels] = mean;
                }
            }
        }
        return FloatTensor.adopt(values, images.shape());
    }

    private static int pixels(FloatTensor images) {
        return images.dim(images.rank() - 2) * images.dim(images.rank() - 1);
    }
}
