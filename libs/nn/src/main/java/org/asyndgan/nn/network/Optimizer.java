package org.asyndgan.nn.network;

/** Updates a network's parameters from their accumulated gradient. */
public interface Optimizer {

    /** Takes one step; does not zero the gradient. */
    void step(double learningRate);

    /** A copy of the optimiser state. */
    AdamState state();

    /** Restores a {@link #state()} from a network with the same settings. */
    void restore(AdamState state);
}
