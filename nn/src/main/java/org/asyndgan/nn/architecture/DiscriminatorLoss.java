package org.asyndgan.nn.architecture;

import org.asyndgan.base.FloatTensor;

/** The discriminator and generator losses, computed from discriminator logits and, for some kinds, the masks. */
public sealed interface DiscriminatorLoss permits PatchLoss, OasisLoss {

    /**
     * The discriminator's loss on images that are all real or all synthetic.
     *
     * @param logits the discriminator's output for a batch of B images
     * @param masks one-hot, [B, K, H, W]
     */
    Result ofDiscriminator(FloatTensor logits, FloatTensor masks, boolean real);

    /** Returns the generator's loss on its images. Argument shapes are the same as in {@link #ofDiscriminator}. */
    Result ofGenerator(FloatTensor logits, FloatTensor masks);

    /** The mean predicted probability that the images are real, in [0, 1]. */
    double realness(FloatTensor logits);

    /**
     * A loss and its gradient.
     *
     * @param gradient with respect to the logits, of the same shape
     */
    record Result(double value, FloatTensor gradient) {}
}
