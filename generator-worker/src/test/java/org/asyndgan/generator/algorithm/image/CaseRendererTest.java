package org.asyndgan.generator.algorithm.image;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.Seed;
import org.asyndgan.imaging.image.CaseMask;
import org.asyndgan.imaging.image.Grey;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.nn.network.Parameters;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CaseRendererTest {

    private static final int SIDE = 16;
    private static final LabelMap STRIPE = LabelMap.generate(SIDE, SIDE, 2, p -> p % SIDE / 3 == 2 ? 1 : 0);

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

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theRefinerMovesAClassMeanOnlyIfTheRunAllowsIt(boolean textureOnly) {
        FloatTensor change = changeByTheRefiner(Map.of("generator.textureOnly", textureOnly));

        double shift = IntStream.range(0, STRIPE.size())
                .filter(p -> STRIPE.at(p) == 1)
                .mapToDouble(change::at)
                .average()
                .orElseThrow();
        assertThat(change.norm()).isGreaterThan(0.01);
        assertThat(Math.abs(shift) < 1e-5).as("shift %s", shift).isEqualTo(textureOnly);
    }

    @ParameterizedTest
    @CsvSource({"R G B, true, true", "R G B, false, false", "T1 T2 FLAIR, true, false"})
    void theRefinerChangesOnlyTheBrightnessOfAColourPicture(String channels, boolean textureOnly, boolean isGrey) {
        FloatTensor change = changeByTheRefiner(
                Map.of("generator.textureOnly", textureOnly, "image.channels", List.of(channels.split(" "))));

        assertThat(change.norm()).isGreaterThan(0.01);
        assertThat(Grey.isGrey(change, 1e-5)).isEqualTo(isGrey);
    }

    /** The refiner has random weights. */
    private static FloatTensor changeByTheRefiner(Map<String, Object> settings) {
        RunSettings run = RunSettings.DEFAULT.with("image.size", SIDE).with(settings);
        var draft = new DraftStyle(
                0, run.channels(), Collections.nCopies(2 * run.channels(), 0f), false, false, false, false);
        try (CaseRenderer renderer = CaseRenderer.open(run)) {
            Parameters weights = renderer.network().parameters();
            var random = new SplittableRandom(1);
            weights.assign(FloatTensor.generate(i -> 0.1 * random.nextGaussian(), weights.count())
                    .toArray());
            CaseRenderer.Stages stages = renderer.stages(
                    CaseMask.generate(1, _ -> STRIPE), new Style(new SiteId("east"), false, draft), new Seed(1));
            return stages.finished()
                    .getFirst()
                    .image()
                    .plus(-1, stages.upscaled().getFirst().image());
        }
    }
}
