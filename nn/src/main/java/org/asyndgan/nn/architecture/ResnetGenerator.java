package org.asyndgan.nn.architecture;

import java.util.ArrayList;
import java.util.List;
import org.asyndgan.nn.backend.Engine;
import org.asyndgan.nn.backend.MemoryEstimate;
import org.asyndgan.nn.kernel.Initializer.Normal;
import org.asyndgan.nn.kernel.ParameterVector;
import org.asyndgan.nn.layer.Activation;
import org.asyndgan.nn.layer.ConcatInput;
import org.asyndgan.nn.layer.Conv2d;
import org.asyndgan.nn.layer.Conv2d.Geometry;
import org.asyndgan.nn.layer.ConvTranspose2d;
import org.asyndgan.nn.layer.Dropout;
import org.asyndgan.nn.layer.InstanceNorm;
import org.asyndgan.nn.layer.Layer;
import org.asyndgan.nn.layer.Pointwise;
import org.asyndgan.nn.layer.Residual;
import org.asyndgan.nn.layer.Sequential;
import org.asyndgan.nn.layer.Upsample;
import org.asyndgan.nn.network.LayeredNetwork;

/**
 * The generator, which maps masks [B, K, H, W] to images [B, C, H, W] in [−1, 1]. H and W must be divisible by 4.
 *
 * <p>It consists of a 7 × 7 convolution, two downsampling convolutions, residual blocks, two transposed convolutions, a
 * 7 × 7 convolution and tanh (Johnson et al. 2016 in pix2pix's form, as AsynDGAN uses it). Tensor names are those of
 * the reference's PyTorch module. {@link ResnetSettings.Decoder} offers another decoder.
 */
public final class ResnetGenerator extends LayeredNetwork {

    private static final int FIRST_BLOCK = 10;
    private static final int BORDER_KERNEL = 7;
    private static final int KERNEL = 3;

    /** Initialises weights from the seed: convolutions N(0, 0.02²), norm scales N(1, 0.02²), biases 0. */
    public ResnetGenerator(ResnetSettings settings, long seed) {
        super("generator", settings.inputChannels(), vector -> new Builder(settings, vector).build(), seed);
    }

    /** Estimates the training memory for one input shape. */
    public static MemoryEstimate memory(ResnetSettings settings, int batch, int height, int width) {
        return need(vector -> new Builder(settings, vector).build(), batch, settings.inputChannels(), height, width);
    }

    /** Estimates the memory of this many stored versions of the weights. */
    public static MemoryEstimate memoryOfVersions(ResnetSettings settings, int versions) {
        ParameterVector vector = new ParameterVector();
        new Builder(settings, vector).build();
        return Engine.backend().memoryOfVectors((long) Float.BYTES * vector.count() * versions);
    }

    /** Builds layers named by their index in PyTorch's Sequential, which also counts paddings and activations. */
    private record Builder(ResnetSettings settings, ParameterVector vector) {

        Layer build() {
            int width = settings.width();
            int next = FIRST_BLOCK + settings.blocks();
            return switch (settings.decoder()) {
                case TRANSPOSED ->
                    Sequential.of(
                            encoder(width),
                            transposed("model." + next, 4 * width, 2 * width),
                            normRelu("model." + (next + 1), 2 * width),
                            transposed("model." + (next + 3), 2 * width, width),
                            normRelu("model." + (next + 4), width),
                            conv("model." + (next + 7), width, settings.outputChannels(), BORDER_KERNEL),
                            new Pointwise(Activation.TANH));
                case NEAREST_MASK -> nearestWithMask(width, settings.inputChannels());
            };
        }

        private Layer encoder(int width) {
            List<Layer> layers = new ArrayList<>(List.of(
                    conv("model.1", settings.inputChannels(), width, BORDER_KERNEL),
                    normRelu("model.2", width),
                    strided("model.4", width, 2 * width),
                    normRelu("model.5", 2 * width),
                    strided("model.7", 2 * width, 4 * width),
                    normRelu("model.8", 4 * width)));
            for (int block = 0; block < settings.blocks(); block++) {
                layers.add(block(4 * width, block));
            }
            return new Sequential(layers);
        }

        private Layer block(int width, int number) {
            String name = "model." + (FIRST_BLOCK + number) + ".conv_block.";
            List<Layer> layers = new ArrayList<>();
            layers.add(conv(name + 1, width, width, KERNEL));
            layers.add(normRelu(name + 2, width));
            if (settings.dropout() > 0) {
                layers.add(new Dropout(settings.dropout(), number));
            }
            int second = settings.dropout() > 0 ? 6 : 5;
            layers.add(conv(name + second, width, width, KERNEL));
            layers.add(new InstanceNorm(vector, name + (second + 1), width, Activation.NONE, Init.SCALE));
            return new Residual(new Sequential(layers));
        }

        /** Each {@link ConcatInput} wraps all earlier layers, so that its input is the mask. */
        private Layer nearestWithMask(int width, int mask) {
            Layer half = Sequential.of(
                    new ConcatInput(Sequential.of(encoder(width), new Upsample())),
                    conv("decoder.0.0", 4 * width + mask, 2 * width, KERNEL),
                    normRelu("decoder.0.1", 2 * width));
            Layer full = Sequential.of(
                    new ConcatInput(Sequential.of(half, new Upsample())),
                    conv("decoder.1.0", 2 * width + mask, width, KERNEL),
                    normRelu("decoder.1.1", width));
            return Sequential.of(
                    new ConcatInput(full),
                    conv("head.0", width + mask, width, KERNEL),
                    new Pointwise(Activation.LEAKY_RELU),
                    conv("head.2", width, settings.outputChannels(), KERNEL),
                    new Pointwise(Activation.TANH));
        }

        private Layer conv(String name, int inputs, int outputs, int kernel) {
            return new Conv2d(vector, name, Geometry.reflected(inputs, outputs, kernel), true, Init.CONVOLUTION);
        }

        private Layer strided(String name, int inputs, int outputs) {
            return new Conv2d(vector, name, Geometry.strided(inputs, outputs, KERNEL, 2, 1), true, Init.CONVOLUTION);
        }

        private Layer transposed(String name, int inputs, int outputs) {
            return new ConvTranspose2d(vector, name, inputs, outputs, true, Init.CONVOLUTION);
        }

        private Layer normRelu(String name, int width) {
            return new InstanceNorm(vector, name, width, Activation.RELU, Init.SCALE);
        }
    }

    /** The weight initialisers of the reference implementation. */
    static final class Init {

        static final Normal CONVOLUTION = new Normal(0, 0.02);
        static final Normal SCALE = new Normal(1, 0.02);

        private Init() {}
    }
}
