package org.asyndgan.generator.algorithm.image;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.SplittableRandom;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.Seed;
import org.asyndgan.imaging.image.CaseMask;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.nn.network.Parameters;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteId;
import org.junit.jupiter.api.Test;

class CaseRendererTest {

    private static final int SIDE = 16;

    @Test
    void aGeneratorWithoutADraftGivesEachSliceItsOwnNoise() {
        RunSettings run = RunSettings.DEFAULT.with(Map.of("image.size", SIDE, "generator.kind", "DIRECT"));
        CaseMask equalSlices = CaseMask.generate(3, z -> LabelMap.generate(SIDE, SIDE, 2, p -> p % 2));
        var style = new Style(new SiteId("east"), /* hasBodies= */ false, DraftStyle.withoutDraft(false));

        try (CaseRenderer renderer = CaseRenderer.open(run)) {
            // An untrained generator ignores its noise.
            Parameters weights = renderer.network().parameters();
            var random = new SplittableRandom(1);
            weights.assign(FloatTensor.generate(i -> 0.05 * random.nextGaussian(), weights.count())
                    .toArray());

            assertThat(renderer.render(equalSlices, style, new Seed(1)))
                    .hasSize(3)
                    .doesNotHaveDuplicates();
        }
    }
}
