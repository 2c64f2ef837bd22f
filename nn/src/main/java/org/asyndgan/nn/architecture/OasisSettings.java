package org.asyndgan.nn.architecture;

import org.asyndgan.nn.backend.MemoryEstimate;
import org.asyndgan.nn.network.Network;

/**
 * Hyperparameters of a {@link SegmentingDiscriminator}.
 *
 * @param inputChannels channels of the image alone, C
 * @param classes mask classes K
 * @param width feature maps of the first convolution, doubled at each of the two lower levels
 * @param kind any kind except {@link DiscriminatorKind#PATCH}
 */
public record OasisSettings(int inputChannels, int classes, int width, DiscriminatorKind kind)
        implements DiscriminatorNetwork {

    public OasisSettings {
        if (inputChannels < 1 || classes < 2 || width < 1) {
            throw new IllegalArgumentException(
                    "A segmenting discriminator needs at least 1 channel, 2 classes and width" + " 1, but has "
                            + inputChannels + ", " + classes + " and " + width);
        }
        if (!kind.segments()) {
            throw new IllegalArgumentException("A discriminator of kind " + kind + " does not segment");
        }
    }

    @Override
    public Network open(long seed) {
        return new SegmentingDiscriminator(this, seed);
    }

    @Override
    public MemoryEstimate memory(int batch, int height, int imageWidth) {
        return SegmentingDiscriminator.memory(this, batch, height, imageWidth);
    }
}
