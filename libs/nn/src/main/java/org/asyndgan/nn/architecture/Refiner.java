package org.asyndgan.nn.architecture;

import static org.asyndgan.nn.layer.Activation.HARD_TANH;
import static org.asyndgan.nn.layer.Activation.LEAKY_RELU;

import java.util.Arrays;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.nn.graph.Graph;
import org.asyndgan.nn.graph.NamedTensors;
import org.asyndgan.nn.graph.Value;
import org.asyndgan.nn.kernel.CounterRandom;
import org.asyndgan.nn.kernel.Initializer;
import org.asyndgan.nn.layer.Conv2d.Geometry;
import org.asyndgan.nn.layer.Dropout;
import org.asyndgan.nn.network.Muon;
import org.asyndgan.nn.network.Optimizer;
import org.asyndgan.nn.network.Parameters;

/**
 * The default generator, which adds a residual r to an enlarged draft d, as in SimGAN (Shrivastava et al. 2017):
 * ŷ = clip(d + r, −1, 1), all [B, C, H, W]. H and W must be divisible by 4.
 *
 * <p>Its residual blocks work at a quarter of the resolution, and the noise enters there, so that it becomes structure
 * instead of grain. The network starts at r = 0. It should see the mask only if the draft is too coarse to hold the thinnest
 * class; otherwise it would draw a rim around organs. It has no normalisation, which would
 * remove the draft's brightness and contrast.
 */
public record Refiner(GeneratorArchitecture.Options options) implements GeneratorArchitecture {

    private static final String DRAFT = "draft";
    private static final String MASK = "mask";
    static final String SITE = "site";
    private static final String NOISE = "noise";
    private static final String RESIDUAL = "residual";

    private static final int NOISE_MAPS = 4;
    private static final float NOISE_GAIN = 0.2f;
    private static final float RESIDUAL_GAIN = 0.3f;
    private static final double EMBEDDING_DEVIATION = 0.1;

    /** Muon's learning rate is 0.003 by default. */
    private static final double RELATIVE_MUON_RATE = 6;

    /** The weight of the loss on the residual's block means, and the side of a block in pixels of the draft. */
    private static final double COARSE_WEIGHT = 3;

    private static final int COARSE_SIDE = 8;

    @Override
    public NamedTensors inputs(Condition condition) {
        NamedTensors inputs = NamedTensors.of(DRAFT, condition.draft());
        if (options.seesMask()) {
            inputs = inputs.with(MASK, condition.mask().channels(1, options.classes()));
        }
        return withNoiseAndSite(inputs, condition);
    }

    /** Adds the noise, and the input {@link #SITE} if the run has a site code. */
    NamedTensors withNoiseAndSite(NamedTensors inputs, Condition condition) {
        int length = options.siteCode();
        NamedTensors noisy = inputs.with(NOISE, noise(condition));
        return length == 0 ? noisy : noisy.with(SITE, condition.siteCode().times(1 / Math.sqrt(length)));
    }

    /** Standard normal noise [1, 4, H, W]. It is constant in blocks of 4 × 4 pixels, because all inputs have one size. */
    private FloatTensor noise(Condition condition) {
        int height = condition.mask().dim(2);
        int width = condition.mask().dim(3);
        int block = sizeMultiple();
        var below = new CounterRandom(condition.seed(), (long) condition.height());
        var above = new CounterRandom(condition.seed(), (long) condition.height() + 1);
        double ofAbove = StrictMath.sin(condition.height() % 1 * Math.PI / 2);
        double ofBelow = Math.sqrt(1 - ofAbove * ofAbove);
        float[] values = new float[NOISE_MAPS * height * width];
        for (int row = 0; row < values.length; row += block * width) {
            for (int at = row; at < row + width; at += block) {
                Arrays.fill(
                        values, at, at + block, (float) (ofBelow * below.gaussian(at) + ofAbove * above.gaussian(at)));
            }
            for (int copy = 1; copy < block; copy++) {
                System.arraycopy(values, row, values, row + copy * width, width);
            }
        }
        return FloatTensor.adopt(values, 1, NOISE_MAPS, height, width);
    }

    @Override
    public int sizeMultiple() {
        return 4;
    }

    @Override
    public void forward(Graph graph) {
        Value draft = graph.input(DRAFT, options.channels());
        // Doubling brings the contrast of a draft closer to that of the mask.
        Value full = draft.times(2);
        if (options.seesMask()) {
            full = full.concat(graph.input(MASK, options.classes() - 1).blur(1));
        }
        if (options.siteCode() > 0) {
            graph.vectorInput(SITE, options.siteCode());
        }
        refine(graph, draft, full);
    }

    /** Declares the layers, which see {@code full} and the graph's input {@link #SITE}, and the outputs r and ŷ. */
    void refine(Graph graph, Value draft, Value full) {
        int width = options.width();
        int halfWidth = (width + 1) / 2;
        Value half = full.smallConv("down.0", halfWidth, 4, 2);
        Value quarter = half.activate(LEAKY_RELU).smallConv("down.1", width, 4, 2);
        Value noise = graph.input(NOISE, NOISE_MAPS).averagePool().averagePool();
        quarter = quarter.plus(noise.times(NOISE_GAIN).smallConv("noise", width, 1, 1));
        for (int block = 0; block < options.blocks(); block++) {
            quarter = block(graph, quarter, "low." + block);
            if (options.dropout() > 0) {
                quarter = quarter.apply(new Dropout(options.dropout(), block));
            }
        }
        Value up = quarter.smallConv("up", halfWidth, 1, 1).upsample().blur(1);
        Value residual = block(graph, up.plus(half), "high")
                .activate(LEAKY_RELU)
                .conv("head", Geometry.same(halfWidth, 4 * options.channels(), 3), new Initializer.Constant(0))
                .pixelShuffle()
                .times(RESIDUAL_GAIN);
        graph.output(RESIDUAL, residual);
        graph.output(IMAGE, residual.plus(draft).activate(HARD_TANH));
    }

    /** A residual block with a bias that depends on the site. */
    private Value block(Graph graph, Value x, String name) {
        Value inner = x.smallConv(name + ".first", x.channels(), 3, 1);
        if (options.siteCode() > 0) {
            Geometry embedding = Geometry.same(options.siteCode(), x.channels(), 1);
            inner = inner.plus(graph.inputs()
                    .get(SITE)
                    .conv(name + ".site", embedding, new Initializer.Normal(0, EMBEDDING_DEVIATION)));
        }
        return inner.activate(LEAKY_RELU)
                .smallConv(name + ".second", x.channels(), 3, 1)
                .plus(x);
    }

    @Override
    public Optimizer optimizer(Parameters parameters) {
        return Muon.adversarial(
                parameters, "(down\\.\\d|noise|up|.*\\.first|.*\\.second)\\.weight", RELATIVE_MUON_RATE);
    }

    @Override
    public double distanceFromDraft(NamedTensors outputs) {
        FloatTensor residual = outputs.get(RESIDUAL);
        return residual.norm() / Math.sqrt(residual.size());
    }

    /**
     * Keeps the image near its draft. The loss is the mean square of r, plus 3 times that of its means over blocks of 8 × 8
     * pixels of the draft, which is an eighth of the image's side by default.
     */
    @Override
    public NamedTensors penaltyGradient(NamedTensors outputs) {
        FloatTensor residual = outputs.get(RESIDUAL);
        int block = (int) Math.max(1, Math.round(COARSE_SIDE * options.enlargement()));
        int height = residual.dim(2);
        int width = residual.dim(3);
        float[] means = residual.toArray();
        for (int c = 0; c < residual.dim(0) * residual.dim(1); c++) {
            for (int top = 0; top < height; top += block) {
                for (int left = 0; left < width; left += block) {
                    int first = (c * height + top) * width + left;
                    replaceByMean(means, first, width, Math.min(block, height - top), Math.min(block, width - left));
                }
            }
        }
        FloatTensor sum = residual.plus(COARSE_WEIGHT, FloatTensor.adopt(means, residual.shape()));
        return NamedTensors.of(RESIDUAL, sum.times(2.0 / residual.size()));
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
