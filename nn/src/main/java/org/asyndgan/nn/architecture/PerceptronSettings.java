package org.asyndgan.nn.architecture;

/**
 * Hyperparameters of a {@link Perceptron}.
 *
 * @param inputs input features, at least 1
 * @param noise standard normal features appended to the input; 0 for none
 * @param width of each hidden layer
 * @param layers hidden layers, at least 1
 * @param outputs output features, at least 1
 * @param bounded whether tanh is applied to the output
 */
public record PerceptronSettings(int inputs, int noise, int width, int layers, int outputs, boolean bounded) {

    public PerceptronSettings {
        if (inputs < 1 || noise < 0 || width < 1 || layers < 1 || outputs < 1) {
            throw new IllegalArgumentException("A perceptron needs at least 1 input, width 1, 1 layer, 1 output and"
                    + " no negative noise, but has " + inputs + ", " + width + ", " + layers + ", " + outputs + " and "
                    + noise);
        }
    }
}
