package org.asyndgan.nn.diffusion;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.Optional;
import org.asyndgan.base.ChannelLimit;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.nn.graph.Graph;
import org.asyndgan.nn.graph.NamedTensors;
import org.asyndgan.nn.graph.Value;
import org.asyndgan.nn.kernel.Initializer;
import org.asyndgan.nn.layer.Activation;
import org.asyndgan.nn.layer.Conv2d;
import org.asyndgan.nn.layer.Conv2d.Geometry;
import org.asyndgan.nn.network.Architecture;
import org.asyndgan.nn.network.Network;

/**
 * A four-level U-Net without normalisation or attention that denoises a whole slice, given its mask, context and noise level σ.
 *
 * <p>It works on the residual r = x − μ, where μ is the image of {@link BodyMeans}. Per pixel it predicts a clean residual c
 * and a weight t in (0, 1) for the noisy one: D(x) = μ + (1 − t) · 0.2 c + t · r. Run it with {@link DenoisingNetwork}.
 *
 * <p>The network sees and predicts the {@link #cosines cosine transform} of the channels: first their mean, and then their
 * differences. The first component is thus a grey image for any C, and t can pass brightness while it removes coloured noise.
 *
 * <p>Only the first convolution sees the labels. A direct path to the output would copy their exact outline into the image.
 *
 * @param channels image channels, C
 * @param labels the number of labelled classes, which are the last channels of a mask
 * @param styles entries of the site embedding; 1 at a site
 */
public record Denoiser(int channels, int labels, int styles) implements Architecture {

    /** Height and width must be multiples of this. */
    public static final int SIZE_MULTIPLE = 16;

    static final String DENOISED = "denoised";

    private static final String RESIDUAL = "residual";
    private static final String NORMALIZED = "normalized";
    private static final String REGIONS = "regions";
    private static final String LABELS = "labels";
    private static final String POSITION = "position";
    private static final String CONTEXT = "context";
    private static final String LEVEL = "level";
    private static final String STYLE = "style";
    private static final String TRUST_OFFSET = "trustOffset";
    private static final String MEANS = "means";
    private static final String FREE = "free";
    private static final String TO_CHANNELS = "toChannels";

    /** The number of feature maps at each level. */
    private static final int[] WIDTHS = {32, 52, 72, 80};

    private static final int EMBEDDING = 64;
    private static final int FREQUENCIES = 8;
    private static final int CONTEXT_MAPS = 3;
    private static final float CONTEXT_GAIN = 2;
    private static final float LABEL_GAIN = 2;

    /** The assumed standard deviation of clean pixels around their mean. */
    private static final float SPREAD = 0.2f;

    /** The noise level at which an untrained network gives the noisy pixel the weight ½. */
    private static final double HALF_TRUST_SIGMA = 0.06;

    public Denoiser {
        if (channels < 1 || channels > ChannelLimit.MAX || labels < 1 || styles < 1) {
            throw new IllegalArgumentException("A denoiser needs 1 to " + ChannelLimit.MAX + " channels, a label and a"
                    + " style, but has " + channels + " channels, " + labels + " labels and " + styles + " styles");
        }
    }

    @Override
    public String name() {
        return "denoiser";
    }

    @Override
    public void forward(Graph graph) {
        Value features = graph.input(NORMALIZED, channels).concat(graph.input(REGIONS, BodyMeans.REGIONS));
        Value level = linear(graph.vectorInput(LEVEL, 2 * FREQUENCIES), "level", EMBEDDING, 1)
                .silu();
        var table = new Initializer.Normal(0, 0.1);
        Value style = graph.vectorInput(STYLE, styles)
                .apply(new Conv2d(graph.parameters(), "style", Geometry.same(styles, EMBEDDING, 1), false, table));
        Value embedding = style.plus(level);

        Value place = graph.input(POSITION, 2).concat(graph.input(CONTEXT, CONTEXT_MAPS));
        Deque<Value> levels =
                encode(features.concat(graph.input(LABELS, labels)).concat(place), embedding);
        Value summary = linear(levels.element().globalAveragePool(), "context", EMBEDDING, 1)
                .activate(Activation.TANH);
        Value decoderEmbedding = summary.times(0.5f).plus(embedding);
        Value hidden = decode(levels, decoderEmbedding);
        Value head = conv(hidden, "head", Geometry.same(hidden.channels(), 8 * channels, 3), 0, 0)
                .pixelShuffle();
        Value mix = linear(decoderEmbedding, "mix", 2 * channels * features.channels(), 0);
        Value prediction = head.plus(features.mixChannels(mix.times(0.3f)));

        Value clean = prediction.slice(0, channels).times(SPREAD);
        Value trust = prediction
                .slice(channels, 2 * channels)
                .plus(graph.vectorInput(TRUST_OFFSET, channels))
                .activate(Activation.SIGMOID);
        Value components =
                graph.input(RESIDUAL, channels).minus(clean).times(trust).plus(clean);
        Value residual = components.mixChannels(graph.vectorInput(TO_CHANNELS, channels * channels));
        graph.output(DENOISED, residual.times(graph.input(FREE, channels)).plus(graph.input(MEANS, channels)));
    }

    /** Returns the feature maps of each level, the coarsest first. The finest has half the input's size. */
    private static Deque<Value> encode(Value input, Value embedding) {
        Deque<Value> levels = new ArrayDeque<>();
        Value x = conv(input, "stem", Geometry.strided(input.channels(), WIDTHS[0], 4, 2, 1), 1, 1);
        levels.push(block(x, "encoder.0", embedding));
        for (int depth = 1; depth < WIDTHS.length; depth++) {
            var geometry = Geometry.strided(WIDTHS[depth - 1], WIDTHS[depth], 2, 2, 0);
            x = conv(levels.element(), "down." + (depth - 1), geometry, 1, 1);
            levels.push(block(x, "encoder." + depth, embedding));
        }
        return levels;
    }

    private static Value decode(Deque<Value> levels, Value embedding) {
        Value x = levels.pop();
        for (int depth = WIDTHS.length - 2; depth >= 0; depth--) {
            x = linear(x, "up." + depth, WIDTHS[depth], 1).upsample().plus(levels.pop());
            x = block(x, "decoder." + depth, embedding);
        }
        return x;
    }

    private static Value block(Value x, String name, Value embedding) {
        var geometry = Geometry.same(x.channels(), x.channels(), 3);
        Value modulation = linear(embedding, name + ".modulation", 2 * x.channels(), 1);
        Value hidden = conv(x, name + ".first", geometry, 1, 1).filmSilu(modulation);
        return conv(hidden, name + ".second", geometry, 0.1, 1).plus(x);
    }

    private static Value linear(Value x, String name, int outputs, double gain) {
        return conv(x, name, Geometry.same(x.channels(), outputs, 1), gain, gain);
    }

    /** With gains of 1 this is PyTorch's default initialisation, uniform in ±1 / √fan-in. */
    private static Value conv(Value x, String name, Geometry geometry, double weightGain, double biasGain) {
        double bound = 1 / (geometry.kernel() * Math.sqrt(geometry.inputs()));
        var weights = new Initializer.Uniform(weightGain * bound);
        var biases = new Initializer.Uniform(biasGain * bound);
        return x.apply(new Conv2d(x.parameters(), name, geometry, weights, Optional.of(biases)));
    }

    /** Computes the graph's inputs. */
    NamedTensors inputs(NoisyBatch batch) {
        FloatTensor images = batch.images();
        int size = batch.size();
        int classes = batch.masks().dim(1);
        if (images.dim(2) % SIZE_MULTIPLE != 0 || images.dim(3) % SIZE_MULTIPLE != 0) {
            throw new IllegalArgumentException(
                    "The denoiser was given " + images + "; height and width must be multiples of " + SIZE_MULTIPLE);
        }
        FloatTensor cosines = cosines();
        FloatTensor residual = Diffusion.mixed(images.plus(-1, batch.means()), cosines.times(1.0 / channels));
        float[] sigmas = componentSigmas(batch);
        FloatTensor free = free(batch);
        return NamedTensors.of(RESIDUAL, residual)
                .with(NORMALIZED, normalized(residual, free, sigmas))
                .with(REGIONS, batch.regions())
                .with(LABELS, batch.masks().channels(classes - labels, classes).times(LABEL_GAIN))
                .with(POSITION, position(size, images.dim(2), images.dim(3)))
                .with(CONTEXT, batch.context().times(CONTEXT_GAIN))
                .with(LEVEL, levelFeatures(sigmas))
                .with(STYLE, oneHot(batch.styles()))
                .with(TRUST_OFFSET, FloatTensor.generate(i -> trustOffset(sigmas[i / channels]), size, channels, 1, 1))
                .with(MEANS, batch.means())
                .with(FREE, free)
                .with(
                        TO_CHANNELS,
                        FloatTensor.generate(i -> cosines.at(i % cosines.size()), size, cosines.size(), 1, 1));
    }

    /** Converts ∂L/∂D into ∂L/∂x, both [B, C, H, W], after the network's forward pass of this batch. */
    FloatTensor imageGradient(Network network, NoisyBatch batch, FloatTensor ofDenoised) {
        NamedTensors outputs = NamedTensors.of(DENOISED, ofDenoised);
        FloatTensor ofResidual = normalized(
                        network.inputGradient(NORMALIZED, outputs), free(batch), componentSigmas(batch))
                .plus(1, network.inputGradient(RESIDUAL, outputs));
        FloatTensor cosines = cosines();
        return Diffusion.mixed(
                ofResidual,
                FloatTensor.generate(
                        i -> cosines.at(i % channels * channels + i / channels) / channels, channels, channels));
    }

    /**
     * Returns the weight of each component in each channel, [C, C]: the DCT-II basis, scaled so that component 0 has the
     * weight 1. Its transpose, divided by C, is its inverse. Independent noise σ in the channels is σ / √C in the components.
     */
    private FloatTensor cosines() {
        return FloatTensor.generate(
                i -> i % channels == 0
                        ? 1
                        : Math.sqrt(2)
                                * StrictMath.cos(
                                        Math.PI * (Math.floorDiv(i, channels) + 0.5) * (i % channels) / channels),
                channels,
                channels);
    }

    /** The noise level of each sample's components. */
    private float[] componentSigmas(NoisyBatch batch) {
        return FloatTensor.of(batch.sigmas(), batch.size())
                .times(1 / Math.sqrt(channels))
                .toArray();
    }

    /** Returns 1 − fixed, repeated for each channel. */
    private static FloatTensor free(NoisyBatch batch) {
        float[] free = Diffusion.perChannel(batch.fixed(), batch.images());
        for (int i = 0; i < free.length; i++) {
            free[i] = 1 - free[i];
        }
        return FloatTensor.adopt(free, batch.images().shape());
    }

    /** Scales the residual to unit variance, and zeroes it at fixed pixels. */
    private static FloatTensor normalized(FloatTensor residual, FloatTensor free, float[] sigmas) {
        float[] values = residual.toArray();
        int length = values.length / sigmas.length;
        for (int row = 0; row < sigmas.length; row++) {
            float scale = (float) (1 / Math.sqrt(sigmas[row] * sigmas[row] + SPREAD * SPREAD));
            for (int i = row * length; i < (row + 1) * length; i++) {
                values[i] *= scale * free.at(i);
            }
        }
        return FloatTensor.adopt(values, residual.shape());
    }

    /** Returns each pixel's column and row, from −1 to 1, as [B, 2, H, W]. */
    private static FloatTensor position(int batch, int height, int width) {
        int plane = height * width;
        float[] values = new float[batch * 2 * plane];
        for (int column = 0; column < width; column++) {
            values[column] = 2f * column / (width - 1) - 1;
        }
        for (int line = 0; line < height; line++) {
            System.arraycopy(values, 0, values, line * width, width);
            Arrays.fill(values, plane + line * width, plane + (line + 1) * width, 2f * line / (height - 1) - 1);
        }
        for (int row = 1; row < batch; row++) {
            System.arraycopy(values, 0, values, row * 2 * plane, 2 * plane);
        }
        return FloatTensor.adopt(values, batch, 2, height, width);
    }

    /** Returns the sines and then the cosines of k / 6 · log σ, for k = 1 … 8. */
    private static FloatTensor levelFeatures(float[] sigmas) {
        float[] values = new float[sigmas.length * 2 * FREQUENCIES];
        for (int row = 0; row < sigmas.length; row++) {
            for (int k = 0; k < FREQUENCIES; k++) {
                double angle = StrictMath.log(sigmas[row]) * (k + 1) / 6;
                values[2 * row * FREQUENCIES + k] = (float) StrictMath.sin(angle);
                values[(2 * row + 1) * FREQUENCIES + k] = (float) StrictMath.cos(angle);
            }
        }
        return FloatTensor.adopt(values, sigmas.length, 2 * FREQUENCIES, 1, 1);
    }

    private FloatTensor oneHot(int[] styleOfRow) {
        if (Arrays.stream(styleOfRow).anyMatch(style -> style < 0 || style >= styles)) {
            throw new IllegalArgumentException("The denoiser has the styles 0 to " + (styles - 1) + ", but was given "
                    + Arrays.toString(styleOfRow));
        }
        return FloatTensor.generate(i -> styleOfRow[i / styles] == i % styles ? 1 : 0, styleOfRow.length, styles, 1, 1);
    }

    private static double trustOffset(double sigma) {
        return 1.5 * StrictMath.log(HALF_TRUST_SIGMA / sigma);
    }
}
