package org.asyndgan.nn.network;

import java.util.Optional;
import java.util.Set;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.nn.device.DeviceTraining;
import org.asyndgan.nn.graph.NamedTensors;

/**
 * A neural network with named inputs and outputs. A backward pass takes gradients by output name; a missing one is 0.
 * The overloads without names are for networks with one input and one output.
 *
 * <p>Deterministic: the same parameters, input and seeds give the same bits on the same machine with the same number of
 * threads. Not thread-safe: one network belongs to one thread.
 */
public interface Network extends AutoCloseable {

    Set<String> inputNames();

    Set<String> outputNames();

    /**
     * Runs a forward pass. Its activations remain available to {@link #inputGradient} and {@link #accumulateGradients}
     * until the next forward pass or parameter change.
     *
     * @param inputs each [B, C, H, W]; any B ≥ 1
     * @param sampleSeeds one dropout seed per sample, so that its mask does not depend on the batch; omit them to
     *     disable dropout
     */
    NamedTensors forward(NamedTensors inputs, long... sampleSeeds);

    default FloatTensor forward(FloatTensor input, long... sampleSeeds) {
        return forward(NamedTensors.of(only(inputNames()), input), sampleSeeds).get(only(outputNames()));
    }

    /** Like {@link #forward} without dropout, but no backward pass may follow. It needs a fraction of the memory. */
    default NamedTensors predict(NamedTensors inputs) {
        return forward(inputs);
    }

    default FloatTensor predict(FloatTensor input) {
        return predict(NamedTensors.of(only(inputNames()), input)).get(only(outputNames()));
    }

    /** Computes ∂L/∂input from ∂L/∂output of the last forward pass. Does not change the parameter gradients. */
    FloatTensor inputGradient(String input, NamedTensors outputGradients);

    default FloatTensor inputGradient(FloatTensor outputGradient) {
        return inputGradient(only(inputNames()), NamedTensors.of(only(outputNames()), outputGradient));
    }

    /** Computes ∂L/∂parameters from ∂L/∂output of the last forward pass and adds it to the parameter gradients. */
    void accumulateGradients(NamedTensors outputGradients);

    default void accumulateGradients(FloatTensor outputGradient) {
        accumulateGradients(NamedTensors.of(only(outputNames()), outputGradient));
    }

    /**
     * Saves the activations of the last forward pass for later. A backward pass then needs {@link SavedPass#resume} or
     * a new forward pass.
     *
     * @return empty if memory is short or there is no pass; otherwise a pass that the caller must resume or close
     */
    default Optional<SavedPass> keep() {
        return Optional.empty();
    }

    /** Returns passes that include augmentation and loss, if the engine can compute those on its device. */
    default Optional<DeviceTraining> onDevice() {
        return Optional.empty();
    }

    Parameters parameters();

    /** Frees the native memory; the network cannot be used afterwards. */
    @Override
    void close();

    private static String only(Set<String> names) {
        if (names.size() != 1) {
            throw new IllegalStateException("The network has the tensors " + names + "; address them by name");
        }
        return names.iterator().next();
    }
}
