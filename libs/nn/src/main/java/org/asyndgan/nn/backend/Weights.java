package org.asyndgan.nn.backend;

import java.util.ArrayList;
import java.util.List;
import org.asyndgan.nn.kernel.Parameter;

/** A network's weights and their gradient in backend memory, as one flat vector each. */
public interface Weights {

    /** Returns a token that identifies the values. Every change replaces it; assigning a stored vector restores it. */
    Object content();

    /** A copy of the values, in declaration order. */
    float[] values();

    /** Replaces the weights with a copy of the given values. */
    void assign(float[] values);

    /** A copy of the gradient. */
    float[] gradients();

    /** Replaces the gradient with a copy of the given values. */
    void assignGradients(float[] gradients);

    void zeroGradients();

    /** The L2 norm of the gradient; not finite if any element is not. */
    double gradientNorm();

    void scaleGradients(float factor);

    /** Copies the current values within backend memory. */
    StoredVector stored();

    /** Moves a full weight vector to backend memory; the caller must not modify the array afterwards. */
    StoredVector store(float[] values);

    /** Replaces the values. Does nothing if the vector is an unchanged copy of the current ones. */
    void assign(StoredVector values);

    /**
     * Allocates zeroed moments for one optimiser.
     *
     * @param muonTensors the convolution weights that Muon trains, in declaration order; Adam trains the rest
     */
    Moments moments(List<Parameter> muonTensors);

    /** An optimiser's moments and update rules, in backend memory. No step modifies the gradient. */
    interface Moments {

        /** Takes one step on Adam's tensors. */
        void descend(AdamStep step);

        /** Takes one step on Muon's tensors. */
        void descend(MuonStep step);

        /** Returns a copy of the first moment m. */
        float[] first();

        /** Returns a copy of the second moment v. */
        float[] second();

        /** Restores the first and second moments. */
        void restore(float[] first, float[] second);
    }

    /**
     * One Adam step: m ← β₁m + (1 − β₁)g, v ← β₂v + (1 − β₂)g², θ ← θ − rate · m / (√v · rootFactor + ε).
     *
     * @param rate learning rate with the first moment's bias correction
     * @param rootFactor the second moment's bias correction
     */
    record AdamStep(double beta1, double beta2, double epsilon, double rate, double rootFactor) {}

    /**
     * One Muon step: m ← βm + (1 − β)g, X = m + lookAhead · (g − m), θ ← keep · θ − rate · NS(X / ‖X‖), with the NS of
     * {@link NewtonSchulz}. A convolution's weight is the matrix [kH · kW · in, out].
     */
    record MuonStep(double beta, double lookAhead, double keep, double rate) {}

    /** The elements of a vector from {@code from} (inclusive) to {@code to} (exclusive). */
    record Range(int from, int to) {

        /** Returns the parts of a vector of this length that belong to none of these tensors. Some may be empty. */
        public static List<Range> outside(List<Parameter> tensors, int length) {
            List<Range> ranges = new ArrayList<>();
            int from = 0;
            for (Parameter tensor : tensors) {
                ranges.add(new Range(from, tensor.offset()));
                from = tensor.offset() + tensor.size();
            }
            ranges.add(new Range(from, length));
            return ranges;
        }
    }
}
