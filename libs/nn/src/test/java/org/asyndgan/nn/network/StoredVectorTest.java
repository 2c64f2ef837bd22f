package org.asyndgan.nn.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import org.asyndgan.base.CounterRandom;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.method.GeneratorKind;
import org.asyndgan.nn.architecture.Architectures;
import org.asyndgan.nn.backend.PositionFactor;
import org.asyndgan.nn.backend.StoredVector;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Stored copies of a network's vectors, on any backend. */
class StoredVectorTest {

    /** Some 6,600 parameters: convolutions, which a backend may lay out otherwise. */
    final Network network =
            Architectures.of(GeneratorKind.TRANSPOSED, 2, 0, 1, 8, 1, 0.5).open(1);

    final Parameters parameters = network.parameters();

    @AfterEach
    void close() {
        network.close();
    }

    @Test
    void isUnchangedByTraining() {
        float[] before = parameters.values();
        FloatTensor output = network.forward(masks(), 5);
        StoredVector stored = parameters.stored();
        learn();

        assertThat(stored.asArray()).isEqualTo(before);
        assertThat(parameters.values()).isNotEqualTo(before);

        parameters.assign(stored);

        assertThat(parameters.values()).isEqualTo(before);
        assertThat(network.forward(masks(), 5)).isEqualTo(output);
    }

    private void learn() {
        network.accumulateGradients(network.forward(masks(), 5));
        new Adam(parameters, AdamSettings.GAN).step(0.01);
    }

    @Test
    void assigningTheCurrentWeightsChangesNothing() {
        StoredVector stored = parameters.stored();
        FloatTensor y = network.forward(masks(), 5);

        parameters.assign(stored);

        // A change would invalidate the forward pass, and the backward pass would throw.
        assertThat(network.inputGradient(y).shape()).containsExactly(1, 2, 16, 16);
    }

    @Test
    void assigningAModifiedVectorUpdatesTheNetwork() {
        StoredVector average = parameters.stored();
        parameters.assign(average);
        average.updateAverage(parameters.store(numbers(1)), 0.5);
        float[] averaged = average.asArray().clone();

        parameters.assign(average);

        assertThat(parameters.values()).isEqualTo(averaged);
    }

    @Test
    void isAMovingAverage() {
        StoredVector average = parameters.store(numbers(1));
        average.updateAverage(parameters.store(numbers(2)), 0.75);

        float[] averaged = average.asArray();
        for (int p = 0; p < averaged.length; p++) {
            assertThat(averaged[p]).isCloseTo((float) (0.75 * number(1, p) + 0.25 * number(2, p)), within(1e-6f));
        }
    }

    @Test
    void findsASingleNumberThatIsNotFinite() {
        for (float spoilt : new float[] {Float.NaN, Float.POSITIVE_INFINITY, Float.NEGATIVE_INFINITY}) {
            float[] numbers = numbers(1);
            assertThat(parameters.store(numbers.clone()).isFinite()).isTrue();

            numbers[numbers.length / 2] = spoilt;

            assertThat(parameters.store(numbers).isFinite()).as("%f", spoilt).isFalse();
        }
    }

    @Test
    void hasTheChecksumOfItsNumbersInTheOrderOfTheDeclarations() {
        float[] numbers = numbers(1);
        long expected = 0;
        for (int p = 0; p < numbers.length; p++) {
            expected += Float.floatToRawIntBits(numbers[p]) * PositionFactor.at(p);
        }

        StoredVector stored = parameters.store(numbers);

        assertThat(stored.checksum()).isEqualTo(expected);
        parameters.assign(stored);
        assertThat(parameters.stored().checksum()).isEqualTo(expected);
    }

    @Test
    void cannotBeUsedOnceItIsClosed() {
        StoredVector stored = parameters.stored();
        stored.close();
        stored.close();

        assertThatThrownBy(stored::checksum)
                .isInstanceOf(IllegalStateException.class)
                .hasMessage("This vector has been closed");
    }

    private float[] numbers(int stream) {
        float[] numbers = new float[parameters.count()];
        for (int p = 0; p < numbers.length; p++) {
            numbers[p] = number(stream, p);
        }
        return numbers;
    }

    private static float number(int stream, int position) {
        return (float) (2 * new CounterRandom(7, stream).uniform(position) - 1);
    }

    private static FloatTensor masks() {
        float[] values = new float[2 * 16 * 16];
        for (int i = 0; i < values.length; i++) {
            values[i] = (float) Math.sin(i * 0.37);
        }
        return FloatTensor.adopt(values, 1, 2, 16, 16);
    }
}
