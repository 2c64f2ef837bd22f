package org.asyndgan.nn.network;

import java.util.List;
import org.asyndgan.nn.kernel.Matrix;
import org.asyndgan.nn.kernel.Parameter;

/**
 * Muon (Jordan et al. 2024): Nesterov momentum, orthogonalised per weight matrix. Computes on the heap for all engines.
 *
 * <p>m ← βm + (1 − β)g, X = βm + (1 − β)g and θ ← θ − lr · NS(X / ‖X‖), with β = 0.9. NS is four Newton–Schulz
 * iterations X ← X · (aI + bA + cA²) with A = XᵀX, which move the singular values towards 1. A convolution's weight is
 * the matrix [kH · kW · in, out].
 */
public final class Muon {

    private static final float BETA = 0.9f;
    private static final int ITERATIONS = 4;
    private static final float A = 3.4445f;
    private static final float B = -4.775f;
    private static final float C = 2.0315f;
    private static final double EPSILON = 1e-9;

    private final List<Parameter> tensors;
    private final float[] momentum;

    /** Optimises some tensors of a network that has been opened. */
    public Muon(Parameters parameters, List<Parameter> tensors) {
        this.tensors = List.copyOf(tensors);
        this.momentum = new float[parameters.count()];
    }

    /**
     * Takes one step. Both vectors have the network's layout.
     *
     * @param values θ, of which this optimiser's tensors are updated in place
     */
    public void step(float[] values, float[] gradients, double learningRate) {
        float[] lookAhead = new float[momentum.length];
        for (Parameter tensor : tensors) {
            int from = tensor.offset();
            int to = from + tensor.size();
            for (int i = from; i < to; i++) {
                momentum[i] = BETA * momentum[i] + (1 - BETA) * gradients[i];
                lookAhead[i] = BETA * momentum[i] + (1 - BETA) * gradients[i];
            }
            int outputs = tensor.shape().get(tensor.shape().size() - 1);
            float[] update = orthogonalize(Matrix.copyOf(lookAhead, from, tensor.size() / outputs, outputs), outputs)
                    .values();
            float rate = (float) learningRate;
            for (int i = from; i < to; i++) {
                values[i] -= rate * update[i - from];
            }
        }
    }

    /**
     * Returns NS(X / ‖X‖). Every iteration multiplies X by a polynomial P in A, and A becomes PAP. The iterations
     * therefore run on these small square matrices, and X is multiplied only once.
     */
    private static Matrix orthogonalize(Matrix x, int columns) {
        Matrix gram = x.transposed().times(x);
        double squaredNorm = 0;
        for (int i = 0; i < columns; i++) {
            squaredNorm += gram.values()[i * columns + i];
        }
        float inverseNorm = (float) (1 / (Math.sqrt(squaredNorm) + EPSILON));
        scale(gram, inverseNorm * inverseNorm);
        Matrix polynomial = polynomial(gram, columns);
        Matrix product = polynomial;
        for (int iteration = 1; iteration < ITERATIONS; iteration++) {
            gram = polynomial.times(gram).times(polynomial);
            polynomial = polynomial(gram, columns);
            product = product.times(polynomial);
        }
        scale(product, inverseNorm);
        return x.times(product);
    }

    /** Returns aI + bA + cA². */
    private static Matrix polynomial(Matrix gram, int side) {
        Matrix result = gram.times(gram);
        float[] sum = result.values();
        float[] linear = gram.values();
        for (int i = 0; i < sum.length; i++) {
            sum[i] = B * linear[i] + C * sum[i];
        }
        for (int i = 0; i < side; i++) {
            sum[i * side + i] += A;
        }
        return result;
    }

    private static void scale(Matrix matrix, float factor) {
        float[] values = matrix.values();
        for (int i = 0; i < values.length; i++) {
            values[i] *= factor;
        }
    }

    /** Returns a copy of the momentum, in the network's layout and 0 for other tensors. */
    public float[] momentum() {
        return momentum.clone();
    }

    /** Restores the {@link #momentum()} of a network with the same settings. */
    public void restore(float[] saved) {
        if (saved.length != momentum.length) {
            throw new IllegalArgumentException("Muon's state is for " + saved.length
                    + " parameters, but the network has " + momentum.length + "; it belongs to other settings");
        }
        System.arraycopy(saved, 0, momentum, 0, saved.length);
    }
}
