package org.asyndgan.discriminator.algorithm.denoiser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.SplittableRandom;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.fixture.MaskOverlap;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.TrainingSample;
import org.asyndgan.imaging.image.Warp;
import org.junit.jupiter.api.Test;

class DenoiserDataTest {

    @Test
    void movesTheImageAndItsLabelsTogether() {
        LabelMap labels =
                LabelMap.generate(64, 64, 2, p -> Math.hypot(p % 64 - 20, Math.floorDiv(p, 64) - 30) < 12 ? 1 : 0);
        var sample = new TrainingSample(FloatTensor.generate(p -> labels.at(p) - 0.5, 1, 64, 64), labels);
        var random = new SplittableRandom(1);
        double overlap = 0;

        for (int i = 0; i < 20; i++) {
            Warp warp = DenoiserData.warp(64, random);
            DraftSlice slice = new DraftSlice("", sample, sample.image()).transformed(warp::bicubic, warp::majority);
            TrainingSample warped = slice.sample();
            assertThat(slice.context()).isEqualTo(warped.image());
            LabelMap bright = LabelMap.generate(64, 64, 2, p -> warped.image().at(p) > 0 ? 1 : 0);
            assertThat(MaskOverlap.dice(warped.labels(), bright)).isGreaterThan(0.98);
            overlap += MaskOverlap.dice(warped.labels(), labels) / 20;
        }

        // Displacements of about 3 pixels cost a disc of radius 12 about a sixth of its overlap.
        assertThat(overlap).isCloseTo(0.83, within(0.07));
    }
}
