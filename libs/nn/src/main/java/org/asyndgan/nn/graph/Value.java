package org.asyndgan.nn.graph;

import org.asyndgan.nn.kernel.Initializer;
import org.asyndgan.nn.kernel.ParameterVector;
import org.asyndgan.nn.layer.Activation;
import org.asyndgan.nn.layer.Add;
import org.asyndgan.nn.layer.Affine;
import org.asyndgan.nn.layer.AveragePool;
import org.asyndgan.nn.layer.BatchSum;
import org.asyndgan.nn.layer.BinomialFilter;
import org.asyndgan.nn.layer.ChannelMix;
import org.asyndgan.nn.layer.Concat;
import org.asyndgan.nn.layer.Conv2d;
import org.asyndgan.nn.layer.Conv2d.Geometry;
import org.asyndgan.nn.layer.Elementwise;
import org.asyndgan.nn.layer.FilmSilu;
import org.asyndgan.nn.layer.GlobalAveragePool;
import org.asyndgan.nn.layer.InstanceNorm;
import org.asyndgan.nn.layer.Layer;
import org.asyndgan.nn.layer.MaxPool;
import org.asyndgan.nn.layer.Multiply;
import org.asyndgan.nn.layer.PixelShuffle;
import org.asyndgan.nn.layer.Pointwise;
import org.asyndgan.nn.layer.Slice;
import org.asyndgan.nn.layer.Softmax;
import org.asyndgan.nn.layer.Upsample;

/**
 * A symbolic tensor [B, C, H, W], of which only C is known. Applying an operator records it in the {@link Graph} and
 * returns its result. A value may be used any number of times.
 */
public final class Value {

    private final Graph graph;
    private final int channels;

    Value(Graph graph, int channels) {
        this.graph = graph;
        this.channels = channels;
    }

    public int channels() {
        return channels;
    }

    /** The vector in which layers declare their parameters. The order of declaration decides the initial weights. */
    public ParameterVector parameters() {
        return graph.parameters();
    }

    public Value apply(Layer layer) {
        return graph.add(layer, layer.outputChannels(channels), this);
    }

    /** Declares and applies a {@link Conv2d} with a bias. */
    public Value conv(String name, Geometry geometry, Initializer weights) {
        return apply(new Conv2d(parameters(), name, geometry, true, weights));
    }

    /**
     * Declares and applies a zero-padded convolution that divides height and width by its stride. The weights are
     * sampled from {@link Initializer#he}.
     */
    public Value conv(String name, int outputs, int kernel, int stride) {
        Initializer weights = Initializer.he(channels, kernel);
        return conv(name, Geometry.strided(channels, outputs, kernel, stride, (kernel - 1) / 2), weights);
    }

    /** Like {@link #conv(String, int, int, int)}, with the smaller variance of PyTorch's default weights, 1 / (3 · fan-in). */
    public Value smallConv(String name, int outputs, int kernel, int stride) {
        var weights = new Initializer.Normal(0, Math.sqrt(1.0 / (3 * channels * kernel * kernel)));
        return conv(name, Geometry.strided(channels, outputs, kernel, stride, (kernel - 1) / 2), weights);
    }

    /** Declares and applies a zero-padded convolution of stride 1 without a bias, which maps 0 to 0. */
    public Value unbiasedConv(String name, int outputs, int kernel, Initializer weights) {
        return apply(new Conv2d(parameters(), name, Geometry.same(channels, outputs, kernel), false, weights));
    }

    /** Declares and applies an {@link InstanceNorm}. */
    public Value norm(String name, Activation activation, Initializer scales) {
        return apply(new InstanceNorm(parameters(), name, channels, activation, scales));
    }

    public Value activate(Activation activation) {
        return apply(new Pointwise(activation));
    }

    /** Adds a value of the same shape, or a vector [B, C, 1, 1] at every pixel. */
    public Value plus(Value other) {
        require(
                other.channels == channels,
                "adds " + other.channels + " channels to " + channels + "; the numbers must agree");
        return graph.add(new Add(), channels, this, other);
    }

    public Value plus(float offset) {
        return graph.add(new Affine(1, offset), channels, this);
    }

    public Value minus(Value other) {
        return plus(other.times(-1));
    }

    /** Multiplies element-wise by a value of the same shape. */
    public Value times(Value other) {
        require(other.channels == channels, "multiplies " + channels + " channels by " + other.channels);
        return graph.add(new Multiply(), channels, this, other);
    }

    public Value times(float factor) {
        return graph.add(new Affine(factor, 0), channels, this);
    }

    public Value dividedBy(Value other) {
        return times(other.apply(new Elementwise(Elementwise.Kind.RECIPROCAL)));
    }

    public Value dividedBy(long count) {
        return times((float) (1.0 / count));
    }

    public Value square() {
        return times(this);
    }

    public Value log() {
        return apply(new Elementwise(Elementwise.Kind.LOG));
    }

    /** Returns log(1 + eˣ). */
    public Value softplus() {
        return apply(new Elementwise(Elementwise.Kind.SOFTPLUS));
    }

    /** Applies softmax over the channels. */
    public Value softmax() {
        return apply(new Softmax());
    }

    /** Returns x · sigmoid x. */
    public Value silu() {
        return times(activate(Activation.SIGMOID));
    }

    /** Scales and shifts each map by a vector [B, 2C, 1, 1], then applies SiLU; see {@link FilmSilu}. */
    public Value filmSilu(Value modulation) {
        require(
                modulation.channels == 2 * channels,
                "modulates " + channels + " channels by " + modulation.channels + " values instead of twice as many");
        return graph.add(new FilmSilu(), channels, this, modulation);
    }

    /** Multiplies each pixel's channels by its sample's matrix, a vector [B, O · C, 1, 1]; see {@link ChannelMix}. */
    public Value mixChannels(Value weights) {
        require(
                weights.channels % channels == 0,
                "mixes " + channels + " channels by " + weights.channels + " weights, which is not a multiple");
        return graph.add(new ChannelMix(), weights.channels / channels, this, weights);
    }

    /** Returns channels {@code from} (inclusive) to {@code to} (exclusive). */
    public Value slice(int from, int to) {
        require(0 <= from && from < to && to <= channels, "takes channels " + from + " to " + to + " of " + channels);
        return graph.add(new Slice(from), to - from, this);
    }

    /** Appends the channels of a value of the same height and width. */
    public Value concat(Value other) {
        return graph.add(new Concat(), channels + other.channels, this, other);
    }

    /** Doubles height and width by nearest neighbour. */
    public Value upsample() {
        return graph.add(new Upsample(), channels, this);
    }

    /** Doubles height and width by moving four channels into each 2 × 2 block. */
    public Value pixelShuffle() {
        require(channels % 4 == 0, "shuffles " + channels + " channels into pixels, which is not a multiple of 4");
        return graph.add(new PixelShuffle(), channels / 4, this);
    }

    /** Blurs with a 3 × 3 {@link BinomialFilter} and scales. After {@link #upsample} this is bilinear interpolation. */
    public Value blur(float gain) {
        return graph.add(new BinomialFilter(0, gain), channels, this);
    }

    /** Returns gain · (x − blur x), the finest detail. */
    public Value highPass(float gain) {
        return graph.add(new BinomialFilter(gain, -gain), channels, this);
    }

    /** Halves height and width by averaging. */
    public Value averagePool() {
        return graph.add(new AveragePool(), channels, this);
    }

    /** Halves height and width by taking the maximum. */
    public Value maxPool() {
        return apply(new MaxPool());
    }

    /** Returns the mean of each map, as a vector [B, C, 1, 1]. */
    public Value globalAveragePool() {
        return graph.add(new GlobalAveragePool(), channels, this);
    }

    /** Sums each channel over all samples and pixels, to [1, C, 1, 1]. For losses only, because it mixes samples. */
    public Value sumPerChannel() {
        return graph.add(new BatchSum(), channels, this);
    }

    /** Sums all elements, to [1, 1, 1, 1]. For losses only, because it mixes samples. */
    public Value sum() {
        return graph.add(new BatchSum(), 1, this);
    }

    private void require(boolean isValid, String otherwise) {
        if (!isValid) {
            throw new IllegalArgumentException("The " + graph.name() + " " + otherwise);
        }
    }
}
