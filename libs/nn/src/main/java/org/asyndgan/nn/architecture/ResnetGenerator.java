package org.asyndgan.nn.architecture;

import org.asyndgan.base.FloatTensor;
import org.asyndgan.nn.graph.Graph;
import org.asyndgan.nn.graph.NamedTensors;
import org.asyndgan.nn.graph.Value;
import org.asyndgan.nn.kernel.Initializer.Normal;
import org.asyndgan.nn.layer.Activation;
import org.asyndgan.nn.layer.Conv2d.Geometry;
import org.asyndgan.nn.layer.ConvTranspose2d;
import org.asyndgan.nn.layer.Dropout;

/**
 * The paper's generator, which maps masks [B, K, H, W] to images [B, C, H, W] in [−1, 1]. H and W must be divisible by 4.
 *
 * <p>It consists of a 7 × 7 convolution, two downsampling convolutions, residual blocks, two transposed convolutions, a
 * 7 × 7 convolution and tanh (Johnson et al. 2016 in pix2pix's form, as AsynDGAN uses it). Tensor names are those of
 * the reference's PyTorch module.
 */
public record ResnetGenerator(GeneratorArchitecture.Options options) implements GeneratorArchitecture {

    /** The input, [B, K(1 + E), H, W]: the one-hot mask and its product with each element of the site code. */
    public static final String MASK = "mask";

    /** Layers are named by their index in PyTorch's Sequential, which also counts paddings and activations. */
    private static final int FIRST_BLOCK = 10;

    private static final int BORDER_KERNEL = 7;
    private static final int KERNEL = 3;

    /** The site code multiplies the mask, because instance normalisation would remove a constant channel. */
    @Override
    public NamedTensors inputs(Condition condition) {
        FloatTensor mask = condition.mask();
        int copies = 1 + options.siteCode();
        int size = mask.size();
        float[] joined = new float[copies * size];
        mask.copyTo(0, joined, 0, size);
        for (int copy = 1; copy < copies; copy++) {
            float factor = condition.siteCode().at(copy - 1);
            for (int i = 0; i < size; i++) {
                joined[copy * size + i] = factor * joined[i];
            }
        }
        return NamedTensors.of(MASK, FloatTensor.adopt(joined, 1, copies * mask.dim(1), mask.dim(2), mask.dim(3)));
    }

    @Override
    public int sizeMultiple() {
        return 4;
    }

    @Override
    public void forward(Graph graph) {
        Value mask = graph.input(MASK, options.classes() * (1 + options.siteCode()));
        Value x = normRelu(conv(mask, "model.1", options.width(), BORDER_KERNEL), "model.2");
        x = normRelu(strided(x, "model.4"), "model.5");
        x = normRelu(strided(x, "model.7"), "model.8");
        for (int block = 0; block < options.blocks(); block++) {
            x = residualBlock(x, block);
        }
        graph.output(IMAGE, decode(x).activate(Activation.TANH));
    }

    private Value residualBlock(Value x, int number) {
        String name = "model." + (FIRST_BLOCK + number) + ".conv_block.";
        Value y = normRelu(conv(x, name + 1, x.channels(), KERNEL), name + 2);
        int second = 5;
        if (options.dropout() > 0) {
            y = y.apply(new Dropout(options.dropout(), number));
            second++;
        }
        y = conv(y, name + second, x.channels(), KERNEL);
        return y.norm(name + (second + 1), Activation.NONE, Init.SCALE).plus(x);
    }

    private Value decode(Value features) {
        int next = FIRST_BLOCK + options.blocks();
        Value x = normRelu(transposed(features, "model." + next), "model." + (next + 1));
        x = normRelu(transposed(x, "model." + (next + 3)), "model." + (next + 4));
        return conv(x, "model." + (next + 7), options.channels(), BORDER_KERNEL);
    }

    private static Value conv(Value x, String name, int outputs, int kernel) {
        return x.conv(name, Geometry.reflected(x.channels(), outputs, kernel), Init.CONVOLUTION);
    }

    private static Value strided(Value x, String name) {
        return x.conv(name, Geometry.strided(x.channels(), 2 * x.channels(), KERNEL, 2, 1), Init.CONVOLUTION);
    }

    private static Value transposed(Value x, String name) {
        return x.apply(
                new ConvTranspose2d(x.parameters(), name, x.channels(), x.channels() / 2, true, Init.CONVOLUTION));
    }

    private static Value normRelu(Value x, String name) {
        return x.norm(name, Activation.RELU, Init.SCALE);
    }

    /** The weight initialisers of the reference implementation. */
    static final class Init {

        static final Normal CONVOLUTION = new Normal(0, 0.02);
        static final Normal SCALE = new Normal(1, 0.02);

        private Init() {}
    }
}
