package org.asyndgan.discriminator.algorithm.gradient;

import org.asyndgan.base.FloatTensor;
import org.asyndgan.discriminator.algorithm.outgoing.SharedMasks;
import org.asyndgan.imaging.image.Grey;
import org.asyndgan.protocol.RunSettings;

/**
 * Hides colour from the discriminator of a site that has only grey images in an RGB run without a draft.
 *
 * <p>Its real images have three identical channels, so D would recognise a synthetic one by the faintest tint, and learn
 * nothing else. D therefore sees the mean g of the channels, and the generator's loss gets the mean of (ŷ − g)² added.
 */
final class GreyProjection {

    /** The weight of the loss on the tint, relative to the adversarial loss. */
    private static final double TINT_WEIGHT = 100;

    private GreyProjection() {}

    /** A run with a draft learns the brightness from its denoisers, and the demo scored lower with the projection. */
    static boolean isNeeded(RunSettings run, SharedMasks masks) {
        return run.draftSteps() == 0 && masks.isGreyInRgb();
    }

    /** Backpropagates through {@link Grey#of}, which is its own adjoint, and adds the gradient of the loss on the tint. */
    static FloatTensor backward(FloatTensor images, FloatTensor gradient) {
        FloatTensor tint = images.plus(-1, Grey.of(images));
        return Grey.of(gradient).plus(2 * TINT_WEIGHT / images.size(), tint);
    }
}
