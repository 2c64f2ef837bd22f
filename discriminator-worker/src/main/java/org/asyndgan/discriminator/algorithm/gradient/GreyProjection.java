package org.asyndgan.discriminator.algorithm.gradient;

import java.util.stream.IntStream;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.discriminator.algorithm.outgoing.SharedMasks;
import org.asyndgan.protocol.RunSettings;

/**
 * Hides colour from the discriminator of a site that has only grey images in an RGB run without a draft.
 *
 * <p>Its real images have three identical channels, so D would recognise a synthetic one by the faintest tint, and learn
 * nothing else. D therefore sees the mean g of the channels, and the generator's loss gets the mean of (ŷ − g)² added.
 */
final class GreyProjection {

    private static final int CHANNELS = 3;

    /** The weight of the loss on the tint, relative to the adversarial loss. */
    private static final double TINT_WEIGHT = 100;

    private GreyProjection() {}

    /** A run with a draft learns the brightness from its denoisers, and the demo scored lower with the projection. */
    static boolean isNeeded(RunSettings run, SharedMasks masks) {
        return run.isRgb()
                && run.draftSteps() == 0
                && masks.ids().stream()
                        .allMatch(id -> isGrey(masks.wholeSample(id).image()));
    }

    private static boolean isGrey(FloatTensor image) {
        int pixels = image.size() / CHANNELS;
        return IntStream.range(pixels, image.size()).allMatch(i -> image.at(i) == image.at(i - pixels));
    }

    /** Replaces each channel of [3, H, W] or [B, 3, H, W] by the mean of all three. */
    static FloatTensor forward(FloatTensor images) {
        int pixels = images.dim(images.rank() - 2) * images.dim(images.rank() - 1);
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

    /** Backpropagates through {@link #forward}, which is its own adjoint, and adds the gradient of the loss on the tint. */
    static FloatTensor backward(FloatTensor images, FloatTensor gradient) {
        FloatTensor tint = images.plus(-1, forward(images));
        return forward(gradient).plus(2 * TINT_WEIGHT / images.size(), tint);
    }
}
