package org.asyndgan.nn.architecture;

import org.asyndgan.nn.graph.Graph;
import org.asyndgan.nn.graph.Value;
import org.asyndgan.nn.kernel.Initializer;
import org.asyndgan.nn.layer.Activation;
import org.asyndgan.nn.layer.Conv2d.Geometry;
import org.asyndgan.nn.layer.Noise;
import org.asyndgan.nn.network.Architecture;

/**
 * A multilayer perceptron, applied to each position independently: [B, I, H, W] → [B, O, H, W].
 *
 * <p>Linear layers are 1 × 1 convolutions, each but the last followed by leaky ReLU.
 *
 * @param inputs input features, at least 1
 * @param noise standard normal features appended to the input; 0 for none
 * @param width of each hidden layer
 * @param layers hidden layers, at least 1
 * @param outputs output features, at least 1
 * @param bounded whether tanh is applied to the output
 */
public record Perceptron(int inputs, int noise, int width, int layers, int outputs, boolean bounded)
        implements Architecture {

    public Perceptron {
        if (inputs < 1 || noise < 0 || width < 1 || layers < 1 || outputs < 1) {
            throw new IllegalArgumentException("A perceptron needs at least 1 input, width 1, 1 layer, 1 output and"
                    + " no negative noise, but has " + inputs + ", " + width + ", " + layers + ", " + outputs + " and "
                    + noise);
        }
    }

    @Override
    public void forward(Graph graph) {
        named("input", "output").forward(graph);
    }

    /** Returns this network with other tensor names, so that it can replace a generator or a discriminator. */
    public Architecture named(String input, String output) {
        return graph -> graph.output(output, apply(graph.input(input, inputs)));
    }

    private Value apply(Value input) {
        Value x = noise > 0 ? input.apply(new Noise(noise, 0)) : input;
        for (int layer = 0; layer < layers; layer++) {
            x = linear(x, layer, width).activate(Activation.LEAKY_RELU);
        }
        x = linear(x, layers, outputs);
        return bounded ? x.activate(Activation.TANH) : x;
    }

    /** Initialises weights from N(0, 2 / fan-in) (He et al. 2015). */
    private static Value linear(Value x, int number, int features) {
        var weights = new Initializer.Normal(0, Math.sqrt(2.0 / x.channels()));
        return x.conv("linear." + number, Geometry.same(x.channels(), features, 1), weights);
    }
}
