package org.asyndgan.nn.architecture;

import org.asyndgan.base.FloatTensor;
import org.asyndgan.nn.graph.Graph;
import org.asyndgan.nn.graph.NamedTensors;
import org.asyndgan.nn.graph.Value;
import org.asyndgan.nn.kernel.Initializer;
import org.asyndgan.nn.layer.Activation;
import org.asyndgan.nn.layer.Conv2d.Geometry;
import org.asyndgan.nn.layer.PixelShuffle;
import org.asyndgan.nn.layer.SpectralConv2d;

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
 * <p>A PatchGAN head scores texture: a 3 × 3 convolution of the bottleneck, [B, 1, H/8, W/8].
 *
 * @param isClasswise whether each class has its own synthetic version
 */
public record SegmentingDiscriminator(DiscriminatorArchitecture.Options options, boolean isClasswise)
        implements DiscriminatorArchitecture {

    private static final int KERNEL = 4;
    private static final int SMALL_KERNEL = 3;
    private static final int SHUFFLED = 4;

    public SegmentingDiscriminator {
        if (options.classes() < 2) {
            throw new IllegalArgumentException(
                    "A segmenting discriminator needs at least 2 classes, but has " + options.classes());
        }
    }

    @Override
    public NamedTensors inputs(FloatTensor masks, FloatTensor images) {
        return NamedTensors.of(IMAGE, images);
    }

    @Override
    public void forward(Graph graph) {
        int width = options.width();
        Value half = down(graph.input(IMAGE, options.channels()), "down.0", width);
        Value quarter = down(half, "down.1", 2 * width);
        Value eighth = down(quarter, "down.2", 4 * width);
        graph.output(PatchLoss.PATCHES, conv(eighth, "patches", 1, SMALL_KERNEL));

        Value x = up(eighth, quarter, "up.0", 3 * width / 2);
        x = up(x, half, "up.1", width);
        x = conv(x, "logits", SHUFFLED * OasisLoss.classMaps(options.classes(), isClasswise), 1);
        graph.output(OasisLoss.CLASSES, x.apply(new PixelShuffle()));
    }

    @Override
    public DiscriminatorLoss loss(AdversarialLoss adversarial, long[] pixels) {
        return new OasisLoss(isClasswise, pixels, adversarial);
    }

    @Override
    public int sizeMultiple() {
        return 8;
    }

    private static Value down(Value x, String name, int outputs) {
        var geometry = Geometry.strided(x.channels(), outputs, KERNEL, 2, 1);
        return x.apply(new SpectralConv2d(x.parameters(), name, geometry, glorot(geometry)))
                .activate(Activation.LEAKY_RELU);
    }

    private static Value up(Value x, Value skip, String name, int outputs) {
        return conv(skip.concat(x.upsample()), name, outputs, SMALL_KERNEL).activate(Activation.LEAKY_RELU);
    }

    private static Value conv(Value x, String name, int outputs, int kernel) {
        var geometry = Geometry.same(x.channels(), outputs, kernel);
        return x.conv(name, geometry, glorot(geometry));
    }

    /** Returns N(0, 2 / (fan-in + fan-out)) (Glorot and Bengio 2010). */
    private static Initializer glorot(Geometry geometry) {
        double area = (double) geometry.kernel() * geometry.kernel();
        return new Initializer.Normal(0, Math.sqrt(2 / (area * (geometry.inputs() + geometry.outputs()))));
    }
}
