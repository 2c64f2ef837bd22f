package org.asyndgan.lab.attack;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.Seed;
import org.asyndgan.discriminator.algorithm.outgoing.SharedMasks;
import org.asyndgan.generator.algorithm.image.CaseRenderer;
import org.asyndgan.generator.algorithm.image.DraftStyle;
import org.asyndgan.generator.algorithm.image.Style;
import org.asyndgan.imaging.image.CaseMask;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.TrainingSample;
import org.asyndgan.imaging.prepared.SiteDataset;
import org.asyndgan.lab.attack.AuditedSite.Patch;
import org.asyndgan.protocol.RunSettings;
import org.junit.jupiter.api.Test;

class ReconstructionAttacksTest {

    private static final int SIDE = 32;
    private static final RunSettings RUN = RunSettings.DEFAULT.with(
            Map.of("image.size", SIDE, "image.patch", 16, "draft.size", 16, "generator.width", 4));

    @Test
    void cutsEachPatchFromTheImageOfItsWholeMask() {
        LabelMap mask = LabelMap.generate(SIDE, SIDE, 2, p -> p % SIDE > 20 ? 1 : 0);
        List<TrainingSample> samples =
                Collections.nCopies(2, new TrainingSample(FloatTensor.zeros(1, SIDE, SIDE), mask));
        SiteDataset dataset = SiteDataset.of("mercy", RUN.dataset(), samples);
        SharedMasks masks = SharedMasks.of(RUN, dataset, new byte[16]);
        var site = new AuditedSite(RUN, dataset, samples, masks, null);
        var style =
                new Style(masks.site(), false, new DraftStyle(0, 1, List.of(-0.5f, 0.5f), false, false, false, false));

        try (CaseRenderer generator = CaseRenderer.open(RUN)) {
            Seed first = new Seed(new SplittableRandom(1).nextLong());
            FloatTensor whole =
                    generator.render(CaseMask.of(mask), style, first).get(0).image();

            for (Patch patch :
                    List.of(site.memberPatches().get(0), site.heldOutPatches().get(0))) {
                assertThat(patch.crop().of(mask)).isEqualTo(patch.sample().labels());
                assertThat(new ReconstructionAttacks(site, generator, style, 1).generate(patch))
                        .isEqualTo(patch.crop().of(whole));
            }
        }
    }
}
