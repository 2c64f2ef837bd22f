package org.asyndgan.unet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.imaging.image.Augmentation;
import org.asyndgan.imaging.image.Dihedral;
import org.asyndgan.nn.architecture.UNet;
import org.asyndgan.nn.network.Network;
import org.junit.jupiter.api.Test;

class AveragedPredictionTest {

    private static final int SIDE = 8;

    @Test
    void isTheMeanProbabilityOfTheFlips() {
        try (Network network = new UNet(1, 3, 4, 1).open(2)) {
            FloatTensor found = ofEach(new AveragedPrediction(network, Augmentation.MIRROR.flips()), images());
            FloatTensor straight = network.forward(images());
            FloatTensor mirrored = network.forward(mirrored(images()));

            for (int row = 0; row < 2; row++) {
                for (int p = 0; p < SIDE * SIDE; p++) {
                    int twin = p / SIDE * SIDE + SIDE - 1 - p % SIDE;
                    for (int k = 0; k < 3; k++) {
                        double expected = (probability(straight, row, p, k) + probability(mirrored, row, twin, k)) / 2;
                        assertThat((double) found.at((row * 3 + k) * SIDE * SIDE + p))
                                .isCloseTo(expected, within(1e-6));
                    }
                }
            }
        }
    }

    @Test
    void ofAFlippedImageIsTheFlippedPrediction() {
        try (Network network = new UNet(1, 2, 4, 1).open(2)) {
            var averaged = new AveragedPrediction(network, Augmentation.DIHEDRAL.flips());

            FloatTensor mirrored = mirrored(ofEach(averaged, images()));
            FloatTensor ofMirrored = ofEach(averaged, mirrored(images()));

            for (int i = 0; i < mirrored.size(); i++) {
                assertThat(ofMirrored.at(i)).isCloseTo(mirrored.at(i), within(1e-5f));
            }
        }
    }

    @Test
    void flipsDoNotTranspose() {
        assertThat(Augmentation.DIHEDRAL.flips())
                .containsExactly(Dihedral.IDENTITY, new Dihedral(2), Dihedral.LEFT_RIGHT, Dihedral.UP_DOWN);
        assertThat(Augmentation.MIRROR.flips()).containsExactly(Dihedral.IDENTITY, Dihedral.LEFT_RIGHT);
        assertThat(Augmentation.NONE.flips()).containsExactly(Dihedral.IDENTITY);
    }

    private static FloatTensor ofEach(AveragedPrediction prediction, FloatTensor images) {
        return FloatTensor.stack(List.of(prediction.of(images.row(0)), prediction.of(images.row(1))));
    }

    private static double probability(FloatTensor logits, int row, int pixel, int k) {
        int classes = logits.dim(1);
        double sum = 0;
        for (int j = 0; j < classes; j++) {
            sum += Math.exp(logits.at((row * classes + j) * SIDE * SIDE + pixel));
        }
        return Math.exp(logits.at((row * classes + k) * SIDE * SIDE + pixel)) / sum;
    }

    private static FloatTensor mirrored(FloatTensor images) {
        float[] values = new float[images.size()];
        for (int i = 0; i < values.length; i++) {
            values[i] = images.at(i / SIDE * SIDE + SIDE - 1 - i % SIDE);
        }
        return FloatTensor.adopt(values, images.shape());
    }

    private static FloatTensor images() {
        float[] values = new float[2 * SIDE * SIDE];
        for (int i = 0; i < values.length; i++) {
            values[i] = (float) Math.sin(i * i * 0.37);
        }
        return FloatTensor.concatRows(List.of(FloatTensor.adopt(values, 2, 1, SIDE, SIDE)));
    }
}
