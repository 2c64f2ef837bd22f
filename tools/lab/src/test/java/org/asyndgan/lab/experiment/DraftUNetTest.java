package org.asyndgan.lab.experiment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import org.asyndgan.base.FloatTensor;
import org.asyndgan.imaging.image.LabelMap;
import org.junit.jupiter.api.Test;

class DraftUNetTest {

    private static final int PLANE = 16;
    private static final LabelMap LABELS = LabelMap.generate(4, 4, 3, p -> p % 3 == 0 ? 1 : 0);

    @Test
    void theGradientOfTheLogitsAgreesWithCentralDifferences() {
        FloatTensor logits = FloatTensor.generate(i -> 2 * Math.sin(i), 3, 4, 4);

        FloatTensor gradient = DraftUNet.logitGradient(logits, LABELS);

        for (int i = 0; i < logits.size(); i++) {
            int changed = i;
            FloatTensor unit = FloatTensor.generate(j -> j == changed ? 1 : 0, 3, 4, 4);
            double slope = (loss(logits.plus(0.01, unit)) - loss(logits.plus(-0.01, unit))) / 0.02;
            assertThat((double) gradient.at(i)).isCloseTo(slope, within(1e-5));
        }
    }

    private static double loss(FloatTensor logits) {
        double loss = 0;
        for (int k = 0; k < 3; k++) {
            double overlap = 0;
            double size = 0;
            for (int p = 0; p < PLANE; p++) {
                double sum =
                        Math.exp(logits.at(p)) + Math.exp(logits.at(PLANE + p)) + Math.exp(logits.at(2 * PLANE + p));
                double probability = Math.exp(logits.at(k * PLANE + p)) / sum;
                int truth = LABELS.at(p) == k ? 1 : 0;
                loss -= 2 * truth * Math.log(probability) / PLANE;
                overlap += truth * probability;
                size += truth + probability;
            }
            loss -= k == 0 ? 0 : (2 * overlap + 20) / (size + 20) / 2;
        }
        return loss;
    }
}
