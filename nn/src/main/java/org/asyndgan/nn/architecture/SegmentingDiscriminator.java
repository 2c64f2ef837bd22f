package org.asyndgan.nn.architecture;

import org.asyndgan.nn.backend.MemoryEstimate;
import org.asyndgan.nn.kernel.Initializer;
import org.asyndgan.nn.kernel.ParameterVector;
import org.asyndgan.nn.layer.Activation;
import org.asyndgan.nn.layer.ChannelBypass;
import org.asyndgan.nn.layer.Conv2d;
import org.asyndgan.nn.layer.Conv2d.Geometry;
import org.asyndgan.nn.layer.Layer;
import org.asyndgan.nn.layer.PixelShuffle;
import org.asyndgan.nn.layer.Pointwise;
import org.asyndgan.nn.layer.Sequential;
import org.asyndgan.nn.layer.Skip;
import org.asyndgan.nn.layer.SpectralConv2d;
import org.asyndgan.nn.layer.Upsample;
import org.asyndgan.nn.network.LayeredNetwork;

/**
 * A U-Net discriminator that maps images [B, C, H, W] to per-pixel logits. H and W must be divisible by 8. The mask is
 * its target, not an input.
 *
 * <p>The class logits are [B, K + 1, H, W] with one synthetic class (a small OASIS, Schönfeld et al. 2021), or [B, 2 K, H, W]
 * with a real and a synthetic version of each class (ADC-GAN per pixel, Hou et al. 2022).
 *
 * <p>Encoder: three 4 × 4 convolutions of stride 2 with spectral norm. Decoder: two upsampling levels with skip
 * connections, a 1 × 1 convolution and a pixel shuffle. Leaky ReLU; no feature normalisation.
 *
 * <p>A PatchGAN head scores texture and adds one output channel: a 3 × 3 convolution of the bottleneck, each
 * logit repeated over its 8 × 8 pixels.
 */
public final class SegmentingDiscriminator extends LayeredNetwork {

    private static final int KERNEL = 4;
    private static final int SMALL_KERNEL = 3;
    private static final int SHUFFLED = 4;

    /** Initialises weights from the seed: N(0, 2 / (fan-in + fan-out)) (Glorot and Bengio 2010), biases 0. */
    public SegmentingDiscriminator(OasisSettings settings, long seed) {
        super("segmenting discriminator", settings.inputChannels(), vector -> layers(settings, vector), seed);
    }

    /** Estimates the training memory for one input shape. */
    public static MemoryEstimate memory(OasisSettings settings, int batch, int height, int width) {
        return need(vector -> layers(settings, vector), batch, settings.inputChannels(), height, width);
    }

    private static Layer layers(OasisSettings settings, ParameterVector vector) {
        int width = settings.width();
        int wider = 2 * width;
        int widest = 4 * width;
        int middle = 3 * width / 2;
        Layer first = down(vector, "down.0", settings.inputChannels(), width);
        Layer second = down(vector, "down.1", width, wider);
        Layer third = down(vector, "down.2", wider, widest);
        Layer coarsest = Sequential.of(
                third, new Skip(conv(vector, "patches", Geometry.same(widest, 1, SMALL_KERNEL))), new Upsample());
        // The patch logits are the last channel, and bypass the decoder.
        Layer upper = new ChannelBypass(up(vector, "up.0", wider + widest, middle), 1);
        Layer lower = new Skip(Sequential.of(second, new Skip(coarsest), upper, new Upsample()));
        int maps = SHUFFLED * settings.kind().classMaps(settings.classes());
        Layer logits = Sequential.of(
                up(vector, "up.1", width + middle, width),
                conv(vector, "logits", Geometry.same(width, maps, 1)),
                new PixelShuffle());
        return Sequential.of(first, lower, new ChannelBypass(logits, 1));
    }

    private static Layer down(ParameterVector vector, String name, int inputs, int outputs) {
        var geometry = Geometry.strided(inputs, outputs, KERNEL, 2, 1);
        return Sequential.of(
                new SpectralConv2d(vector, name, geometry, glorot(geometry)), new Pointwise(Activation.LEAKY_RELU));
    }

    private static Layer up(ParameterVector vector, String name, int inputs, int outputs) {
        return Sequential.of(
                conv(vector, name, Geometry.same(inputs, outputs, SMALL_KERNEL)), new Pointwise(Activation.LEAKY_RELU));
    }

    private static Layer conv(ParameterVector vector, String name, Geometry geometry) {
        return new Conv2d(vector, name, geometry, true, glorot(geometry));
    }

    private static Initializer glorot(Geometry geometry) {
        double area = (double) geometry.kernel() * geometry.kernel();
        return new Initializer.Normal(0, Math.sqrt(2 / (area * (geometry.inputs() + geometry.outputs()))));
    }
}
