package org.asyndgan.discriminator.algorithm.denoiser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.asyndgan.discriminator.algorithm.denoiser.SmallSite.RUN;
import static org.asyndgan.discriminator.algorithm.denoiser.SmallSite.SIDE;
import static org.asyndgan.discriminator.algorithm.denoiser.SmallSite.patients;
import static org.asyndgan.discriminator.algorithm.denoiser.SmallSite.plan;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.discriminator.algorithm.SiteObserver;
import org.asyndgan.discriminator.algorithm.denoiser.MemorisationCheck.Scores;
import org.asyndgan.discriminator.algorithm.denoiser.ReconstructionAttack.Score;
import org.asyndgan.fixture.MemorySnapshots;
import org.asyndgan.imaging.dataset.TrainingSample;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.Unlabelled;
import org.asyndgan.nn.diffusion.ClassMeans;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.runtime.checkpoint.SnapshotSchedule;
import org.junit.jupiter.api.Test;

class DenoiserTrainingTest {

    private static final RunSettings LONG_RUN = RUN.with(Map.of("draft.siteSteps", 400, "draft.width", 16));

    private final MemorySnapshots snapshots = new MemorySnapshots();

    @Test
    void failsItsOwnCheckWithTheGuardOff() {
        DenoiserPlan unguarded = plan(LONG_RUN, patients(10)).with(new DenoiserGuard(5, false));

        DenoiserTraining training = DenoiserTraining.completed(unguarded);

        assertThat(training.verdict()).isEqualTo(DenoiserVerdict.FAILED);
        assertThat(training.passed()).isEmpty();
        assertThat(training.result().orElseThrow().closest().get(0).correlation())
                .isGreaterThan(0.9);
    }

    @Test
    void stopsEarlyAndDoesNotReconstructItsPatientsWithTheGuardOn() {
        RunSettings hostile = LONG_RUN.with(Map.of("draft.siteSteps", 5000, "image.symmetry", "NONE"));

        DenoiserTraining training = DenoiserTraining.completed(plan(hostile, patients(10)));

        TrainedDenoiser trained = training.passed().orElseThrow();
        assertThat(trained.steps()).isLessThan(5000);
        assertThat(trained.keptStep()).isLessThan(trained.steps());
        assertThat(trained.check().checked().training().correlation()).isLessThan(0.25);
    }

    @Test
    void resumesAfterAKillWithTheSameResult() {
        DenoiserPlan plan = plan(RUN.with("draft.siteSteps", 120), patients(10));
        TrainedDenoiser undisturbed = DenoiserTraining.completed(plan).passed().orElseThrow();

        try (DenoiserTraining killed = open(plan)) {
            while (killed.steps() < 110) {
                killed.advance();
            }
            killed.snapshot();
            killed.advance();
        }
        try (DenoiserTraining resumed = open(plan)) {
            assertThat(resumed.steps()).isEqualTo(110);
            assertThat(finish(resumed).passed()).hasValue(undisturbed);
        }
        try (DenoiserTraining restarted = open(plan)) {
            assertThat(restarted.isDone()).isTrue();
            assertThat(restarted.passed()).hasValue(undisturbed);
        }
    }

    @Test
    void isNotUsedIfItCannotBeSaved() {
        snapshots.fill(true);

        try (DenoiserTraining training = finish(open(plan(RUN, patients(10))))) {
            assertThat(training.verdict()).isEqualTo(DenoiserVerdict.NOT_SAVED);
            assertThat(training.passed()).isEmpty();
        }
    }

    @Test
    void doesNotTrainAgainOnceTheSiteHasAnswered() {
        try (var training = DenoiserTraining.open(plan(RUN, patients(10)), schedule(), /* mayTrain= */ false)) {
            assertThat(training.verdict()).isEqualTo(DenoiserVerdict.NOT_RESTORED);
        }
    }

    @Test
    void needsFivePatientsAndARunWithADraft() {
        assertThat(plan(RUN, patients(5)).obstacle()).isEmpty();
        assertThat(plan(RUN, patients(4)).obstacle()).hasValue(DenoiserVerdict.TOO_FEW_PATIENTS);
        assertThat(plan(RUN.with(Map.of("steps", 1, "draft.steps", 0)), patients(5))
                        .obstacle())
                .hasValue(DenoiserVerdict.NO_DRAFT);
    }

    @Test
    void holdsOutTheSameFifthInEveryRunAndLimitsTheWidth() {
        DenoiserPlan first = plan(RUN, patients(11));
        DenoiserPlan second = plan(RUN.with(Map.of("seed", 2, "name", "other", "draft.width", 256)), patients(11));

        assertThat(first.split().heldOut())
                .hasSize(2)
                .doesNotContainAnyElementsOf(first.split().training());
        assertThat(first.split().training()).hasSize(9);
        assertThat(second.split()).isEqualTo(first.split());
        assertThat(second.architecture().width()).isEqualTo(64);
    }

    @Test
    void learnsNothingFromHeldOutPatients() {
        DenoiserPlan plan = plan(RUN, patients(5));
        int heldOut = plan.masks().idsOfCases().indexOf(plan.split().heldOut());
        var others = new ArrayList<>(patients(5));
        others.set(heldOut, SmallSite.patient(99));

        TrainedDenoiser first = DenoiserTraining.completed(plan).result().orElseThrow();
        TrainedDenoiser second =
                DenoiserTraining.completed(plan(RUN, others)).result().orElseThrow();

        assertThat(second.weights()).isEqualTo(first.weights());
        assertThat(second.means()).isEqualTo(first.means());
    }

    @Test
    void learnsNothingFromUnknownPixels() {
        var unknown = new Unlabelled(Map.of(), LabelMap.generate(SIDE, SIDE, 2, p -> 1));
        List<TrainingSample> samples = patients(5).stream()
                .map(sample -> new TrainingSample(sample.image(), sample.labels(), unknown))
                .toList();
        DenoiserPlan plan = plan(RUN, samples);
        var data = new DenoiserData(RUN, plan.masks(), plan.split().training());

        try (SliceDenoiser denoiser = plan.open(data.means())) {
            var random = new SplittableRandom(1);
            assertThat(denoiser.learn(data.batch(random, true), data.classWeights(), random))
                    .isZero();
            assertThat(data.means().values().norm()).isZero();
        }
    }

    @Test
    void fixesTheOutsideOfTheBodyOnlyIfItIsBlack() {
        assertThat(meansWithOutside(-1).isBackgroundConstant()).isTrue();
        assertThat(meansWithOutside(-1).values().at(0)).isEqualTo(-1);
        assertThat(meansWithOutside(-0.9).isBackgroundConstant()).isFalse();
    }

    private static ClassMeans meansWithOutside(double value) {
        RunSettings run = RUN.with("image.body", true);
        List<TrainingSample> samples = patients(5).stream()
                .map(sample -> new TrainingSample(
                        FloatTensor.generate(p -> sample.labels().at(p) == 0 ? value : 0.5, 1, SIDE, SIDE),
                        LabelMap.generate(SIDE, SIDE, 3, sample.labels()::at)))
                .toList();
        DenoiserPlan plan = plan(run, samples);
        return new DenoiserData(run, plan.masks(), plan.split().training()).means();
    }

    @Test
    void measuresEachGapAgainstACappedBaseline() {
        // A gap of 0.15 passes if 0.08 of it was there from the start, but a gap of 0.25 never does.
        assertThat(check(0.15, 0.00, 1, 1).passes()).isFalse();
        assertThat(check(0.15, 0.08, 1, 1).passes()).isTrue();
        assertThat(check(0.25, 0.25, 1, 1).passes()).isFalse();
        // Easy held-out patients do not hide memorisation.
        assertThat(check(0.05, -0.10, 1, 1).passes()).isFalse();
        // Errors: 1.4 / 1.2 is within 1.25, and 2 / 1.25 is not.
        assertThat(check(0, 0, 1.4, 1).passes()).isFalse();
        assertThat(check(0, 0, 1.4, 1.2).passes()).isTrue();
        assertThat(check(0, 0, 2, 2).passes()).isFalse();
        assertThat(check(Double.NaN, 0, 1, 1).passes()).isFalse();
    }

    private static MemorisationCheck check(double gap, double baselineGap, double ratio, double baselineRatio) {
        return new MemorisationCheck(
                new Scores(new Score(0.3 + gap, 0.5), new Score(0.3, 0.5 * ratio)),
                new Scores(new Score(0.3 + baselineGap, 0.5), new Score(0.3, 0.5 * baselineRatio)));
    }

    private DenoiserTraining open(DenoiserPlan plan) {
        return DenoiserTraining.open(plan, schedule(), /* mayTrain= */ true);
    }

    private SnapshotSchedule schedule() {
        return new SnapshotSchedule(snapshots, () -> 0, SiteObserver.NONE);
    }

    private static DenoiserTraining finish(DenoiserTraining training) {
        while (!training.isDone()) {
            training.advance();
        }
        return training;
    }
}
