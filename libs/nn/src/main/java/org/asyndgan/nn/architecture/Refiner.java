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
 * ŷ = clip(p + r, −1, 1), all [B, C, H, W]. H and W must be divisible by 4.
 *
 * <p>The network sees the painting, the mask and two noise fields, and starts close to r = 0. It has no normalisation,
 * which would remove the painting's brightness and contrast. It is shallow on purpose: with a third level, it replaced
 * the texture of brains by a fixed pattern (docs/experiments.md).
 */
public record Refiner(GeneratorArchitecture.Options options) implements GeneratorArchitecture {

    private static final String PAINTING = "painting";
    private static final String MASK = "mask";
    private static final String NOISE = "noise";
    private static final String SITE = "site";
    private static final String RESIDUAL = "residual";

    private static final int DETAIL_MAPS = 8;
    private static final int HEAD_MAPS = 16;

    /** A weak penalty on all pixels, which brings back clipped ones: they get no gradient from the sites. */
    private static final double DECAY = 0.01;

    @Override
    public boolean paints() {
        return true;
    }

    @Override
    public NamedTensors inputs(Condition condition) {
        NamedTensors inputs = NamedTensors.of(PAINTING, condition.painting())
                .with(MASK, condition.mask())
                .with(NOISE, condition.noise());
        int length = options.siteCode();
        return length == 0 ? inputs : inputs.with(SITE, condition.siteCode().times(1 / Math.sqrt(length)));
    }

    @Override
    public int sizeMultiple() {
        return 4;
    }

    @Override
    public void forward(Graph graph) {
        int width = options.width();
        Value painting = graph.input(PAINTING, options.channels());
        // Doubling brings the contrast of a painting closer to that of the other inputs.
        Value full = painting.plus(painting)
                .concat(graph.input(MASK, options.classes()))
                .concat(graph.input(NOISE, Condition.NOISE_FIELDS));
        if (options.siteCode() > 0) {
            graph.vectorInput(SITE, options.siteCode());
        }

        Value half = styled(graph, full.conv("down.0", width, 4, 2), "site.0").activate(LEAKY_RELU);
        Value x = half.conv("down.1", width, 3, 2).activate(LEAKY_RELU);
        for (int block = 0; block < options.blocks(); block++) {
            x = x.conv("block." + block, width, 3, 1).activate(LEAKY_RELU);
            if (options.dropout() > 0) {
                x = x.apply(new Dropout(options.dropout(), block));
            }
        }
        x = x.upsample().blur(1).plus(half);
        x = x.conv("up", DETAIL_MAPS, 3, 1).upsample().blur(0.3f);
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
     * Keeps the variety of the paintings from collapsing. With w the mask and r̄_k = Σ w_k r / (Σ w_k + 3), the loss
     * is Σ_k (r̄_k² + mean w_k r²) + 0.01 mean r², averaged over the channels. The sum covers only the measured classes.
     */
    @Override
    public NamedTensors penaltyGradient(Condition condition, NamedTensors outputs) {
        FloatTensor residual = outputs.get(RESIDUAL);
        float[] gradient = residual.times(2 * DECAY / residual.size()).toArray();
        for (int k = 0; k < options.classes(); k++) {
            FloatTensor weights = condition.mask().channels(k, k + 1);
            for (int c = 0; c < options.channels(); c++) {
                if (condition.isMeasured().test(k, c)) {
                    addClassGradient(weights, residual, c * weights.size(), gradient);
                }
            }
        }
        return NamedTensors.of(RESIDUAL, FloatTensor.adopt(gradient, residual.shape()));
    }

    private void addClassGradient(FloatTensor weights, FloatTensor residual, int first, float[] gradient) {
        double area = 3;
        double sum = 0;
        for (int p = 0; p < weights.size(); p++) {
            area += weights.at(p);
            sum += weights.at(p) * residual.at(first + p);
        }
        float factor = (float) (2 * sum / (area * area * options.channels()));
        float perPixel = 2f / residual.size();
        for (int p = 0; p < weights.size(); p++) {
            gradient[first + p] += weights.at(p) * (factor + perPixel * residual.at(first + p));
        }
    }
}
