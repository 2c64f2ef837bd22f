package org.asyndgan.nn.architecture;

import org.asyndgan.nn.backend.MemoryEstimate;
import org.asyndgan.nn.network.Network;

/**
 * Hyperparameters of a {@link PatchDiscriminator}.
 *
 * @param inputChannels channels of mask and image together
 * @param width feature maps of the first convolution (ndf), doubled per layer up to 8 times this value
 * @param layers strided convolutions, at least 1; with 3 one logit sees 70 × 70 pixels
 */
public record PatchSettings(int inputChannels, int width, int layers) implements DiscriminatorNetwork {

    public PatchSettings {
        if (inputChannels < 1 || width < 1 || layers < 1) {
            throw new IllegalArgumentException("A discriminator needs at least 1 channel, width 1 and 1 layer, but has "
                    + inputChannels + ", " + width + " and " + layers);
        }
    }

    @Override
    public Network open(long seed) {
        return new PatchDiscriminator(this, seed);
    }

    @Override
    public MemoryEstimate memory(int batch, int height, int imageWidth) {
        return PatchDiscriminator.memory(this, batch, height, imageWidth);
    }
}
