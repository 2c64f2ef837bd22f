package org.asyndgan.nn.architecture;

import org.asyndgan.nn.backend.MemoryEstimate;
import org.asyndgan.nn.kernel.Initializer;
import org.asyndgan.nn.kernel.ParameterVector;
import org.asyndgan.nn.layer.Activation;
import org.asyndgan.nn.layer.Conv2d;
import org.asyndgan.nn.layer.Conv2d.Geometry;
import org.asyndgan.nn.layer.InstanceNorm;
import org.asyndgan.nn.layer.Layer;
import org.asyndgan.nn.layer.MaxPool;
import org.asyndgan.nn.layer.Sequential;
import org.asyndgan.nn.layer.Skip;
import org.asyndgan.nn.layer.Upsample;
import org.asyndgan.nn.network.LayeredNetwork;

/**
 * The segmentation U-Net, [B, C, H, W] images → [B, K, H, W] logits. H and W must be divisible by 2^depth.
 *
 * <p>Each block applies a 3 × 3 convolution, instance norm and leaky ReLU (slope 0.01) twice, as in nnU-Net.
 * Downsampling is 2 × 2 max pooling; upsampling is nearest-neighbour with a 3 × 3 convolution (Ronneberger et al. 2015,
 * with zero padding so that skip connections need no crop).
 */
public final class UNet extends LayeredNetwork {

    private static final int KERNEL = 3;

    /** Initialises weights from the seed: convolutions N(0, 2 / fan-in) (He et al. 2015), scales 1, biases 0. */
    public UNet(UNetSettings settings, long seed) {
        super("U-Net", settings.inputChannels(), vector -> new Builder(settings, vector).build(), seed);
    }

    /** Estimates the training memory for one input shape. */
    public static MemoryEstimate memory(UNetSettings settings, int batch, int height, int width) {
        return need(vector -> new Builder(settings, vector).build(), batch, settings.inputChannels(), height, width);
    }

    private record Builder(UNetSettings settings, ParameterVector vector) {

        Layer build() {
            int width = settings.width();
            return Sequential.of(
                    block("encoder.0", settings.inputChannels(), width),
                    below(0, width),
                    block("decoder.0", 2 * width, width),
                    conv("head", Geometry.same(width, settings.classes(), 1)));
        }

        /** Builds the levels below level n, together with the skip connection of level n. */
        private Layer below(int n, int width) {
            int level = n + 1;
            Layer down = block("encoder." + level, width, 2 * width);
            Layer up = conv("upsample." + n + ".1", Geometry.same(2 * width, width, KERNEL));
            if (level == settings.depth()) {
                return new Skip(Sequential.of(new MaxPool(), down, new Upsample(), up));
            }
            Layer deeper = below(level, 2 * width);
            Layer merged = block("decoder." + level, 4 * width, 2 * width);
            return new Skip(Sequential.of(new MaxPool(), down, deeper, merged, new Upsample(), up));
        }

        private Layer block(String name, int inputs, int outputs) {
            return Sequential.of(
                    conv(name + ".0", Geometry.same(inputs, outputs, KERNEL)),
                    norm(name + ".1", outputs),
                    conv(name + ".3", Geometry.same(outputs, outputs, KERNEL)),
                    norm(name + ".4", outputs));
        }

        private Layer conv(String name, Geometry geometry) {
            double fanIn = (double) geometry.inputs() * geometry.kernel() * geometry.kernel();
            return new Conv2d(vector, name, geometry, true, new Initializer.Normal(0, Math.sqrt(2 / fanIn)));
        }

        private Layer norm(String name, int width) {
            return new InstanceNorm(vector, name, width, Activation.SLIGHTLY_LEAKY_RELU, new Initializer.Constant(1));
        }
    }
}
