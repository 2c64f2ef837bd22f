package org.asyndgan.nn.architecture;

import static org.asyndgan.nn.layer.Activation.LEAKY_RELU;

import org.asyndgan.base.method.AdversarialLoss;
import org.asyndgan.nn.device.DiscriminatorBatch;
import org.asyndgan.nn.graph.Graph;
import org.asyndgan.nn.graph.Value;
import org.asyndgan.nn.loss.DiscriminatorLoss;
import org.asyndgan.nn.loss.ProjectionLoss;
import org.asyndgan.nn.network.Muon;
import org.asyndgan.nn.network.Optimizer;
import org.asyndgan.nn.network.Parameters;

/**
 * The default discriminator. Maps images [B, C, H, W] and masks to one logit per class at a half, a quarter and an
 * eighth of the resolution, for the {@link ProjectionLoss}. H and W must be divisible by 8.
 *
 * <p>It sees the image, its finest detail, and the mask at half the resolution. It has no normalisation,
 * so a logit depends on at most 18 × 18 pixels.
 */
public record MultiScaleDiscriminator(DiscriminatorArchitecture.Options options) implements DiscriminatorArchitecture {

    /** Muon's learning rate is 0.02 by default. */
    private static final double RELATIVE_MUON_RATE = 20;

    /** Without it, D overlooks faint grain, and the refiner adds too much. */
    private static final float DETAIL_GAIN = 4;

    @Override
    public void forward(Graph graph) {
        int width = options.width();
        Value image = graph.input(DiscriminatorBatch.IMAGE, options.channels());
        Value mask = graph.input(DiscriminatorBatch.MASK, options.classes());

        Value half = image.concat(image.highPass(DETAIL_GAIN))
                .smallConv("down.0", width, 4, 2)
                .activate(LEAKY_RELU);
        Value quarter =
                half.concat(mask.averagePool()).smallConv("down.1", width, 3, 2).activate(LEAKY_RELU);
        Value eighth = quarter.smallConv("down.2", 3 * width / 2, 3, 2).activate(LEAKY_RELU);
        graph.output("fine", half.smallConv("head.0", options.classes(), 1, 1));
        graph.output("medium", quarter.smallConv("head.1", options.classes(), 1, 1));
        graph.output("coarse", eighth.smallConv("head.2", options.classes(), 1, 1));
    }

    @Override
    public Optimizer optimizer(Parameters parameters) {
        return Muon.adversarial(parameters, "down\\.\\d\\.weight", RELATIVE_MUON_RATE);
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
