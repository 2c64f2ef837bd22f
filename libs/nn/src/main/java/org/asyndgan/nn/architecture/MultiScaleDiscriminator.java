package org.asyndgan.nn.architecture;

import static org.asyndgan.nn.layer.Activation.LEAKY_RELU;

import org.asyndgan.nn.device.DiscriminatorBatch;
import org.asyndgan.nn.graph.Graph;
import org.asyndgan.nn.graph.Value;
import org.asyndgan.nn.kernel.Initializer;
import org.asyndgan.nn.layer.Conv2d.Geometry;
import org.asyndgan.nn.loss.AdversarialLoss;
import org.asyndgan.nn.loss.DiscriminatorLoss;
import org.asyndgan.nn.loss.ProjectionLoss;

/**
 * The default discriminator. Maps images [B, C, H, W] and masks to one logit per class at a half, a quarter and an
 * eighth of the resolution, for the {@link ProjectionLoss}. H and W must be divisible by 8.
 *
 * <p>It sees the image with its finest detail amplified, and the mask at half the resolution. It has no normalisation,
 * so a logit depends on at most 18 × 18 pixels.
 */
public record MultiScaleDiscriminator(DiscriminatorArchitecture.Options options) implements DiscriminatorArchitecture {

    private static final float DETAIL_GAIN = 8;

    @Override
    public void forward(Graph graph) {
        int width = options.width();
        Value image = graph.input(DiscriminatorBatch.IMAGE, options.channels());
        Value mask = graph.input(DiscriminatorBatch.MASK, options.classes());

        Value half = conv(image.concat(image.highPass(DETAIL_GAIN)), "down.0", width, 4, 2)
                .activate(LEAKY_RELU);
        Value quarter =
                conv(half.concat(mask.averagePool()), "down.1", width, 3, 2).activate(LEAKY_RELU);
        Value eighth = conv(quarter, "down.2", 3 * width / 2, 3, 2).activate(LEAKY_RELU);

        graph.output("fine", conv(half, "head.0", options.classes(), 1, 1));
        graph.output("medium", conv(quarter, "head.1", options.classes(), 1, 1));
        graph.output("coarse", conv(eighth, "head.2", options.classes(), 1, 1));
    }

    /** The weights have the variance of PyTorch's default, 1 / (3 · fan-in), so the first logits are near 0. */
    private static Value conv(Value x, String name, int outputs, int kernel, int stride) {
        var weights = new Initializer.Normal(0, Math.sqrt(1.0 / (3 * x.channels() * kernel * kernel)));
        return x.conv(name, Geometry.strided(x.channels(), outputs, kernel, stride, (kernel - 1) / 2), weights);
    }

    @Override
    public DiscriminatorLoss loss(AdversarialLoss adversarial, long[] pixels) {
        return new ProjectionLoss(adversarial, pixels);
    }

    @Override
    public int sizeMultiple() {
        return 8;
    }
}
