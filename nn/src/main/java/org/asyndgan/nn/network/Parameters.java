package org.asyndgan.nn.network;

import java.util.List;
import java.util.Optional;
import org.asyndgan.nn.backend.StoredVector;
import org.asyndgan.nn.kernel.Parameter;

/**
 * A network's parameters and their gradient, as one flat vector each.
 *
 * <p>The order of the elements is fixed by the network's settings, so a vector taken from one network fits any other of
 * the same settings.
 */
public interface Parameters {

    int count();

    /** A copy of the values, in the order of {@link #layout()}. */
    float[] values();

    /** Replaces all values. */
    void assign(float[] values);

    /** A copy of the gradient accumulated since {@link #zeroGradients()}. */
    float[] gradients();

    /** Replaces the gradient, in the order of {@link #layout()}. */
    void assignGradients(float[] gradients);

    void zeroGradients();

    /** Copies the current values within backend memory; the caller closes the copy. */
    default StoredVector stored() {
        return StoredVector.onHeap(values());
    }

    /** The {@link StoredVector#checksum} of the current values. */
    default long checksum() {
        try (StoredVector now = stored()) {
            return now.checksum();
        }
    }

    /** Moves values to backend memory; the caller must not modify the array afterwards. */
    default StoredVector store(float[] values) {
        return StoredVector.onHeap(values);
    }

    /** Replaces all values. Does nothing if the vector is an unchanged copy of the current ones. */
    default void assign(StoredVector values) {
        assign(values.asArray());
    }

    /** Names and shapes of the tensors that make up the vector, in order. */
    List<Parameter> layout();

    /**
     * The tensor in which NaN or infinite values originated, if any.
     *
     * <p>Backpropagation spreads them to earlier layers, so this is the last tensor with a non-finite gradient. If all
     * gradients are finite, it is the first tensor with a non-finite value.
     */
    default Optional<NonFinite> firstNonFinite() {
        List<Parameter> layout = layout();
        float[] gradients = gradients();
        for (int i = layout.size() - 1; i >= 0; i--) {
            if (!isFinite(gradients, layout.get(i))) {
                return Optional.of(new NonFinite(layout.get(i).name(), true));
            }
        }
        float[] values = values();
        return layout.stream()
                .filter(tensor -> !isFinite(values, tensor))
                .findFirst()
                .map(tensor -> new NonFinite(tensor.name(), false));
    }

    /** Formats {@link #firstNonFinite} as a message suffix in parentheses; empty if all values are finite. */
    default String originOfNonFinite() {
        return firstNonFinite()
                .map(first -> " (originating in the " + first + ")")
                .orElse("");
    }

    private static boolean isFinite(float[] numbers, Parameter tensor) {
        int end = tensor.offset() + tensor.size();
        for (int i = tensor.offset(); i < end; i++) {
            if (!Float.isFinite(numbers[i])) {
                return false;
            }
        }
        return true;
    }

    /**
     * A tensor that contains NaN or infinity.
     *
     * @param tensor its name
     * @param isGradient whether the gradient is affected, or only the value
     */
    record NonFinite(String tensor, boolean isGradient) {

        /** Returns a phrase for error messages, such as {@code gradient of model.1.weight}. */
        @Override
        public String toString() {
            return (isGradient ? "gradient of " : "value of ") + tensor;
        }
    }
}
