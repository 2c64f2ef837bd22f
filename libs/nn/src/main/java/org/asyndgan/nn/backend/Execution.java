package org.asyndgan.nn.backend;

import org.asyndgan.base.FloatTensor;
import org.asyndgan.nn.graph.NamedTensors;

/**
 * A network instantiated on a backend.
 *
 * <p>Not thread-safe. The caller validates arguments and call order: a backward pass follows a forward pass with
 * unchanged weights, and has a gradient for every output.
 */
public interface Execution extends AutoCloseable {

    /** Runs a forward pass and saves its activations until the next one. */
    NamedTensors forward(NamedTensors inputs, long[] sampleSeeds);

    /** Runs a forward pass without dropout, and saves nothing for a backward pass. */
    NamedTensors predict(NamedTensors inputs);

    /** Protects the last forward pass's activations from being overwritten. Call at most once per pass. */
    Kept keep();

    /** Computes ∂L/∂input from ∂L/∂output for the last forward pass. */
    FloatTensor inputGradient(String input, NamedTensors outputGradients);

    /** Computes ∂L/∂weights from ∂L/∂output for the last forward pass and adds it to the accumulated gradient. */
    void accumulateGradients(NamedTensors outputGradients);

    Weights weights();

    @Override
    void close();

    /** The retained activations of one forward pass. Call exactly one of the two methods. */
    interface Kept {

        /** Makes this the pass that the next backward pass uses. */
        void resume();

        /** Releases the buffers for reuse. */
        void release();
    }
}
