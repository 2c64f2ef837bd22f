package org.asyndgan.lab.bench;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.nn.backend.SampleGradientConsumer;
import org.asyndgan.nn.device.DeviceSample;
import org.asyndgan.nn.device.DeviceTraining;
import org.asyndgan.nn.device.DiscriminatorBatch;
import org.asyndgan.nn.graph.NamedTensors;
import org.asyndgan.nn.loss.DiscriminatorLoss;
import org.asyndgan.nn.loss.HalfLoss;
import org.asyndgan.nn.network.Network;
import org.asyndgan.nn.network.Parameters;

/** A network whose passes cost nothing, as on an infinitely fast device: it repeats the outputs of its first pass. */
final class FreeNetwork implements Network, DeviceTraining, DiscriminatorBatch {

    private static final HalfLoss LOSS = new HalfLoss(1, 0.5);

    private final Network network;
    private final FloatTensor gradient;
    private final boolean hasDevice;
    private NamedTensors outputs;

    /**
     * Wraps a network.
     *
     * @param gradient returned for every input
     * @param hasDevice whether augmentation and losses are part of the engine's work, as with torch
     */
    FreeNetwork(Network network, FloatTensor gradient, boolean hasDevice) {
        this.network = network;
        this.gradient = gradient;
        this.hasDevice = hasDevice;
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
    public NamedTensors forward(NamedTensors inputs, long... sampleSeeds) {
        if (outputs == null) {
            outputs = NamedTensors.concatRows(Collections.nCopies(inputs.batch(), network.forward(inputs.rows(0, 1))));
        }
        return outputs;
    }

    @Override
    public FloatTensor inputGradient(String input, NamedTensors outputGradients) {
        return gradient;
    }

    @Override
    public void accumulateGradients(NamedTensors outputGradients) {}

    @Override
    public void perSampleGradients(NamedTensors outputGradients, SampleGradientConsumer use) {
        throw new UnsupportedOperationException();
    }

    @Override
    public List<HalfLoss> perSampleGradients(SampleGradientConsumer use) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Optional<DeviceTraining> onDevice() {
        return hasDevice ? Optional.of(this) : Optional.empty();
    }

    @Override
    public DiscriminatorBatch discriminatorBatch(List<DeviceSample> samples, DiscriminatorLoss loss) {
        return this;
    }

    @Override
    public double learnSegmentation(List<DeviceSample> samples, List<Map<Integer, Integer>> hosts) {
        throw new UnsupportedOperationException();
    }

    @Override
    public HalfLoss learn(boolean isReal) {
        return LOSS;
    }

    @Override
    public GeneratorLoss generatorLoss() {
        return new GeneratorLoss(1, gradient);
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
