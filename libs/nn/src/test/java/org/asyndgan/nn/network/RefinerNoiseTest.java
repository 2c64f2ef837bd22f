package org.asyndgan.nn.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import org.asyndgan.base.FloatTensor;
import org.asyndgan.nn.architecture.GeneratorArchitecture;
import org.asyndgan.nn.architecture.GeneratorKind;
import org.junit.jupiter.api.Test;

class RefinerNoiseTest {

    @Test
    void changesSmoothlyWithTheHeightAndKeepsItsVariance() {
        assertThat(covariance(0.5, 0.5)).isCloseTo(1, within(0.06));
        // A third of a quarter turn: cos 30°.
        assertThat(covariance(2 / 3.0, 1)).isCloseTo(0.866, within(0.06));
        assertThat(covariance(0, 1)).isCloseTo(0, within(0.06));
    }

    private static double covariance(double height, double other) {
        return noise(height).dot(noise(other)) / noise(height).size();
    }

    private static FloatTensor noise(double height) {
        FloatTensor image = FloatTensor.zeros(1, 1, 128, 128);
        var condition = new GeneratorArchitecture.Condition(image, image, FloatTensor.zeros(1, 0, 1, 1), 1, height);
        return GeneratorKind.REFINER
                .architecture(2, 0, 1, 4, 1, 0)
                .inputs(condition)
                .get("noise");
    }
}
