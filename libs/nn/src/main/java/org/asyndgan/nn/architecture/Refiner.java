package org.asyndgan.nn.architecture;

import java.util.Optional;
import java.util.SplittableRandom;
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
 * The default generator, which gives an enlarged draft d the texture of a site: ŷ = clip(d + r, −1, 1), all [B, C, H, W].
 *
 * <p>The residual r is a weighted sum of fixed maps: two frequency bands of the draft, which sharpen or soften it, and two
 * of white noise, which add grain. A perceptron chooses the weights for each pixel, from the site and from the draft there.
 * No spatial filter is learnt. A discriminator that misses fine detail drives such filters to amplify one frequency, which
 * gives hatching, and their zero padding gives lines along the borders.
 *
 * <p>If the draft is too coarse to hold the thinnest class, the bands of the mask are added too. Otherwise the refiner must
 * not see the mask, because it would add a rim around organs.
 */
public record Refiner(GeneratorArchitecture.Options options) implements ResidualGenerator {

    private static final String DRAFT = "draft";
    private static final String MASK = "mask";
    private static final String SITE = "site";
    private static final String NOISE = "noise";

    /** Brings the bands of a draft to about the range of the draft itself. */
    private static final float DETAIL_GAIN = 10;

    /** The same for the bands of a mask, and for the coarser band of the noise. */
    private static final float BAND_GAIN = 3;

    /** Fine detail up to this size has a weight of its own, so that a draft can lose its grain and keep its edges. */
    private static final float MAX_FAINT_DETAIL = 0.05f;

    /** Lets Adam move the weights of the bands across their ranges within a few hundred steps. */
    private static final float HEAD_GAIN = 8;

    /** The grain has the deviation 0.1 · softplus(head − 3.5), so it starts below one grey level. */
    private static final float GRAIN = 0.1f;

    private static final float GRAIN_OFFSET = -3.5f;

    /** The grain grows with the brightness, and has this share of its strength at mid-grey where the draft is black. */
    private static final float GRAIN_ON_BLACK = 0.1f;

    private static final float OUTLINE_GAIN = 0.3f;

    /** The passes of the binomial filter between the fine band and the end of the coarse one. */
    private static final int COARSE_PASSES = 5;

    /** Limits the graph's size for very large images. */
    private static final int MAX_MASK_PASSES = 26;

    @Override
    public NamedTensors inputs(Condition condition) {
        NamedTensors inputs = NamedTensors.of(DRAFT, condition.draft()).with(NOISE, noise(condition));
        if (options.seesMask()) {
            inputs = inputs.with(MASK, condition.mask().channels(1, options.classes()));
        }
        return options.siteCode() == 0 ? inputs : inputs.with(SITE, condition.scaledSiteCode());
    }

    private FloatTensor noise(Condition condition) {
        FloatTensor draft = condition.draft();
        var random = new SplittableRandom(condition.seed());
        return FloatTensor.generate(i -> random.nextGaussian(), 1, grainChannels(), draft.dim(2), draft.dim(3));
    }

    /** Red, green and blue share their grain, so that it adds no colours. Other channels are separate measurements. */
    private int grainChannels() {
        return options.isRgb() ? 1 : options.channels();
    }

    @Override
    public int sizeMultiple() {
        return 1;
    }

    @Override
    public void forward(Graph graph) {
        Value draft = graph.input(DRAFT, options.channels());
        Bands detail = Bands.of(draft);
        Bands noise = Bands.of(graph.input(NOISE, grainChannels()));
        Optional<Value> outlines = options.seesMask() ? Optional.of(outlines(graph)) : Optional.empty();

        Value features = draft.times(2).concat(detail.both().times(DETAIL_GAIN).activate(Activation.HARD_TANH));
        Value hidden = perceptron(graph, outlines.map(features::concat).orElse(features));

        Value grain = grain(hidden, "grain.fine", noise.fine())
                .plus(grain(hidden, "grain.coarse", noise.coarse().times(BAND_GAIN)));
        if (options.isRgb()) {
            grain = grain.concat(grain).concat(grain);
        }
        Value faint = detail.fine()
                .times(1 / MAX_FAINT_DETAIL)
                .activate(Activation.HARD_TANH)
                .times(MAX_FAINT_DETAIL);
        Value residual = sharpening(hidden, "sharpness.faint", faint)
                .plus(sharpening(hidden, "sharpness.edges", detail.fine().minus(faint)))
                .plus(sharpening(hidden, "sharpness.coarse", detail.coarse()))
                .plus(grain.times(detail.rest().plus(1 + GRAIN_ON_BLACK)));
        if (outlines.isPresent()) {
            residual = residual.plus(thinClasses(hidden, outlines.get()));
        }
        ResidualGenerator.output(graph, draft, residual);
    }

    /** Splits each class of the mask into three bands, and a rest that is about as blurred as the draft. */
    private Value outlines(Graph graph) {
        Bands mask = Bands.of(graph.input(MASK, options.classes() - 1).blur(1));
        double passes = options.enlargement() * options.enlargement() / 2;
        Value rest = blurred(mask.rest(), (int) Math.min(MAX_MASK_PASSES, Math.ceil(passes)));
        return mask.both().concat(mask.rest().minus(rest)).times(BAND_GAIN).concat(rest);
    }

    private Value perceptron(Graph graph, Value features) {
        Optional<Value> site =
                options.siteCode() > 0 ? Optional.of(graph.vectorInput(SITE, options.siteCode())) : Optional.empty();
        Value hidden = layer(features, site, "layer.0");
        for (int block = 1; block < options.blocks(); block++) {
            hidden = layer(hidden, site, "layer." + block).plus(hidden);
        }
        return options.dropout() > 0 ? hidden.apply(new Dropout(options.dropout(), 0)) : hidden;
    }

    /** A layer whose bias depends on the site. It works at full resolution, and so has only half of the width. */
    private Value layer(Value x, Optional<Value> site, String name) {
        int width = (options.width() + 1) / 2;
        Value sum = x.smallConv(name, width, 1, 1);
        if (site.isPresent()) {
            Geometry embedding = Geometry.same(options.siteCode(), width, 1);
            sum = sum.plus(site.get()
                    .conv(name + ".site", embedding, new Initializer.Normal(0, 0.1))
                    .times(HEAD_GAIN));
        }
        return sum.activate(Activation.LEAKY_RELU);
    }

    /** Weights a band of the draft by −1 to 1, so that it can at most vanish or double. */
    private static Value sharpening(Value hidden, String name, Value band) {
        return head(hidden, name, band.channels())
                .activate(Activation.SIGMOID)
                .times(2)
                .plus(-1)
                .times(band);
    }

    private static Value grain(Value hidden, String name, Value band) {
        return head(hidden, name, band.channels())
                .plus(GRAIN_OFFSET)
                .softplus()
                .times(GRAIN)
                .times(band);
    }

    private static Value head(Value hidden, String name, int outputs) {
        return hidden.conv(name, Geometry.same(hidden.channels(), outputs, 1), new Initializer.Constant(0))
                .times(HEAD_GAIN);
    }

    /** Has no bias, so it adds nothing far from the labels. */
    private Value thinClasses(Value hidden, Value outlines) {
        var small = new Initializer.Uniform(1 / Math.sqrt(outlines.channels()));
        return outlines.unbiasedConv("outlines", hidden.channels(), 1, small)
                .times(hidden)
                .unbiasedConv("contrast", options.channels(), 1, new Initializer.Constant(0))
                .times(OUTLINE_GAIN);
    }

    /** Each pass adds ½ to the variance of the filter. */
    private static Value blurred(Value maps, int passes) {
        Value result = maps;
        for (int pass = 0; pass < passes; pass++) {
            result = result.blur(1);
        }
        return result;
    }

    @Override
    public Optimizer optimizer(Parameters parameters) {
        return Muon.adversarial(parameters, "(layer\\.\\d+|outlines)\\.weight", RELATIVE_MUON_RATE);
    }

    /** Maps as the sum of their detail of about one pixel, that of about three, and a smooth rest. */
    private record Bands(Value fine, Value coarse, Value rest) {

        static Bands of(Value maps) {
            Value smooth = maps.blur(1);
            Value rest = blurred(smooth, COARSE_PASSES);
            return new Bands(maps.minus(smooth), smooth.minus(rest), rest);
        }

        Value both() {
            return fine.concat(coarse);
        }
    }
}
