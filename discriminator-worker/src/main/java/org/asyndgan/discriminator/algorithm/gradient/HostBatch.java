package org.asyndgan.discriminator.algorithm.gradient;

import java.util.List;
import org.asyndgan.nn.device.DiscriminatorBatch;
import org.asyndgan.nn.graph.NamedTensors;
import org.asyndgan.nn.loss.DiscriminatorLoss;
import org.asyndgan.nn.loss.HalfLoss;
import org.asyndgan.nn.loss.Loss;
import org.asyndgan.nn.network.Network;
import org.asyndgan.protocol.RunSettings;

/** The passes of D with augmentation, one-hot masks and loss computed in Java. */
record HostBatch(Network network, DiscriminatorLoss loss, DiscriminatorInput input) implements DiscriminatorBatch {

    /** Leaves the passes to the engine's device if it can compute them. */
    static DiscriminatorBatch unlessOnDevice(
            RunSettings run, Network network, DiscriminatorLoss loss, List<AugmentedSample> samples) {
        return network.onDevice()
                .map(device -> device.discriminatorBatch(
                        samples.stream().map(AugmentedSample::forDevice).toList(), loss))
                .orElseGet(() -> new HostBatch(network, loss, new DiscriminatorInput(run, samples)));
    }

    @Override
    public HalfLoss learn(boolean isReal) {
        NamedTensors logits = network.forward(input.tensors());
        Loss.Result result = loss.ofDiscriminator(logits, input.masks(), isReal);
        network.accumulateGradients(result.gradient().times(0.5));
        return new HalfLoss(result.value(), loss.realness(logits, input.masks()));
    }

    @Override
    public GeneratorLoss generatorLoss() {
        Loss.Result result = loss.ofGenerator(network.forward(input.tensors()), input.masks());
        return new GeneratorLoss(result.value(), input.imageGradient(network, result.gradient()));
    }
}
