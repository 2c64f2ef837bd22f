package org.asyndgan.nn.architecture;

import static org.asyndgan.nn.device.DiscriminatorBatch.IMAGE;
import static org.asyndgan.nn.device.DiscriminatorBatch.MASK;
import static org.asyndgan.nn.device.DiscriminatorBatch.MASK_AND_IMAGE;

import org.asyndgan.base.FloatTensor;
import org.asyndgan.nn.graph.NamedTensors;
import org.asyndgan.nn.network.Network;

/** How a discriminator receives one-hot masks [B, K, H, W] and images [B, C, H, W]. */
public enum InputLayout {
    /** As the inputs {@code MASK} and {@code IMAGE}. */
    SEPARATE,
    /** As the input {@code MASK_AND_IMAGE}. */
    CONCATENATED;

    public NamedTensors of(FloatTensor masks, FloatTensor images) {
        return this == SEPARATE
                ? NamedTensors.of(IMAGE, images).with(MASK, masks)
                : NamedTensors.of(MASK_AND_IMAGE, FloatTensor.concatChannels(masks, images));
    }

    /** Backpropagates through the network's last pass, and returns ∂L/∂images. */
    public FloatTensor imageGradient(Network network, NamedTensors outputGradients, int classes) {
        if (this == SEPARATE) {
            return network.inputGradient(IMAGE, outputGradients);
        }
        FloatTensor gradient = network.inputGradient(MASK_AND_IMAGE, outputGradients);
        return gradient.channels(classes, gradient.dim(1));
    }
}
