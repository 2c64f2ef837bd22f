package org.asyndgan.nn.architecture;

import org.asyndgan.nn.graph.Graph;
import org.asyndgan.nn.graph.NamedTensors;
import org.asyndgan.nn.graph.Value;
import org.asyndgan.nn.kernel.Initializer;
import org.asyndgan.nn.layer.Activation;
import org.asyndgan.nn.layer.Conv2d.Geometry;
import org.asyndgan.nn.network.Optimizer;
import org.asyndgan.nn.network.Parameters;

/**
 * Generates images [B, C, H, W] in [−1, 1] from one-hot masks [B, K, H, W] alone, as in the paper. H and W must be
 * divisible by 4.
 *
 * <p>It fills each class with a colour that depends on the site, and gives that image as a draft to the layers of the
 * {@link Refiner}. The colours start grey, and learn from the discriminators' gradients like all other weights. They make
 * the images follow their masks after a short training, which the paper's {@link ResnetGenerator} does not.
 */
public record DirectGenerator(GeneratorArchitecture.Options options) implements GeneratorArchitecture {

    private static final String MASK = "mask";

    /** Lets Adam move a colour across its range within a few hundred steps. */
    private static final float COLOUR_GAIN = 3;

    @Override
    public NamedTensors inputs(Condition condition) {
        return refiner().withNoiseAndSite(NamedTensors.of(MASK, condition.mask()), condition);
    }

    @Override
    public int sizeMultiple() {
        return refiner().sizeMultiple();
    }

    @Override
    public void forward(Graph graph) {
        Value mask = graph.input(MASK, options.classes());
        Value filled = colours(graph, mask)
                .times(COLOUR_GAIN)
                .activate(Activation.TANH)
                .blur(1);
        Value labels = mask.slice(1, options.classes()).blur(1);
        refiner().refine(graph, filled, filled.times(2).concat(labels));
    }

    private Value colours(Graph graph, Value mask) {
        var grey = new Initializer.Constant(0);
        if (options.siteCode() == 0) {
            return mask.conv("colours", Geometry.same(options.classes(), options.channels(), 1), grey);
        }
        Geometry table = Geometry.same(options.siteCode(), options.channels() * options.classes(), 1);
        return mask.mixChannels(
                graph.vectorInput(Refiner.SITE, options.siteCode()).conv("colours", table, grey));
    }

    /** Keeps the image near the colours of its classes; see {@link Refiner#penaltyGradient}. */
    @Override
    public NamedTensors penaltyGradient(NamedTensors outputs) {
        return refiner().penaltyGradient(outputs);
    }

    @Override
    public double distanceFromDraft(NamedTensors outputs) {
        return refiner().distanceFromDraft(outputs);
    }

    @Override
    public Optimizer optimizer(Parameters parameters) {
        return refiner().optimizer(parameters);
    }

    private Refiner refiner() {
        return new Refiner(options);
    }
}
