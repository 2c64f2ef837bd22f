package org.asyndgan.discriminator.algorithm.denoiser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.asyndgan.discriminator.algorithm.denoiser.SmallSite.SIDE;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.TrainingSample;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteCorrection;
import org.junit.jupiter.api.Test;

class RareClassesTest {

    private static final RunSettings RUN = SmallSite.RUN.with("image.labels", List.of(0, 1, 2));
    private static final int CYST = 2;

    /** The cyst is a line of four pixels. */
    private static final List<Integer> CYST_PIXELS = List.of(100, 101, 102, 103);

    @Test
    void theDenoiserDoesNotDependOnAClassOfFourPatients() {
        DenoiserTraining bright = DenoiserTraining.completed(site(10, 0, 4, 1));
        TrainedDenoiser dark =
                DenoiserTraining.completed(site(10, 0, 4, -1)).passed().orElseThrow();

        assertThat(bright.passed().orElseThrow().weights()).isEqualTo(dark.weights());
        assertThat(bright.passed().orElseThrow().means()).isEqualTo(dark.means());
        assertThat(bright.description()).contains("not learnt the label values [2]");
    }

    @Test
    void theSiteAnswersForAClassOnlyFromFivePatientsOn() {
        assertThat(unknownPixels(site(10, 0, 4, 1))).isEqualTo(CYST_PIXELS);
        assertThat(unknownPixels(site(10, 0, 5, 1))).isEmpty();
    }

    @Test
    void eachHalfGetsItsShareOfAClass() {
        for (int first = 0; first < 20; first += 5) {
            DenoiserPlan plan = site(20, first, 5, 1);

            assertThat(plan.split().masksOf(0)).hasSizeBetween(8, 12);
            assertThat(plan.split().masksOf(0))
                    .filteredOn(id -> plan.masks().draftSample(id).labels().histogram()[CYST] > 0)
                    .hasSizeBetween(2, 3);
        }
    }

    private static List<Integer> unknownPixels(DenoiserPlan plan) {
        try (var denoiser = new SiteDenoiser()) {
            denoiser.load(DenoiserTraining.completed(plan.with(RUN.with("draft.siteSteps", 1))));
            var answer = (SiteCorrection) denoiser.answer(SmallSite.draft(RUN, plan.masks(), 0));
            return IntStream.range(0, SIDE * SIDE)
                    .filter(p -> Float.isNaN(answer.values().at(p)))
                    .boxed()
                    .toList();
        }
    }

    private static DenoiserPlan site(int patients, int firstWithCyst, int cysts, float intensity) {
        List<TrainingSample> samples = new ArrayList<>();
        for (TrainingSample plain : SmallSite.patients(patients)) {
            boolean hasCyst = samples.size() >= firstWithCyst && samples.size() < firstWithCyst + cysts;
            IntPredicate isCyst = p -> hasCyst && CYST_PIXELS.contains(p);
            samples.add(new TrainingSample(
                    FloatTensor.generate(
                            p -> isCyst.test(p) ? intensity : plain.image().at(p), 1, SIDE, SIDE),
                    LabelMap.generate(
                            SIDE,
                            SIDE,
                            3,
                            p -> isCyst.test(p) ? CYST : plain.labels().at(p))));
        }
        return SmallSite.plan(RUN, samples);
    }
}
