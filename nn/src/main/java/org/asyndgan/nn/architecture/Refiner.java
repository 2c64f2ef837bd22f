package org.asyndgan.nn.architecture;

import static org.asyndgan.nn.layer.Activation.HARD_TANH;
import static org.asyndgan.nn.layer.Activation.LEAKY_RELU;

import org.asyndgan.base.FloatTensor;
import org.asyndgan.nn.graph.Graph;
import org.asyndgan.nn.graph.NamedTensors;
import org.asyndgan.nn.graph.Value;
import org.asyndgan.nn.kernel.Initializer;
import org.asyndgan.nn.layer.Conv2d.Geometry;
import org.asyndgan.nn.layer.Dropout;

/**
 * The default generator, which adds a residual r to a painting p, as in SimGAN (Shrivastava et al. 2017):
 * ŷ = clip(p + r, −1, 1), all [B, C, H, W]. H and W must be divisible by 8.
 *
 * <p>The network is a small U-Net with additive skips. It has no normalisation, which would remove the painting's
 * brightness and contrast, and it starts close to r = 0. It sees the painting's soft mask after a further blur, so
 * that it cannot mark the exact border of a label.
 */
public record Refiner(GeneratorArchitecture.Options options) implements GeneratorArchitecture {

    private static final String PAINTING = "painting";
    private static final String MASK = "mask";
    private static final String SITE = "site";
    private static final String RESIDUAL = "residual";

    private static final int DETAIL_MAPS = 8;
    private static final int HEAD_MAPS = 16;

    /** The weight of the squared shift of each class's mean. */
    private static final double MEAN_PENALTY = 1;

    /** The weight of the mean squared residual. It also brings back clipped pixels, which get no other gradient. */
    private static final double PIXEL_PENALTY = 0.1;

    @Override
    public boolean paints() {
        return true;
    }

    @Override
    public NamedTensors inputs(Condition condition) {
        NamedTensors inputs = NamedTensors.of(PAINTING, condition.painting()).with(MASK, condition.mask());
        int length = options.siteCode();
        return length == 0 ? inputs : inputs.with(SITE, condition.siteCode().times(1 / Math.sqrt(length)));
    }

    @Override
    public int sizeMultiple() {
        return 8;
    }

    @Override
    public void forward(Graph graph) {
        int width = options.width();
        Value painting = graph.input(PAINTING, options.channels());
        Value full = painting.plus(painting)
                .concat(graph.input(MASK, options.classes()).blur(1));
        if (options.siteCode() > 0) {
            graph.vectorInput(SITE, options.siteCode());
        }

        Value half = styled(graph, full.conv("down.0", width, 4, 2), "site.0").activate(LEAKY_RELU);
        Value quarter = half.conv("down.1", width, 3, 2).activate(LEAKY_RELU);
        Value x = quarter.conv("down.2", 2 * width, 3, 2).activate(LEAKY_RELU);
        for (int block = 0; block < options.blocks(); block++) {
            x = x.conv("block." + block, 2 * width, 3, 1).activate(LEAKY_RELU);
            if (options.dropout() > 0) {
                x = x.apply(new Dropout(options.dropout(), block));
            }
        }
        x = x.conv("up.2", width, 3, 1).upsample().blur(0.5f).plus(quarter);
        x = x.conv("up.1", width, 3, 1).activate(LEAKY_RELU).upsample().blur(1).plus(half);
        x = x.conv("up.0", DETAIL_MAPS, 3, 1).upsample().blur(0.3f);
        x = styled(graph, full.concat(x).conv("head.0", HEAD_MAPS, 1, 1), "site.1")
                .activate(LEAKY_RELU);

        Value residual = x.conv(
                "head.1", Geometry.reflected(HEAD_MAPS, options.channels(), 3), new Initializer.Normal(0, 0.001));
        graph.output(RESIDUAL, residual);
        graph.output(IMAGE, residual.plus(painting).activate(HARD_TANH));
    }

    /** Adds a bias that depends on the site. */
    private Value styled(Graph graph, Value x, String name) {
        return options.siteCode() == 0 ? x : x.plus(graph.inputs().get(SITE).conv(name, x.channels(), 1, 1));
    }

    /**
     * Keeps the variety of the paintings from collapsing. With w the soft mask and r̄_k = Σ w_k r / (Σ w_k + 3), the loss
     * is Σ_k r̄_k² + 0.1 · mean r², averaged over the channels. The sum covers only the measured classes.
     */
    @Override
    public NamedTensors penaltyGradient(Condition condition, NamedTensors outputs) {
        FloatTensor residual = outputs.get(RESIDUAL);
        float[] gradient = residual.times(2 * PIXEL_PENALTY / residual.size()).toArray();
        for (int k = 0; k < options.classes(); k++) {
            FloatTensor weights = condition.mask().channels(k, k + 1);
            for (int c = 0; c < options.channels(); c++) {
                if (condition.isMeasured().test(k, c)) {
                    addMeanGradient(weights, residual, c * weights.size(), gradient);
                }
            }
        }
        return NamedTensors.of(RESIDUAL, FloatTensor.adopt(gradient, residual.shape()));
    }

    private void addMeanGradient(FloatTensor weights, FloatTensor residual, int first, float[] gradient) {
        double area = 3;
        double sum = 0;
        for (int p = 0; p < weights.size(); p++) {
            area += weights.at(p);
            sum += weights.at(p) * residual.at(first + p);
        }
        float factor = (float) (2 * MEAN_PENALTY * sum / (area * area * options.channels()));
        for (int p = 0; p < weights.size(); p++) {
            gradient[first + p] += factor * weights.at(p);
        }
    }
}
