package org.asyndgan.nn.graph;

import org.asyndgan.nn.kernel.Initializer;
import org.asyndgan.nn.kernel.ParameterVector;
import org.asyndgan.nn.layer.Activation;
import org.asyndgan.nn.layer.Add;
import org.asyndgan.nn.layer.AveragePool;
import org.asyndgan.nn.layer.BinomialFilter;
import org.asyndgan.nn.layer.Concat;
import org.asyndgan.nn.layer.Conv2d;
import org.asyndgan.nn.layer.Conv2d.Geometry;
import org.asyndgan.nn.layer.InstanceNorm;
import org.asyndgan.nn.layer.Layer;
import org.asyndgan.nn.layer.MaxPool;
import org.asyndgan.nn.layer.Pointwise;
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

    /** Declares and applies an {@link InstanceNorm}. */
    public Value norm(String name, Activation activation, Initializer scales) {
        return apply(new InstanceNorm(parameters(), name, channels, activation, scales));
    }

    public Value activate(Activation activation) {
        return apply(new Pointwise(activation));
    }

    /** Adds a value of the same shape, or a vector [B, C, 1, 1] at every pixel. */
    public Value plus(Value other) {
        if (other.channels != channels) {
            throw new IllegalArgumentException("The " + graph.name() + " adds " + other.channels + " channels to "
                    + channels + "; the numbers must agree");
        }
        return graph.add(new Add(), channels, this, other);
    }

    /** Appends the channels of a value of the same height and width. */
    public Value concat(Value other) {
        return graph.add(new Concat(), channels + other.channels, this, other);
    }

    /** Doubles height and width by nearest neighbour. */
    public Value upsample() {
        return graph.add(new Upsample(), channels, this);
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
}
