package org.asyndgan.nn.layer;

/** A layer bound to an input shape. */
public interface Stage {

    /** Holds the result of {@link #forward} and the gradient that {@link #backward} reads. */
    Signal output();

    /**
     * Computes the output's value from the input's.
     *
     * @param sampleSeeds one per sample, or an empty array to disable dropout
     */
    void forward(long[] sampleSeeds);

    /**
     * Backpropagates the output gradient and may overwrite it. Replaces the input gradient and accumulates parameter
     * gradients.
     */
    void backward(Wanted wanted);

    /** Specifies which gradients a backward pass must compute. */
    enum Wanted {
        INPUT,
        PARAMETERS,
        BOTH;

        public boolean input() {
            return this == INPUT || this == BOTH;
        }

        public boolean parameters() {
            return this == PARAMETERS || this == BOTH;
        }

        /** Returns this request with the input gradient added. */
        public Wanted withInput() {
            return parameters() ? BOTH : INPUT;
        }
    }
}
