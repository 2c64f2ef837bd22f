package org.asyndgan.discriminator.algorithm.denoiser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.SplittableRandom;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.imaging.dataset.TrainingSample;
import org.asyndgan.imaging.image.LabelMap;
import org.junit.jupiter.api.Test;

class BicubicWarpTest {

    @Test
    void interpolatesBicubicallyAndReflectsAtTheBorder() {
        float[] columns = FloatTensor.generate(p -> p % 4 - 0.5, 16).toArray();
        float[] rows = FloatTensor.generate(p -> Math.floorDiv(p, 4), 16).toArray();
        FloatTensor image = FloatTensor.generate(p -> p == 4 ? 0.5 : 0, 1, 4, 4);

        FloatTensor warped = new BicubicWarp(4, columns, rows).of(image);

        // Halfway between pixels the weights are -3/32, 19/32, 19/32, -3/32, and column -1 is column 0.
        assertThat(warped.reshape(4, 4).row(1).toArray()).containsExactly(38 / 64f, 16 / 64f, -3 / 64f, 0);
    }

    @Test
    void movesTheImageAndItsLabelsTogether() {
        LabelMap labels =
                LabelMap.generate(64, 64, 2, p -> Math.hypot(p % 64 - 20, Math.floorDiv(p, 64) - 30) < 12 ? 1 : 0);
        var sample = new TrainingSample(FloatTensor.generate(p -> labels.at(p) - 0.5, 1, 64, 64), labels);
        var random = new SplittableRandom(1);
        double overlap = 0;

        for (int i = 0; i < 20; i++) {
            TrainingSample warped = BicubicWarp.sample(64, random).of(sample);
            LabelMap bright = LabelMap.generate(64, 64, 2, p -> warped.image().at(p) > 0 ? 1 : 0);
            assertThat(warped.labels().dice(bright)).isGreaterThan(0.98);
            overlap += warped.labels().dice(labels) / 20;
        }

        // Displacements of about 3 pixels cost a disc of radius 12 about a sixth of its overlap.
        assertThat(overlap).isCloseTo(0.83, within(0.07));
    }
}
