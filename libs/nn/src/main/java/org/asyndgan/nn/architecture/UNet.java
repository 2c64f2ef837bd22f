package org.asyndgan.nn.architecture;

import org.asyndgan.nn.graph.Graph;
import org.asyndgan.nn.graph.Value;
import org.asyndgan.nn.kernel.Initializer;
import org.asyndgan.nn.kernel.Parameter;
import org.asyndgan.nn.layer.Activation;
import org.asyndgan.nn.layer.Conv2d;
import org.asyndgan.nn.layer.Conv2d.Geometry;
import org.asyndgan.nn.layer.Layer;
import org.asyndgan.nn.network.AdamSettings;
import org.asyndgan.nn.network.Architecture;
import org.asyndgan.nn.network.Muon;
import org.asyndgan.nn.network.MuonSettings;
import org.asyndgan.nn.network.Optimizer;
import org.asyndgan.nn.network.Parameters;

/**
 * The segmentation U-Net, [B, C, H, W] images → [B, K, H, W] logits. H and W must be divisible by {@link #sizeMultiple}.
 *
 * <p>Each block applies a 3 × 3 convolution, instance norm and leaky ReLU (slope 0.01) twice, as in nnU-Net.
 * Downsampling is 2 × 2 max pooling; upsampling is nearest-neighbour with a 3 × 3 convolution (Ronneberger et al. 2015,
 * with zero padding so that skip connections need no crop).
 *
 * <p>For large images, light outer levels surround these blocks, so that the lowest level still sees whole organs. Each
 * halves the resolution with one strided convolution. A pixel shuffle restores the full resolution of the logits.
 *
 * @param inputChannels channels of the image, C
 * @param classes K, including the background
 * @param width feature maps of the topmost level, doubled at every level below
 * @param depth the number of downsampling steps, at least 1
 * @param outerLevels the number of further downsampling steps before the first block
 * @param hasWindows whether the weights end with the tensor {@link #WINDOWS}
 */
public record UNet(int inputChannels, int classes, int width, int depth, int outerLevels, boolean hasWindows)
        implements Architecture {

    /** A tensor [C, 2] in which the caller keeps an intensity window per channel. It starts at 0, and no step changes it. */
    public static final String WINDOWS = "input.windows";

    private static final int KERNEL = 3;

    /** The largest side at which the blocks work. */
    private static final int MAX_INNER_SIDE = 96;

    private static final MuonSettings MUON = new MuonSettings(
            "(upsample.*|.*\\.[03])\\.weight", /* relativeRate= */ 10, /* momentum= */ 0.9, /* isNesterov= */ true, 0);

    /** Muon's Newton-Schulz iteration leaves no larger singular value. */
    private static final double MAX_SINGULAR_VALUE = 1.21;

    /** The bound of Adam's |m| / √v, which is (1 − β₁) / √((1 − β₂)(1 − β₁² / β₂)). */
    private static final double MAX_ADAM_STEP = 7.3;

    public UNet {
        if (inputChannels < 1 || classes < 2 || width < 1 || depth < 1) {
            throw new IllegalArgumentException("A U-Net needs at least 1 channel, 2 classes, width 1 and depth 1, but"
                    + " has " + inputChannels + ", " + classes + ", " + width + " and " + depth);
        }
    }

    /** Creates a U-Net without windows. */
    public UNet(int inputChannels, int classes, int width, int depth, int outerLevels) {
        this(inputChannels, classes, width, depth, outerLevels, false);
    }

    /** Creates a U-Net without outer levels. */
    public UNet(int inputChannels, int classes, int width, int depth) {
        this(inputChannels, classes, width, depth, 0);
    }

    /** Returns this U-Net with as many outer levels as whole images of this side need. */
    public UNet forImageSize(int side) {
        int levels = 0;
        while ((side >> levels) > MAX_INNER_SIDE) {
            levels++;
        }
        return new UNet(inputChannels, classes, width, depth, levels, hasWindows);
    }

    /** The power of 2 by which height and width must be divisible. */
    public int sizeMultiple() {
        return 1 << (depth + outerLevels);
    }

    /** Creates the optimiser: Muon for all convolutions but the last, and Adam for the rest. */
    @Override
    public Optimizer optimizer(Parameters parameters) {
        return new Muon(parameters, MUON, AdamSettings.SUPERVISED);
    }

    /** The largest L2 norm by which the {@link #optimizer} can change a tensor in one step at a learning rate of 1. */
    public static double maxStep(Parameter tensor) {
        return tensor.name().matches(MUON.tensors())
                ? MUON.relativeRate()
                        * MAX_SINGULAR_VALUE
                        * Math.sqrt(tensor.shape().get(3))
                : MAX_ADAM_STEP * Math.sqrt(tensor.size());
    }

    @Override
    public String name() {
        return "U-Net";
    }

    @Override
    public void forward(Graph graph) {
        Value image = graph.input("image", inputChannels);
        Value logits = outerLevels == 0
                ? inner(image).conv("head", classes, 1, 1)
                : outer(image, outerLevels).conv("head", 4 * classes, 1, 1).pixelShuffle();
        graph.output("logits", logits);
        if (hasWindows) {
            graph.parameters().declare(WINDOWS, new Initializer.Constant(0), inputChannels, 2);
        }
    }

    /** Returns features at half the resolution of x. Levels count outwards from 1. */
    private Value outer(Value x, int level) {
        String name = "outer." + level;

        Value skip = norm(x.conv(name + ".0", width, 4, 2), name + ".1");
        if (level == 1) {
            return inner(skip);
        }
        Value up = outer(skip, level - 1).upsample();
        return norm(up.plus(skip).conv(name + ".3", width, KERNEL, 1), name + ".4");
    }

    private Value inner(Value x) {
        return decode(block(x, "encoder.0", width), 0);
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
