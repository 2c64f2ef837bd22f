package org.asyndgan.nn.architecture;

import java.util.List;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.nn.graph.NamedTensors;
import org.asyndgan.nn.network.Architecture;
import org.asyndgan.nn.network.Network;

/** A discriminator: its network, its inputs and its loss. {@link DiscriminatorKind} lists the implementations. */
public interface DiscriminatorArchitecture extends Architecture {

    /** The input that receives the images, unless {@link #imageGradient} is overridden. */
    String IMAGE = "image";

    /**
     * Makes the network's inputs. Each row may depend only on the same row of the arguments, as DP-SGD requires.
     *
     * @param masks one-hot, [B, K, H, W]
     * @param images [B, C, H, W] in [−1, 1]
     */
    NamedTensors inputs(FloatTensor masks, FloatTensor images);

    /** Backpropagates through the network's last pass and {@link #inputs}, and returns ∂L/∂images. */
    default FloatTensor imageGradient(Network network, NamedTensors outputGradients) {
        return network.inputGradient(IMAGE, outputGradients);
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
