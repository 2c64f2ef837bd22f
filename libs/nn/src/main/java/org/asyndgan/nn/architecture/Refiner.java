package org.asyndgan.nn.architecture;

import static org.asyndgan.nn.layer.Activation.HARD_TANH;
import static org.asyndgan.nn.layer.Activation.LEAKY_RELU;

import java.util.Arrays;
import java.util.SplittableRandom;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.nn.graph.Graph;
import org.asyndgan.nn.graph.NamedTensors;
import org.asyndgan.nn.graph.Value;
import org.asyndgan.nn.kernel.Initializer;
import org.asyndgan.nn.layer.Conv2d.Geometry;
import org.asyndgan.nn.layer.Dropout;

/**
 * The default generator, which adds a residual r to an enlarged draft d, as in SimGAN (Shrivastava et al. 2017):
 * ŷ = clip(d + r, −1, 1), all [B, C, H, W]. H and W must be divisible by 4.
 *
 * <p>The network sees the draft and two noise fields, and starts close to r = 0. It sees the mask only if the draft is
 * enlarged more than twice, and so too coarse to hold small structures; otherwise it would draw a rim around organs. It
 * has no normalisation, which would remove the draft's brightness and contrast.
 */
public record Refiner(GeneratorArchitecture.Options options) implements GeneratorArchitecture {

    private static final String DRAFT = "draft";
    private static final String MASK = "mask";
    private static final String NOISE = "noise";
    private static final String SITE = "site";
    private static final String RESIDUAL = "residual";

    private static final int DETAIL_MAPS = 8;
    private static final int HEAD_MAPS = 16;

    /** The number of channels of white noise in the input. */
    public static final int NOISE_FIELDS = 2;

    private static final double NOISE_DEVIATION = 0.3;
    private static final double MAX_ENLARGEMENT_WITHOUT_MASK = 2;

    /** The weight of the loss that keeps the image near its draft. */
    private static final double FIDELITY = 10;

    @Override
    public NamedTensors inputs(Condition condition) {
        SplittableRandom random = new SplittableRandom(condition.seed());
        FloatTensor draft = condition.draft();
        FloatTensor noise = FloatTensor.generate(
                i -> NOISE_DEVIATION * random.nextGaussian(), 1, NOISE_FIELDS, draft.dim(2), draft.dim(3));
        NamedTensors inputs = NamedTensors.of(DRAFT, draft).with(NOISE, noise);
        if (seesMask()) {
            inputs = inputs.with(MASK, condition.mask());
        }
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
        Value draft = graph.input(DRAFT, options.channels());
        // Doubling brings the contrast of a draft closer to that of the other inputs.
        Value full = draft.plus(draft).concat(graph.input(NOISE, NOISE_FIELDS));
        if (seesMask()) {
            full = full.concat(graph.input(MASK, options.classes()).blur(1));
        }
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
        graph.output(IMAGE, residual.plus(draft).activate(HARD_TANH));
    }

    /** Adds a bias that depends on the site. */
    private Value styled(Graph graph, Value x, String name) {
        return options.siteCode() == 0 ? x : x.plus(graph.inputs().get(SITE).conv(name, x.channels(), 1, 1));
    }

    private boolean seesMask() {
        return options.enlargement() > MAX_ENLARGEMENT_WITHOUT_MASK;
    }

    /**
     * Keeps the image near its draft. The loss is 10 times the mean square of r after averaging it over blocks of two by
     * two draft pixels, so finer detail is free.
     */
    @Override
    public NamedTensors penaltyGradient(NamedTensors outputs) {
        FloatTensor residual = outputs.get(RESIDUAL);
        int block = (int) Math.max(2, Math.round(2 * options.enlargement()));
        int height = residual.dim(2);
        int width = residual.dim(3);
        float[] gradient = residual.toArray();
        for (int c = 0; c < residual.dim(1); c++) {
            for (int top = 0; top < height; top += block) {
                for (int left = 0; left < width; left += block) {
                    int first = (c * height + top) * width + left;
                    replaceByMean(gradient, first, width, Math.min(block, height - top), Math.min(block, width - left));
                }
            }
        }
        return NamedTensors.of(
                RESIDUAL, FloatTensor.adopt(gradient, residual.shape()).times(2 * FIDELITY / residual.size()));
    }

    private static void replaceByMean(float[] values, int first, int stride, int rows, int columns) {
        float sum = 0;
        for (int row = 0; row < rows; row++) {
            for (int column = 0; column < columns; column++) {
                sum += values[first + row * stride + column];
            }
        }
        for (int row = 0; row < rows; row++) {
            Arrays.fill(values, first + row * stride, first + row * stride + columns, sum / (rows * columns));
        }
    }
}
