package org.asyndgan.nn.architecture;

/**
 * Hyperparameters of a {@link ResnetGenerator}.
 *
 * @param inputChannels channels of the mask, K, plus any other conditioning channels
 * @param outputChannels channels of the image, C
 * @param width feature maps of the first convolution (ngf); the residual blocks have four times as many
 * @param blocks residual blocks, at least 1
 * @param dropout rate inside the blocks, in [0, 1); the generator's source of noise
 * @param decoder the upsampling path
 */
public record ResnetSettings(
        int inputChannels, int outputChannels, int width, int blocks, double dropout, Decoder decoder) {

    public ResnetSettings {
        if (inputChannels < 1 || outputChannels < 1 || width < 1 || blocks < 1) {
            throw new IllegalArgumentException(
                    "A generator needs at least 1 channel in and out, width 1 and 1 block, but has " + inputChannels
                            + ", " + outputChannels + ", " + width + " and " + blocks);
        }
        if (!(dropout >= 0 && dropout < 1)) {
            throw new IllegalArgumentException("A dropout rate of " + dropout + " is not in [0, 1)");
        }
    }

    /** Uses the paper's decoder. */
    public ResnetSettings(int inputChannels, int outputChannels, int width, int blocks, double dropout) {
        this(inputChannels, outputChannels, width, blocks, dropout, Decoder.TRANSPOSED);
    }

    /** How feature maps at a quarter of the resolution are upsampled to the image. */
    public enum Decoder {
        /** The paper's transposed convolutions and final 7 × 7. Causes checkerboard artefacts (Odena et al. 2016). */
        TRANSPOSED,
        /** Nearest-neighbour upsampling, the mask at each resolution, and 3 × 3 convolutions. */
        NEAREST_MASK
    }
}
