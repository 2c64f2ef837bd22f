package org.asyndgan.nn.network;

import java.util.Optional;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.nn.backend.SampleGradientConsumer;

/**
 * A neural network with forward and backward passes.
 *
 * <p>Deterministic: the same parameters, input and seeds give the same bits on the same machine with the same number of
 * threads. Not thread-safe: one network belongs to one thread.
 */
public interface Network extends AutoCloseable {

    /**
     * Runs a forward pass. Its activations remain available to {@link #inputGradient} and {@link #accumulateGradients}
     * until the next forward pass or parameter change.
     *
     * @param input [B, C, H, W]; any B ≥ 1
     * @param sampleSeeds one dropout seed per sample, so that its mask does not depend on the batch; omit them to
     *     disable dropout
     */
    FloatTensor forward(FloatTensor input, long... sampleSeeds);

    /** Computes ∂L/∂input from ∂L/∂output of the last forward pass. Does not change the parameter gradients. */
    FloatTensor inputGradient(FloatTensor outputGradient);

    /** Computes ∂L/∂parameters from ∂L/∂output of the last forward pass and adds it to the parameter gradients. */
    void accumulateGradients(FloatTensor outputGradient);

    /**
     * Computes ∂L/∂parameters for each sample of the last forward pass. Overwrites the parameter gradients and consumes
     * the pass.
     */
    void perSampleGradients(FloatTensor outputGradient, SampleGradientConsumer use);

    /**
     * Saves the activations of the last forward pass for later. A backward pass then needs {@link SavedPass#resume} or
     * a new forward pass.
     *
     * @return empty if memory is short or there is no pass; otherwise a pass that the caller must resume or close
     */
    default Optional<SavedPass> keep() {
        return Optional.empty();
    }

    Parameters parameters();

    /** Frees the native memory; the network cannot be used afterwards. */
    @Override
    void close();
}
