package org.asyndgan.nn.architecture;

import java.util.List;
import org.asyndgan.base.method.AdversarialLoss;
import org.asyndgan.nn.loss.DiscriminatorLoss;
import org.asyndgan.nn.network.Architecture;

/** A discriminator: its network, its inputs and its loss. {@link Architectures} lists the implementations. */
public interface DiscriminatorArchitecture extends Architecture {

    /** The inputs that the forward function declares. */
    default InputLayout inputs() {
        return InputLayout.SEPARATE;
    }

    /**
     * Returns the loss on this network's outputs.
     *
     * @param adversarial the run's loss on a real-or-synthetic logit
     * @param pixels pixel count per class over the site's masks, for class weights
     */
    DiscriminatorLoss loss(AdversarialLoss adversarial, long[] pixels);

    /** The power of 2 by which height and width must be divisible. */
    int sizeMultiple();

    /** The minimum height and width, a power of 2. */
    default int minSize() {
        return sizeMultiple();
    }

    @Override
    default String name() {
        return "discriminator";
    }

    /**
     * The settings of a run from which a discriminator is built.
     *
     * @param classes mask classes K
     * @param channels image channels C
     * @param width feature maps of the first convolution
     * @param layers strided convolutions, if their number is not fixed
     */
    record Options(int classes, int channels, int width, int layers) {

        public Options {
            if (classes < 0 || channels < 1 || width < 1 || layers < 1) {
                throw new IllegalArgumentException(
                        "A discriminator needs at least 0 classes, 1 channel, width 1 and 1 layer, but has "
                                + List.of(classes, channels, width, layers));
            }
        }
    }
}
