package org.asyndgan.lab.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.Seed;
import org.asyndgan.discriminator.algorithm.outgoing.SharedMasks;
import org.asyndgan.generator.algorithm.mask.MaskLibrary;
import org.asyndgan.imaging.dataset.SiteDataset;
import org.asyndgan.imaging.dataset.TrainingSample;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.protocol.MaskUse;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SharedMask;
import org.junit.jupiter.api.Test;

class PatchTest {

    private static final RunSettings RUN = RunSettings.DEFAULT.with(Map.of("image.size", 40, "image.patch", 16));

    @Test
    void theCentreAndTheSiteCutTheSamePatchInEveryOrientation() {
        Random random = new Random(1);
        LabelMap labels = LabelMap.generate(40, 40, 2, p -> random.nextInt(2));
        var sample = new TrainingSample(FloatTensor.generate(p -> 2 * labels.at(p) - 1, 1, 40, 40), labels);
        SharedMasks site = SharedMasks.of(
                RUN, SiteDataset.of("mercy", RUN.dataset(), Collections.nCopies(8, sample)), new byte[16]);
        MaskLibrary centre = new MaskLibrary(RUN);
        IntStream.range(0, 8).forEach(i -> centre.add(site.all().get(i), i));
        centre.freeze(site.site(), 8);

        for (int i = 0; i < 8; i++) {
            MaskUse use = new MaskUse(site.ids().get(i), i);
            LabelMap patch = centre.patch(site.site(), use);
            assertThat(patch).isEqualTo(site.labels(use));
            assertThat(site.sample(use))
                    .isEqualTo(new TrainingSample(FloatTensor.generate(p -> 2 * patch.at(p) - 1, 1, 16, 16), patch));
        }
        assertThat(site.all().stream().map(SharedMask::patch).distinct()).hasSizeGreaterThan(3);
    }

    @Test
    void aThirdOfThePatchesShowATinyLesion() {
        LabelMap mask = LabelMap.generate(256, 256, 2, p -> p == 9000 ? 1 : 0);

        int showing = IntStream.range(0, 150)
                .map(i -> SharedMasks.patchOf(RUN, mask, new Seed(i)).of(mask).histogram()[1])
                .sum();

        assertThat(showing).isBetween(35, 65);
    }
}
