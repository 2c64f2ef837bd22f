package org.asyndgan.nn.backend;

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

    /** Copies the current values within backend memory. */
    StoredVector stored();

    /** Moves a full weight vector to backend memory; the caller must not modify the array afterwards. */
    StoredVector store(float[] values);

    /** Replaces the values. Does nothing if the vector is an unchanged copy of the current ones. */
    void assign(StoredVector values);

    /** Allocates zeroed Adam moments for one optimiser. */
    Moments moments();

    /** Adam's moments and update rule (Kingma and Ba 2015), in backend memory. */
    interface Moments {

        /** Takes one step; does not modify the gradient. */
        void descend(AdamStep step);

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
}
