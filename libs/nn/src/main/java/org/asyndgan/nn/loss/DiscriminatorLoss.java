package org.asyndgan.nn.loss;

import org.asyndgan.base.FloatTensor;
import org.asyndgan.nn.graph.NamedTensors;

/** The discriminator and generator losses, computed from a discriminator's named outputs and the masks. */
public interface DiscriminatorLoss {

    /**
     * The discriminator's loss on images that are all real or all synthetic.
     *
     * @param outputs the discriminator's outputs for a batch of B images
     * @param masks one-hot, [B, K, H, W]
     */
    Result ofDiscriminator(NamedTensors outputs, FloatTensor masks, boolean real);

    /** Returns the generator's loss on its images. Argument shapes are the same as in {@link #ofDiscriminator}. */
    Result ofGenerator(NamedTensors outputs, FloatTensor masks);

    /** The mean predicted probability that the images are real, in [0, 1]. */
    double realness(NamedTensors outputs, FloatTensor masks);

    /**
     * A loss and its gradient.
     *
     * @param gradient with respect to each output that the loss reads
     */
    record Result(double value, NamedTensors gradient) {}
}
