package org.asyndgan.nn.architecture;

import org.asyndgan.nn.graph.Graph;
import org.asyndgan.nn.graph.Value;
import org.asyndgan.nn.kernel.Initializer;
import org.asyndgan.nn.layer.Activation;
import org.asyndgan.nn.layer.Conv2d;
import org.asyndgan.nn.layer.Conv2d.Geometry;
import org.asyndgan.nn.layer.Layer;
import org.asyndgan.nn.network.Architecture;

/**
 * The segmentation U-Net, [B, C, H, W] images → [B, K, H, W] logits. H and W must be divisible by 2^depth.
 *
 * <p>Each block applies a 3 × 3 convolution, instance norm and leaky ReLU (slope 0.01) twice, as in nnU-Net.
 * Downsampling is 2 × 2 max pooling; upsampling is nearest-neighbour with a 3 × 3 convolution (Ronneberger et al. 2015,
 * with zero padding so that skip connections need no crop).
 *
 * @param inputChannels channels of the image, C
 * @param classes K, including the background
 * @param width feature maps of the topmost level, doubled at every level below
 * @param depth the number of downsampling steps, at least 1; height and width must be divisible by 2^depth
 */
public record UNet(int inputChannels, int classes, int width, int depth) implements Architecture {

    private static final int KERNEL = 3;

    public UNet {
        if (inputChannels < 1 || classes < 2 || width < 1 || depth < 1) {
            throw new IllegalArgumentException("A U-Net needs at least 1 channel, 2 classes, width 1 and depth 1, but"
                    + " has " + inputChannels + ", " + classes + ", " + width + " and " + depth);
        }
    }

    @Override
    public String name() {
        return "U-Net";
    }

    @Override
    public void forward(Graph graph) {
        Value x = decode(block(graph.input("image", inputChannels), "encoder.0", width), 0);
        graph.output("logits", x.apply(conv(x, "head", classes, 1)));
    }

    /** Maps a level's encoder output to its decoder output, through all lower levels. */
    private Value decode(Value skip, int level) {
        if (level == depth) {
            return skip;
        }
        Value lower = block(skip.maxPool(), "encoder." + (level + 1), 2 * skip.channels());
        // Declared before the lower levels: the order of declaration decides the initial weights.
        Layer narrow = conv(lower, "upsample." + level + ".1", skip.channels(), KERNEL);
        Value up = decode(lower, level + 1).upsample().apply(narrow);
        return block(skip.concat(up), "decoder." + level, skip.channels());
    }

    private static Value block(Value x, String name, int outputs) {
        Value y = norm(x.apply(conv(x, name + ".0", outputs, KERNEL)), name + ".1");
        return norm(y.apply(conv(y, name + ".3", outputs, KERNEL)), name + ".4");
    }

    /** Declares a convolution for the channels of x. */
    private static Layer conv(Value x, String name, int outputs, int kernel) {
        Initializer weights = Initializer.he(x.channels(), kernel);
        return new Conv2d(x.parameters(), name, Geometry.same(x.channels(), outputs, kernel), true, weights);
    }

    private static Value norm(Value x, String name) {
        return x.norm(name, Activation.SLIGHTLY_LEAKY_RELU, new Initializer.Constant(1));
    }
}
