package org.asyndgan.nn.network;

import static org.assertj.core.api.Assertions.assertThat;

import org.asyndgan.base.CounterRandom;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.method.GeneratorKind;
import org.asyndgan.nn.architecture.Architectures;
import org.junit.jupiter.api.Test;

/** The weights and moments in a snapshot are enough to resume training bit for bit. */
class ResumeTrainingTest {

    private static final int STEPS = 6;

    @Test
    void anotherNetworkResumesFromASnapshotBitForBit() {
        float[] expected;
        float[] weights;
        AdamState moments;
        try (var network = network(1)) {
            var adam = new Adam(network.parameters(), AdamSettings.GAN);
            train(network, adam, 0, STEPS);
            weights = network.parameters().values();
            moments = adam.state();
            train(network, adam, STEPS, 2 * STEPS);
            expected = network.parameters().values();
        }

        try (var other = network(2)) {
            var adam = new Adam(other.parameters(), AdamSettings.GAN);
            train(other, adam, 0, 2); // its own moments and activations must not matter
            other.parameters().assign(weights);
            adam.restore(moments);
            train(other, adam, STEPS, 2 * STEPS);

            assertThat(other.parameters().values()).isEqualTo(expected);
        }
    }

    private static Network network(long seed) {
        var settings = Architectures.of(GeneratorKind.TRANSPOSED, 2, 0, 1, 4, 1, 0.5);
        return settings.open(seed);
    }

    private static void train(Network network, Adam adam, int from, int to) {
        for (int step = from; step < to; step++) {
            FloatTensor images = network.forward(randomTensor(step), 31L * step, 7);
            network.parameters().zeroGradients();
            network.accumulateGradients(images.times(0.01));
            adam.step(1e-3);
        }
    }

    private static FloatTensor randomTensor(int step) {
        var random = new CounterRandom(4, step);
        float[] values = new float[2 * 2 * 16 * 16];
        for (int i = 0; i < values.length; i++) {
            values[i] = (float) random.gaussian(i);
        }
        return FloatTensor.adopt(values, 2, 2, 16, 16);
    }
}
