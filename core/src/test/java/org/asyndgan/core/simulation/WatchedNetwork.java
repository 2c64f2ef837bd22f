package org.asyndgan.core.simulation;

import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.nn.device.SampleGradientConsumer;
import org.asyndgan.nn.graph.NamedTensors;
import org.asyndgan.nn.network.Network;
import org.asyndgan.nn.network.Parameters;
import org.asyndgan.nn.network.SavedPass;

/**
 * A network that reports the input of every forward pass.
 *
 * @param keepsPasses whether it can save forward passes
 */
public record WatchedNetwork(Network network, Consumer<FloatTensor> inputs, boolean keepsPasses) implements Network {

    public WatchedNetwork(Network network, Consumer<FloatTensor> inputs) {
        this(network, inputs, true);
    }

    @Override
    public Set<String> inputNames() {
        return network.inputNames();
    }

    @Override
    public Set<String> outputNames() {
        return network.outputNames();
    }

    @Override
    public NamedTensors forward(NamedTensors input, long... sampleSeeds) {
        input.byName().values().forEach(inputs);
        return network.forward(input, sampleSeeds);
    }

    @Override
    public Optional<SavedPass> keep() {
        return keepsPasses ? network.keep() : Optional.empty();
    }

    @Override
    public FloatTensor inputGradient(String name, NamedTensors outputGradient) {
        return network.inputGradient(name, outputGradient);
    }

    @Override
    public void accumulateGradients(NamedTensors outputGradient) {
        network.accumulateGradients(outputGradient);
    }

    @Override
    public void perSampleGradients(NamedTensors outputGradient, SampleGradientConsumer use) {
        network.perSampleGradients(outputGradient, use);
    }

    @Override
    public Parameters parameters() {
        return network.parameters();
    }

    @Override
    public void close() {
        network.close();
    }
}
