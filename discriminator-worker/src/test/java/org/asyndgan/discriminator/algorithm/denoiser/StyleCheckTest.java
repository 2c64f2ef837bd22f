package org.asyndgan.discriminator.algorithm.denoiser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.asyndgan.discriminator.algorithm.denoiser.SmallSite.RUN;
import static org.asyndgan.discriminator.algorithm.denoiser.SmallSite.SIDE;
import static org.asyndgan.discriminator.algorithm.denoiser.SmallSite.patients;
import static org.asyndgan.discriminator.algorithm.denoiser.SmallSite.plan;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.UnaryOperator;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.discriminator.algorithm.denoiser.StyleCheck.Gain;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.TrainingSample;
import org.asyndgan.imaging.image.Unlabelled;
import org.asyndgan.nn.diffusion.BodyMeans;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One denoiser learns bright rectangles, and is then checked at sites that differ from its own. */
class StyleCheckTest {

    private static final long STEPS = 25;
    private static final List<TrainingSample> PATIENTS = patients(30);

    private static FloatTensor weights;
    private static BodyMeans means;

    @BeforeAll
    static void train() {
        Checkpoints.visit(plan(RUN.with("draft.siteSteps", STEPS), PATIENTS), Set.of(STEPS), (denoiser, _) -> {
            means = denoiser.means();
            weights = FloatTensor.concatRows(denoiser.networks().stream()
                    .map(half -> half.parameters().values())
                    .map(values -> FloatTensor.of(values, 1, values.length))
                    .toList());
        });
    }

    @Test
    void passesAtTheSiteThatTheDenoiserHasLearnt() {
        StyleCheck check = checkAt(one -> one);

        assertThat(check.passes(STEPS)).as(check.toString()).isTrue();
    }

    @Test
    void ignoresTheBrightnessOfASlice() {
        Gain brighter = checkAt(one ->
                        one.withImage(FloatTensor.generate(p -> one.image().at(p) + 0.2, 1, SIDE, SIDE)))
                .fromMasks();

        // The pictures decide the halves, so those differ slightly.
        assertThat(brighter.overall()).isCloseTo(checkAt(one -> one).fromMasks().overall(), within(0.03));
    }

    @Test
    void failsWhereTheLabelledStructuresLookDifferent() {
        assertThat(checkAt(StyleCheckTest::darkened).passes(STEPS)).isFalse();
    }

    @Test
    void failsWhereTheStructuresAreNotWhereTheMasksSay() {
        StyleCheck check = checkAt(one -> one.withImage(FloatTensor.generate(
                p -> one.image().at((p + SIDE / 2) % SIDE + p / SIDE * SIDE), 1, SIDE, SIDE)));

        assertThat(check.passes(STEPS)).isFalse();
    }

    @Test
    void ignoresTheErrorsInUnknownPixels() {
        Gain ofBright = checkAt(StyleCheckTest::withUnknownRectangle).fromMasks();
        Gain ofDark = checkAt(one -> withUnknownRectangle(darkened(one))).fromMasks();

        // The pictures decide the halves, so those differ slightly.
        assertThat(ofDark.nearLabels()).isCloseTo(ofBright.nearLabels(), within(0.02));
        assertThat(ofDark.overall()).isCloseTo(ofBright.overall(), within(0.02));
    }

    @Test
    void failsIfNoPixelIsKnown() {
        StyleVerdict verdict = checkAt(one -> unknown(one, _ -> true)).verdict(1000);

        assertThat(verdict.passes()).isFalse();
        assertThat(verdict.description()).contains("could not be measured");
    }

    @Test
    void judgesTheWholeSlicesIfNoneHasALabel() {
        StyleCheck check = checkAt(one -> new TrainingSample(one.image(), LabelMap.generate(SIDE, SIDE, 2, _ -> 0)));

        Gain gain = check.fromMasks();
        assertThat(gain.nearLabels()).isFinite().isEqualTo(gain.overall());
    }

    @Test
    void failsThePretrainedWeights() {
        DenoiserPlan plan = plan(RUN, PATIENTS);
        PatientSplit split = plan.split();

        try (SliceDenoiser untrained = plan.open(means, new DraftSlices(RUN, plan.masks(), split.rare()))) {
            assertThat(StyleCheck.of(split, untrained).passes(STEPS)).isFalse();
        }
    }

    @ParameterizedTest
    @CsvSource({"0.1, 0.2, 50, true", "0.09, 0.5, 1000, false", "0.4, 0.19, 1000, false", "0.9, 0.9, 11, false"})
    void needsEitherPairOfGainsAndTwelveSteps(double nearLabels, double overall, long keptStep, boolean passes) {
        var gain = new Gain(nearLabels, overall);
        var none = new Gain(0, 0);

        assertThat(new StyleCheck(gain, none).verdict(keptStep).passes()).isEqualTo(passes);
        assertThat(new StyleCheck(none, gain).verdict(keptStep).passes()).isEqualTo(passes);
    }

    @Test
    void earlyWeightsPassOnlyByTheirPredictionFromMasks() {
        var gain = new Gain(0.4, 0.3);
        var none = new Gain(0, 0);

        assertThat(new StyleCheck(gain, none).passes(12)).isTrue();
        assertThat(new StyleCheck(none, gain).passes(49)).isFalse();
    }

    private static TrainingSample darkened(TrainingSample one) {
        return one.withImage(
                FloatTensor.generate(p -> one.image().at(p) - one.labels().at(p), 1, SIDE, SIDE));
    }

    private static TrainingSample withUnknownRectangle(TrainingSample one) {
        return unknown(one, p -> one.labels().at(p) == 1);
    }

    private static TrainingSample unknown(TrainingSample one, IntPredicate isUnknown) {
        var pixels = LabelMap.generate(SIDE, SIDE, 2, p -> isUnknown.test(p) ? 1 : 0);
        return new TrainingSample(one.image(), one.labels(), new Unlabelled(Map.of(), pixels));
    }

    private static StyleCheck checkAt(UnaryOperator<TrainingSample> change) {
        DenoiserPlan plan = plan(RUN, PATIENTS.stream().map(change).toList());
        PatientSplit split = plan.split();
        try (SliceDenoiser denoiser = plan.open(means, new DraftSlices(RUN, plan.masks(), split.rare()))) {
            denoiser.assign(weights);
            return StyleCheck.of(split, denoiser);
        }
    }
}
