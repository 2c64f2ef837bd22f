package org.asyndgan.nn.backend;

/** A network's weights and their gradient in backend memory, as one flat vector each. */
public interface Weights {

    /** Identity token of the values: replaced on every change, restored when a stored vector is assigned. */
    Object content();

    /** A copy of the values, in declaration order. */
    float[] values();

    /** Copies in one value per weight. */
    void assign(float[] values);

    /** A copy of the gradient. */
    float[] gradients();

    /** Copies in one gradient element per weight. */
    void assignGradients(float[] gradients);

    void zeroGradients();

    /** Copies the current values within backend memory. */
    StoredVector stored();

    /** Moves one value per weight to backend memory; the caller must not modify the array afterwards. */
    StoredVector store(float[] values);

    /** Replaces the values. Does nothing if the vector is an unchanged copy of the current ones. */
    void assign(StoredVector values);

    /** Allocates zeroed Adam moments for one optimiser. */
    Moments moments();

    /** Adam's moments and update rule (Kingma and Ba 2015), in backend memory. */
    interface Moments {

        /** Takes one step; does not modify the gradient. */
        void descend(AdamStep step);

        /** A copy of m. */
        float[] first();

        /** A copy of v. */
        float[] second();

        /** Restores m and v. */
        void restore(float[] first, float[] second);
    }

    /**
     * m ← β₁m + (1 − β₁)g, v ← β₂v + (1 − β₂)g², θ ← θ − rate · m / (√v · rootFactor + ε).
     *
     * @param rate learning rate with the first moment's bias correction
     * @param rootFactor the second moment's bias correction
     */
    record AdamStep(double beta1, double beta2, double epsilon, double rate, double rootFactor) {}
}
