package org.asyndgan.nn.layer;

/** A layer bound to an input shape. */
public interface Stage {

    /** Holds the result of {@link #forward} and the gradient that {@link #backward} reads. */
    Signal output();

    /**
     * Computes the output's value from the input's.
     *
     * @param sampleSeeds one per sample, or none to turn dropout off
     */
    void forward(long[] sampleSeeds);

    /**
     * Backpropagates the output gradient and may overwrite it. Replaces the input gradient and accumulates parameter
     * gradients.
     */
    void backward(Wanted wanted);

    /** Accumulates one sample's parameter gradients, after a backward pass with {@link Wanted#ROWS}. */
    void addSampleGradients(int row);

    /** Which gradients a backward pass is for. */
    enum Wanted {
        INPUT,
        PARAMETERS,
        BOTH,

        /** Per-sample parameter gradients: the pass only prepares for {@code addSampleGradients}. */
        ROWS;

        public boolean input() {
            return this == INPUT || this == BOTH;
        }

        public boolean parameters() {
            return this == PARAMETERS || this == BOTH;
        }

        /** The request for every stage but the first, which must also produce its input gradient. */
        public Wanted withInput() {
            return parameters() ? BOTH : INPUT;
        }
    }
}
