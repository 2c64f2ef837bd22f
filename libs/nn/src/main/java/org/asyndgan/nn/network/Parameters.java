package org.asyndgan.nn.network;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.asyndgan.nn.backend.StoredVector;
import org.asyndgan.nn.backend.Weights;
import org.asyndgan.nn.kernel.Parameter;

/**
 * A network's parameters and their gradient, as one flat vector each.
 *
 * <p>The order of the elements is fixed by the network's settings, so a vector taken from one network fits any other of
 * the same settings.
 */
public final class Parameters {

    private final List<Parameter> layout;
    private final int count;
    private final Weights weights;

    /** Describes the weights of a backend by their tensors. */
    public Parameters(List<Parameter> layout, Weights weights) {
        this.layout = layout;
        this.count = layout.stream().mapToInt(Parameter::size).sum();
        this.weights = weights;
    }

    public int count() {
        return count;
    }

    /** Names and shapes of the tensors that make up the vector, in order. */
    public List<Parameter> layout() {
        return layout;
    }

    /** A copy of the values, in the order of {@link #layout()}. */
    public float[] values() {
        return weights.values();
    }

    /** Replaces all values. */
    public void assign(float[] values) {
        weights.assign(requireFit(values));
    }

    /** Replaces all values. Does nothing if the vector is an unchanged copy of the current ones. */
    public void assign(StoredVector values) {
        weights.assign(values);
    }

    /** A copy of the gradient accumulated since {@link #zeroGradients()}. */
    public float[] gradients() {
        return weights.gradients();
    }

    /** Replaces the gradient, in the order of {@link #layout()}. */
    public void assignGradients(float[] gradients) {
        weights.assignGradients(requireFit(gradients));
    }

    public void zeroGradients() {
        weights.zeroGradients();
    }

    /** Scales a finite gradient down to an L2 norm of at most 1, and returns its norm before that. */
    public double clipGradients() {
        double norm = weights.gradientNorm();
        if (norm > 1 && Double.isFinite(norm)) {
            weights.scaleGradients((float) (1 / norm));
        }
        return norm;
    }

    /** Copies the current values within backend memory; the caller closes the copy. */
    public StoredVector stored() {
        return weights.stored();
    }

    /** Moves values to backend memory; the caller must not modify the array afterwards. */
    public StoredVector store(float[] values) {
        return weights.store(requireFit(values));
    }

    private float[] requireFit(float[] values) {
        if (values.length != count) {
            throw new IllegalArgumentException("The network has " + count + " parameters, but " + values.length
                    + " values were given; they come from a network with other settings");
        }
        return values;
    }

    /** The {@link StoredVector#checksum} of the current values. */
    public long checksum() {
        try (StoredVector now = stored()) {
            return now.checksum();
        }
    }

    /** See {@link Weights#moments}. */
    Weights.Moments moments(List<Parameter> muonTensors) {
        return weights.moments(muonTensors);
    }

    /**
     * Names the tensor in which NaN or infinite values originated, as a message suffix in parentheses; empty if none.
     *
     * <p>Backpropagation spreads them to earlier layers, so this is the last tensor with a non-finite gradient. If all
     * gradients are finite, it is the first tensor with a non-finite value.
     */
    public String originOfNonFinite() {
        return nonFinite(gradients())
                .reduce((earlier, later) -> later)
                .map(name -> "gradient of " + name)
                .or(() -> nonFinite(values()).findFirst().map(name -> "value of " + name))
                .map(origin -> " (originating in the " + origin + ")")
                .orElse("");
    }

    private Stream<String> nonFinite(float[] vector) {
        return layout.stream()
                .filter(tensor ->
                        IntStream.range(0, tensor.size()).anyMatch(i -> !Float.isFinite(vector[tensor.offset() + i])))
                .map(Parameter::name);
    }
}
