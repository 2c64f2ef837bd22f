package org.asyndgan.nn.architecture;

import static org.asyndgan.nn.layer.Activation.LEAKY_RELU;

import java.util.Arrays;
import org.asyndgan.base.CounterRandom;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.nn.graph.Graph;
import org.asyndgan.nn.graph.NamedTensors;
import org.asyndgan.nn.graph.Value;
import org.asyndgan.nn.kernel.Initializer;
import org.asyndgan.nn.layer.Activation;
import org.asyndgan.nn.layer.Conv2d.Geometry;
import org.asyndgan.nn.layer.Dropout;
import org.asyndgan.nn.network.Muon;
import org.asyndgan.nn.network.Optimizer;
import org.asyndgan.nn.network.Parameters;

/**
 * Generates images [B, C, H, W] in [−1, 1] from one-hot masks [B, K, H, W] alone, as in the paper. H and W must be
 * divisible by 4.
 *
 * <p>It fills each class with a colour that depends on the site, and adds a residual, which convolutions compute
 * from that image and from noise at a quarter of the resolution.
 * The colours start grey, and learn from the discriminators' gradients like all other weights. They make
 * the images follow their masks after a short training, which the paper's {@link ResnetGenerator} does not.
 */
public record DirectGenerator(GeneratorArchitecture.Options options) implements ResidualGenerator {

    private static final String MASK = "mask";
    private static final String SITE = "site";
    private static final String NOISE = "noise";

    private static final int NOISE_MAPS = 4;
    private static final float NOISE_GAIN = 0.2f;
    private static final float RESIDUAL_GAIN = 0.3f;
    private static final double EMBEDDING_DEVIATION = 0.1;

    /** Lets Adam move a colour across its range within a few hundred steps. */
    private static final float COLOUR_GAIN = 3;

    @Override
    public NamedTensors inputs(Condition condition) {
        NamedTensors inputs = NamedTensors.of(MASK, condition.mask()).with(NOISE, noise(condition));
        return options.siteCode() == 0 ? inputs : inputs.with(SITE, condition.scaledSiteCode());
    }

    /** Standard normal noise [1, 4, H, W]. It is constant in blocks of 4 × 4 pixels, because all inputs have one size. */
    private FloatTensor noise(Condition condition) {
        int height = condition.mask().dim(2);
        int width = condition.mask().dim(3);
        int block = sizeMultiple();
        var random = new CounterRandom(condition.seed(), 0);
        float[] values = new float[NOISE_MAPS * height * width];
        for (int row = 0; row < values.length; row += block * width) {
            for (int at = row; at < row + width; at += block) {
                Arrays.fill(values, at, at + block, (float) random.gaussian(at));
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
        Value mask = graph.input(MASK, options.classes());
        Value filled = colours(graph, mask)
                .times(COLOUR_GAIN)
                .activate(Activation.TANH)
                .blur(1);
        Value labels = mask.slice(1, options.classes()).blur(1);
        ResidualGenerator.output(graph, filled, residual(graph, filled.times(2).concat(labels)));
    }

    private Value colours(Graph graph, Value mask) {
        var grey = new Initializer.Constant(0);
        if (options.siteCode() == 0) {
            return mask.conv("colours", Geometry.same(options.classes(), options.channels(), 1), grey);
        }
        Geometry table = Geometry.same(options.siteCode(), options.channels() * options.classes(), 1);
        return mask.mixChannels(graph.vectorInput(SITE, options.siteCode()).conv("colours", table, grey));
    }

    private Value residual(Graph graph, Value full) {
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
        return block(graph, up.plus(half), "high")
                .activate(LEAKY_RELU)
                .conv("head", Geometry.same(halfWidth, 4 * options.channels(), 3), new Initializer.Constant(0))
                .pixelShuffle()
                .times(RESIDUAL_GAIN);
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
}
