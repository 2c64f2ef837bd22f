package org.asyndgan.lab.attack;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.Seed;
import org.asyndgan.discriminator.algorithm.outgoing.SharedMasks;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.TrainingSample;
import org.asyndgan.imaging.prepared.SiteDataset;
import org.asyndgan.nn.network.Network;
import org.asyndgan.protocol.RunSettings;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Gradient matching succeeds against an unprotected discriminator, and the site's protections stop it. */
class GradientMatchingTest {

    private static final int SIDE = 32;
    private static final RunSettings RUN = RunSettings.DEFAULT.with(Map.of(
            "image.size", SIDE, "image.symmetry", "NONE", "discriminator.kind", "PATCH", "discriminator.layers", 3));

    @Test
    @Tag("long")
    void gradientMatchingReconstructsAnImageOnlyWithoutTheProtections() {
        AuditedSite site = site(16, null);
        Target target = new Target(site.members().get(3), true, new Seed(1));
        RunSettings run = GradientMatching.outsidePolicy(RUN);

        assertThat(target.correlation(GradientMatching.attack(site, target, run, /* isProtected= */ false)))
                .isGreaterThan(0.7);
        assertThat(target.correlation(GradientMatching.attack(site, target, run, /* isProtected= */ true)))
                .isLessThan(0.2);
    }

    @Test
    void correlationIgnoresTheBackgroundAndWhatTheMaskExplains() {
        LabelMap labels = LabelMap.of(2, 3, 3, new byte[] {0, 0, 1, 1, 2, 2});
        var real = new TrainingSample(FloatTensor.of(new float[] {1, -1, .1f, .3f, .5f, .7f}, 1, 2, 3), labels);
        Target target = new Target(real, true, new Seed(1));

        assertThat(target.correlation(real.classMeans())).isZero();
        // Residuals (-1, 1, -1, 1) against (-1, 1, 0, 0): 2 / (2 * sqrt 2).
        assertThat(target.correlation(FloatTensor.of(new float[] {-1, 1, -.5f, 0, .9f, .9f}, 1, 2, 3)))
                .isCloseTo(Math.sqrt(0.5), within(1e-6));
    }

    private static AuditedSite site(int images, Network trained) {
        List<TrainingSample> samples = IntStream.range(0, images)
                .mapToObj(GradientMatchingTest::phantom)
                .toList();
        SiteDataset dataset = SiteDataset.of("mercy", RUN.dataset(), samples);
        SharedMasks masks = SharedMasks.of(RUN, dataset, new byte[16]);
        return new AuditedSite(RUN, dataset, List.of(phantom(-1)), masks, trained);
    }

    /** A disc on black, with bright and dark spots that its mask does not show. */
    private static TrainingSample phantom(int number) {
        SplittableRandom random = new Seed(number).at("phantom").random();
        double[] spots = random.doubles(24, 4, SIDE - 4).toArray();
        float[] pixels = new float[SIDE * SIDE];
        byte[] labels = new byte[SIDE * SIDE];
        for (int p = 0; p < pixels.length; p++) {
            int x = p % SIDE;
            int y = p / SIDE;
            double sum = 0;
            for (int spot = 0; spot < spots.length; spot += 2) {
                double distance = Math.hypot(x - spots[spot], y - spots[spot + 1]);
                sum += (spot % 4 == 0 ? 1 : -1) * Math.exp(-distance * distance / 12);
            }
            labels[p] = (byte) (Math.hypot(x - SIDE / 2.0, y - SIDE / 2.0) < 14 ? 1 : 0);
            pixels[p] = labels[p] == 0 ? -1 : (float) Math.tanh(sum);
        }
        return new TrainingSample(FloatTensor.adopt(pixels, 1, SIDE, SIDE), LabelMap.adopt(SIDE, SIDE, 2, labels));
    }
}
