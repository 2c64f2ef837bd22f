package org.asyndgan.discriminator.algorithm.denoiser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.asyndgan.discriminator.algorithm.denoiser.SmallSite.ONE_STEP;
import static org.asyndgan.discriminator.algorithm.denoiser.SmallSite.RUN;
import static org.asyndgan.discriminator.algorithm.denoiser.SmallSite.SIDE;
import static org.asyndgan.discriminator.algorithm.denoiser.SmallSite.patients;
import static org.asyndgan.discriminator.algorithm.denoiser.SmallSite.plan;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.assertj.core.api.Assertions;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.LazyList;
import org.asyndgan.base.format.Migrations;
import org.asyndgan.discriminator.algorithm.LocalSite;
import org.asyndgan.discriminator.algorithm.SiteObserver;
import org.asyndgan.discriminator.algorithm.copycheck.CopyFinder;
import org.asyndgan.discriminator.algorithm.outgoing.SharedMasks;
import org.asyndgan.fixture.MemorySnapshots;
import org.asyndgan.imaging.image.Dihedral;
import org.asyndgan.imaging.image.Grey;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.TrainingSample;
import org.asyndgan.imaging.image.Unlabelled;
import org.asyndgan.imaging.layout.SiteFolder;
import org.asyndgan.imaging.output.PngFile;
import org.asyndgan.imaging.prepared.Preparation;
import org.asyndgan.imaging.prepared.SiteDataset;
import org.asyndgan.nn.diffusion.BodyMeans;
import org.asyndgan.nn.diffusion.DenoiserTrainer;
import org.asyndgan.nn.diffusion.DenoisingNetwork;
import org.asyndgan.nn.diffusion.Diffusion;
import org.asyndgan.nn.diffusion.PretrainedWeights;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.runtime.checkpoint.Snapshot;
import org.asyndgan.runtime.checkpoint.SnapshotFolder;
import org.asyndgan.runtime.checkpoint.SnapshotSchedule;
import org.asyndgan.runtime.checkpoint.TrainingIdentity;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.ObjectNode;

class DenoiserTrainingTest {

    private static final RunSettings LONG_RUN = RUN.with(Map.of("draft.siteSteps", 400));

    private final MemorySnapshots snapshots = new MemorySnapshots();

    @Test
    void trainsLongerWithMorePatientsUnlessTheRunAsksForFewerSteps() {
        RunSettings run = RUN.with("draft.siteSteps", 20 * DenoiserGuard.STEPS_PER_PATIENT);

        assertThat(plan(run, patients(7)).steps()).isEqualTo(7 * DenoiserGuard.STEPS_PER_PATIENT);
        assertThat(plan(run, patients(21)).steps()).isEqualTo(run.denoiserSteps());
    }

    @Test
    @Tag("long")
    @Tag("workers")
    void noticesMemorisationOfOnlyTheSlicesWithoutALabel() {
        // Each patient has a slice with a body of its own, and the same labelled slice as all others.
        RunSettings run = LONG_RUN.with("image.body", true);
        List<TrainingSample> slices = patients(10).stream()
                .flatMap(own -> Stream.of(inClass(1, own), inClass(2, SmallSite.patient(99))))
                .toList();
        DenoiserPlan plan = plan(run, slices);
        List<List<String>> patients =
                LazyList.partition(LazyList.concat(plan.masks().idsOfCases()), 2);
        var split = new PatientSplit(LazyList.partition(patients, 5), 10, 5, new RareClasses(Set.of(), 2));

        MemorisationCheck check = checkAfter(300, plan, split);

        assertThat(check.gap().value()).isGreaterThan(MemorisationCheck.MAX_GAP);
    }

    @Test
    void failsTheCheckIfOnlyTheGuidedAttacksDo() {
        DenoiserPlan plan = plan(RUN, patients(6));
        PatientSplit split = plan.split();
        var data = new DenoiserData(RUN, plan.masks(), split);
        CopyFinder copies = CopyFinder.forDrafts(RUN, plan.masks());
        try (SliceDenoiser denoiser = plan.open(data.means(), data.slices())) {
            MemorisationCheck ofEqualHalves =
                    ReconstructionAttack.strongest(denoiser, split, copies).check();

            // Only guidance uses this network.
            denoiser.pretrained().parameters().assign(nans(plan.architecture().parameterCount()));
            MemorisationCheck check =
                    ReconstructionAttack.strongest(denoiser, split, copies).check();

            assertThat(ofEqualHalves.passes()).isTrue();
            assertThat(check.passes()).isFalse();
        }
    }

    @Test
    void theSmallerHalfDecidesTheLimitAndSimilarPicturesCountOnce() {
        List<TrainingSample> frames = new ArrayList<>(patients(7));
        frames.addAll(Collections.nCopies(5, SmallSite.patient(0)));

        assertThat(plan(RUN, frames).split().smallerHalf()).isLessThan(4);
        assertThat(DenoiserTraining.completed(plan(ONE_STEP, frames)).description())
                .contains("sum 0.07", DenoiserTraining.CUT_SHORT, "12 training pictures", "tighter", "manifest.csv");
        assertThat(DenoiserTraining.completed(plan(ONE_STEP, patients(12))).description())
                .contains("sum 0.18")
                .doesNotContain(DenoiserTraining.CUT_SHORT);
    }

    @Test
    void theLengthFollowsThePeopleAndNotTheirFrames() {
        List<TrainingSample> frames =
                IntStream.range(0, 40).mapToObj(i -> SmallSite.patient(i / 5)).toList();

        assertThat(plan(RUN.with("draft.siteSteps", 10_000), frames).steps())
                .isLessThanOrEqualTo(8 * DenoiserGuard.STEPS_PER_PATIENT);
    }

    @Test
    void strangersWhoseLightingIsAlikeAreNotCountedAsOne() {
        var random = new SplittableRandom(1);
        List<TrainingSample> photographs =
                IntStream.range(0, 32).mapToObj(person -> photograph(random)).toList();

        assertThat(plan(RUN, photographs).split().smallerHalf()).isGreaterThanOrEqualTo(10);
    }

    /** An organ in the same place for all, with a texture of its own, under a light from any direction. */
    private static TrainingSample photograph(SplittableRandom random) {
        double angle = random.nextDouble(2 * Math.PI);
        TrainingSample organ = SmallSite.patient(0);
        return organ.withImage(FloatTensor.generate(
                p -> 0.3 * organ.labels().at(p)
                        + 0.02 * (Math.cos(angle) * (p / SIDE - 8) + Math.sin(angle) * (p % SIDE - 8))
                        + random.nextDouble(-0.3, 0.3),
                1,
                SIDE,
                SIDE));
    }

    @Test
    void saysWhenNearDuplicatesHaveShortenedThePlan(@TempDir Path site) {
        // Four pictures of each of four people, of whom one is held out.
        for (int i = 0; i < 16; i++) {
            int[] pixels = new SplittableRandom(i % 4).ints(64 * 64, 0, 256).toArray();
            PngFile.write(site.resolve("images/" + i + ".png"), pixels, 1, 64, 64);
            PngFile.write(site.resolve("labels/" + i + ".png"), new int[64 * 64], 1, 64, 64);
        }
        SiteDataset images = Preparation.of(SiteFolder.open(site).named("mercy"), RUN.classTable(), RUN.dataset())
                .onHeap();
        SharedMasks masks = SharedMasks.of(LONG_RUN, images, new byte[16]);

        assertThat(DenoiserTraining.completed(LocalSite.denoiserPlan(LONG_RUN, masks, new byte[16]))
                        .description())
                .contains("too few patients", "12 training pictures", "150 steps instead of 400", "manifest.csv");
    }

    @Test
    void aClassInTheFramesOfTwoPeopleIsRare() {
        List<TrainingSample> frames = IntStream.range(0, 40)
                .mapToObj(i -> inClass(i / 5 < 2 ? 2 : 1, SmallSite.patient(i / 5)))
                .toList();

        assertThat(plan(RUN.with("image.labels", List.of(0, 1, 2)), frames)
                        .split()
                        .rare()
                        .indices())
                .contains(2)
                .doesNotContain(0);
    }

    private static TrainingSample inClass(int k, TrainingSample sample) {
        return new TrainingSample(
                sample.image(),
                LabelMap.generate(SIDE, SIDE, 3, p -> k * sample.labels().at(p)));
    }

    /** Trains without augmentation. */
    private static MemorisationCheck checkAfter(int steps, DenoiserPlan plan, PatientSplit split) {
        var data = new DenoiserData(plan.run(), plan.masks(), split);
        var random = new SplittableRandom(1);
        try (SliceDenoiser denoiser = plan.open(data.means(), data.slices())) {
            for (int half = 0; half < 2; half++) {
                var trainer = new DenoiserTrainer(denoiser.networks().get(half), DenoiserTrainer.Rates.FINE_TUNING);
                for (int step = 0; step < steps; step++) {
                    denoiser.learn(half, data.batch(half, random, false), data.classWeights(), random);
                    trainer.step((double) step / steps);
                }
            }
            return ReconstructionAttack.strongest(denoiser, split, CopyFinder.forDrafts(plan.run(), plan.masks()))
                    .check();
        }
    }

    @Test
    @Tag("long")
    @Tag("workers")
    void failsItsOwnCheckWithTheGuardOff() {
        DenoiserPlan unguarded = plan(LONG_RUN, patients(10)).with(new DenoiserGuard(5, false));

        DenoiserTraining training = DenoiserTraining.completed(unguarded);

        assertThat(training.verdict()).isEqualTo(DenoiserVerdict.FAILED);
        assertThat(training.passed()).isEmpty();
        assertThat(training.result().orElseThrow().closest().get(0).correlation())
                .isGreaterThan(0.9);
        MemorisationCheck check = training.result().orElseThrow().check();
        assertThat(check.hasCopy()).isTrue();
        assertThat(check.worstPatientGap()).isGreaterThan(MemorisationCheck.MAX_PATIENT_GAP);
    }

    @Test
    @Tag("long")
    @Tag("workers")
    void keepsEarlierWeightsAndDoesNotReconstructItsPatientsWithTheGuardOn() {
        // A site's random numbers derive from the run file's text, which only a released format keeps constant.
        RunSettings hostile = LONG_RUN.with("image.symmetry", "NONE").with(Migrations.impliedSettings(2));

        // Twenty of these patients are memorised by step 12 or 25, depending on the site's secret.
        DenoiserTraining training = DenoiserTraining.completed(plan(hostile, patients(48)));

        TrainedDenoiser trained = training.passed().orElseThrow();

        assertThat(trained.steps()).as("stopped by a probe").isLessThan(400);
        assertThat(trained.keptStep()).isLessThan(trained.steps());
        assertThat(trained.keptStep()).isGreaterThanOrEqualTo(25);
        assertThat(trained.closest().get(0).correlation()).isLessThan(0.7);
        assertThat(training.description())
                .contains("cut short by the guard, at step " + trained.keptStep() + " of 400", "more patients");
    }

    /** Weights of NaN fail the check, and those of step 1 pass it. A binary search needs 1 + log₂ 8 calls, and one more if it ends with a failure. */
    @ParameterizedTest
    @CsvSource({"300, 1", "250, 4", "100, 5", "1, 5"})
    void keepsTheLatestCheckpointBeforeAFailure(long lastSound, int maxChecks) {
        DenoiserPlan plan = plan(RUN.with("draft.siteSteps", 300), patients(6));
        try (var trainer = new GuardedTrainer(plan, CopyFinder.forDrafts(plan.run(), plan.masks()))) {
            trainer.train();
            Snapshot<?> trained = trainer.snapshot();
            float[] sound = trained.tensor("checkpoint.1");
            List<Long> steps = List.of(1L, 12L, 25L, 50L, 100L, 150L, 200L, 250L, 300L);
            var stopped =
                    new Snapshot<>(new GuardedTrainer.State(300, 300, false, true, false, steps), trained.tensors());
            for (long step : steps) {
                stopped = stopped.with("checkpoint." + step, () -> step <= lastSound ? sound : nans(sound.length));
            }
            trainer.restore(stopped);

            TrainedDenoiser kept = Stream.generate(trainer::check)
                    .limit(maxChecks)
                    .flatMap(Optional::stream)
                    .findFirst()
                    .orElseThrow();

            assertThat(kept.keptStep()).isEqualTo(lastSound);
            assertThat(kept.check().passes()).isTrue();
            assertThat(trainer.hasMemorised()).isEqualTo(lastSound < 300);
        }
    }

    @Test
    void stopsAtTheSecondFailedProbeInARowAndKeepsEarlierWeights() {
        try (var trainer = trainer(600)) {
            probe(trainer, 100, /* isSound= */ false);
            assertThat(trainer.isStopped()).isFalse();
            probe(trainer, 200, /* isSound= */ false);

            assertThat(trainer.isStopped()).isTrue();
            assertThat(trainer.hasMemorised()).isTrue();
            assertThat(trainer.check()).map(TrainedDenoiser::keptStep).hasValue(1L);
        }
    }

    @Test
    void forgetsAFailedProbeOnceOnePasses() {
        try (var trainer = trainer(1000)) {
            probe(trainer, 100, /* isSound= */ false);
            probe(trainer, 200, /* isSound= */ true);
            assertThat(trainer.isProbeDue()).isFalse();
            probe(trainer, 600, /* isSound= */ false);

            assertThat(trainer.isStopped()).isFalse();
            assertThat(trainer.hasMemorised()).isFalse();
        }
    }

    @Test
    void remembersAFailedProbeAfterARestartAndDoesNotRepeatIt() {
        try (var trainer = trainer(600);
                var restarted = trainer(600)) {
            probe(trainer, 100, /* isSound= */ false);
            restarted.restore(trainer.snapshot());
            assertThat(restarted.isStopped()).isFalse();
            assertThat(restarted.isProbeDue()).isFalse();

            probe(restarted, 200, /* isSound= */ false);

            assertThat(restarted.isStopped()).isTrue();
        }
    }

    @Test
    void doesNotProbeNearTheEnd() {
        try (var trainer = trainer(200)) {
            skipTo(trainer, 100, /* isSound= */ false);

            assertThat(trainer.isProbeDue()).isFalse();
        }
    }

    @ParameterizedTest
    @CsvSource({"100, 0.4, 250", "100, 0.95, 200", "400, 0.5, 800", "400, 0.01, 1200", "400, -0.1, 1200"})
    void probesSoonerTheCloserALimitIs(long step, double shareOfLimit, long next) {
        assertThat(GuardedTrainer.nextProbe(step, shareOfLimit)).isEqualTo(next);
    }

    /** Returns a trainer after its first step, whose weights pass every attack. */
    private static GuardedTrainer trainer(int maxSteps) {
        DenoiserPlan plan = plan(RUN.with("draft.siteSteps", maxSteps), patients(20));
        var trainer = new GuardedTrainer(plan, CopyFinder.forDrafts(plan.run(), plan.masks()));
        trainer.train();
        return trainer;
    }

    private static void probe(GuardedTrainer trainer, long step, boolean isSound) {
        skipTo(trainer, step, isSound);
        assertThat(trainer.isProbeDue()).isTrue();
        trainer.probe();
    }

    /** Restores the trainer at a later step, with the weights of step 1 or else NaN. */
    private static void skipTo(GuardedTrainer trainer, long step, boolean isSound) {
        Snapshot<GuardedTrainer.State> saved = trainer.snapshot();
        float[] sound = saved.tensor("checkpoint.1");
        var state = new GuardedTrainer.State(
                step, saved.state().nextProbe(), saved.state().hasLastProbeFailed(), false, false, List.of(1L, step));
        trainer.restore(new Snapshot<>(state, saved.tensors())
                .with("checkpoint." + step, () -> isSound ? sound : nans(sound.length)));
    }

    @Test
    void keepsFewCheckpointsOfALongTrainingButManyNearItsEnd() {
        assertThat(LongStream.rangeClosed(1, 4450).filter(step -> GuardedTrainer.isCheckpoint(step, 4450)))
                .containsExactly(
                        1L, 12L, 25L, 50L, 100L, 200L, 400L, 600L, 700L, 800L, 1000L, 1200L, 1400L, 1600L, 2000L, 2400L,
                        2800L, 3200L, 4000L);
    }

    @Test
    void resumesAfterAKillWithTheSameResult() {
        DenoiserPlan plan = plan(RUN.with("draft.siteSteps", 4), patients(16));
        TrainedDenoiser undisturbed = DenoiserTraining.completed(plan).passed().orElseThrow();
        assertThat(undisturbed.keptStep()).as("a step after the kill").isEqualTo(4);

        try (DenoiserTraining killed = open(plan)) {
            while (killed.steps() < 2) {
                killed.advance();
            }
            killed.snapshot();
            killed.advance();
        }
        try (DenoiserTraining resumed = open(plan)) {
            assertThat(resumed.steps()).isEqualTo(2);
            assertThat(finish(resumed).passed()).hasValue(undisturbed);
        }
        try (DenoiserTraining restarted = open(plan)) {
            assertThat(restarted.isDone()).isTrue();
            assertThat(restarted.passed()).hasValue(undisturbed);
        }
    }

    @Test
    void resumesATrainingOfFormat2WhichHasNoProbes(@TempDir Path folder) {
        DenoiserPlan plan = plan(RUN.with("draft.siteSteps", 2), patients(16));
        try (DenoiserTraining interrupted = open(plan)) {
            interrupted.advance();
        }
        Snapshot<ObjectNode> old = snapshots.latest(ObjectNode.class).orElseThrow();
        for (String field : List.of("nextProbe", "hasLastProbeFailed")) {
            assertThat(old.state().withObjectProperty("training").remove(field)).isNotNull();
        }
        var store = new SnapshotFolder(folder, TrainingIdentity.of(plan.run(), "site"), Assertions::fail);
        store.save(1, old);

        var schedule = new SnapshotSchedule(store, () -> 0, new SnapshotSchedule.Observer() {});
        try (var resumed = DenoiserTraining.open(plan, schedule, /* mayTrain= */ true)) {
            assertThat(resumed.steps()).isEqualTo(1);
            assertThat(finish(resumed).passed()).isPresent();
        }
    }

    @Test
    void leavesOnlyItsResultOnTheDisk(@TempDir Path folder) {
        DenoiserPlan plan = plan(RUN.with("draft.siteSteps", 2), patients(16));
        var store = new SnapshotFolder(folder, TrainingIdentity.of(plan.run(), "site"), _ -> {});
        var schedule = new SnapshotSchedule(store, () -> 0, new SnapshotSchedule.Observer() {});

        try (var training = DenoiserTraining.open(plan, schedule, /* mayTrain= */ true)) {
            training.advance();
            assertThat(folder.toFile().list()).containsExactly("snapshot-000000000001.safetensors");
            finish(training);
        }

        assertThat(folder.toFile().list()).containsExactly("snapshot-000000000003.safetensors");
        assertThat(DenoiserTraining.open(plan, schedule, /* mayTrain= */ false).passed())
                .isPresent();
    }

    @Test
    void deletesTheSnapshotsThatAKillHasLeftBesideItsResult(@TempDir Path folder) {
        DenoiserPlan plan = plan(ONE_STEP, patients(6));
        finish(open(plan)).close();
        var store = new SnapshotFolder(folder, TrainingIdentity.of(plan.run(), "site"), Assertions::fail);
        store.save(1, Snapshot.of("unfinished"));
        store.save(2, snapshots.latest(DenoiserTraining.State.class).orElseThrow());

        var schedule = new SnapshotSchedule(store, () -> 0, new SnapshotSchedule.Observer() {});
        DenoiserTraining.open(plan, schedule, /* mayTrain= */ true).close();

        assertThat(folder.toFile().list()).containsExactly("snapshot-000000000002.safetensors");
    }

    @Test
    void isNotUsedIfItCannotBeSaved() {
        snapshots.fill(true);

        try (DenoiserTraining training = finish(open(plan(ONE_STEP, patients(6))))) {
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
        assertThat(plan(RUN.with("generator.kind", "DIRECT"), patients(5)).obstacle())
                .hasValue(DenoiserVerdict.NO_DRAFT);
    }

    @Test
    void hasTheSameHalvesInEveryRun() {
        DenoiserPlan first = plan(RUN, patients(11));
        DenoiserPlan second = plan(RUN.with(Map.of("seed", 2, "name", "other")), patients(11));

        assertThat(first.split().masksOf(0)).hasSizeBetween(5, 6);
        assertThat(Stream.of(0, 1).flatMap(half -> first.split().masksOf(half).stream()))
                .containsExactlyInAnyOrderElementsOf(first.masks().ids());
        assertThat(second.split()).isEqualTo(first.split());
    }

    @Test
    void eachHalfTrainsOnlyOnItsOwnPatients() {
        DenoiserPlan plan = plan(RUN, patients(6));
        var data = new DenoiserData(RUN, plan.masks(), plan.split());

        for (int half = 0; half < 2; half++) {
            assertThat(data.batch(half, new SplittableRandom(1), true))
                    .extracting(DraftSlice::mask)
                    .isSubsetOf(plan.split().masksOf(half));
        }
    }

    @Test
    void answersWithTheMeanOfItsHalves() {
        DenoiserPlan plan = plan(ONE_STEP, patients(6));

        try (SliceDenoiser both =
                plan.open(DenoiserTraining.completed(plan).result().orElseThrow())) {
            List<DraftSlice> slice = both.slices().all().subList(0, 1);
            FloatTensor first = both.half(0).denoise(slice, new float[] {1});
            FloatTensor second = both.half(1).denoise(slice, new float[] {1});

            assertThat(first).isNotEqualTo(second);
            assertThat(both.denoise(slice, new float[] {1}))
                    .isEqualTo(first.plus(1, second).times(0.5));
        }
    }

    @Test
    void bothHalvesStartFromThePretrainedWeights() {
        DenoiserPlan plan = plan(RUN, patients(6));
        var data = new DenoiserData(RUN, plan.masks(), plan.split());

        try (SliceDenoiser denoiser = plan.open(data.means(), data.slices());
                DenoisingNetwork pretrained = PretrainedWeights.builtIn().open(plan.architecture())) {
            assertThat(denoiser.networks())
                    .extracting(half -> half.parameters().checksum())
                    .containsOnly(pretrained.parameters().checksum());
        }
    }

    @ParameterizedTest
    @CsvSource({"0, true", "0.1, false"})
    void answersInGreyOnlyIfNoPatientHasAColour(double tintOfOne, boolean isGrey) {
        RunSettings run = RUN.with("image.channels", List.of("R", "G", "B"));
        List<TrainingSample> samples = new ArrayList<>();
        for (TrainingSample grey : patients(6)) {
            double tint = samples.size() == 5 ? tintOfOne : 0;
            samples.add(grey.withImage(FloatTensor.generate(
                    i -> grey.image().at(i % (SIDE * SIDE)) + (i < SIDE * SIDE ? tint : 0), 3, SIDE, SIDE)));
        }
        DenoiserPlan plan = plan(run, samples);
        var data = new DenoiserData(run, plan.masks(), plan.split());

        try (SliceDenoiser denoiser = plan.open(data.means(), data.slices())) {
            FloatTensor noise =
                    Diffusion.noise(new SplittableRandom(1), 1, 3, SIDE, SIDE).row(0);
            FloatTensor answer =
                    denoiser.denoise(List.of(denoiser.slices().all().get(0).withImage(noise)), new float[] {0.1f});

            assertThat(Grey.isGrey(answer, 0)).isEqualTo(isGrey);
            assertThat(plan.masks().all()).allMatch(mask -> mask.isGreySite() == isGrey);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 6})
    void keepsFramesThatShareNoDetailInOneHalf(int people) {
        // Frame i shows person i % people, under speckle that is stronger than the texture.
        var random = new SplittableRandom(1);
        List<TrainingSample> frames = IntStream.range(0, 30)
                .mapToObj(i -> SmallSite.patient(i % people))
                .map(one -> one.withImage(FloatTensor.generate(
                        p -> 0.5 * one.image().at(p) + random.nextDouble(-0.3, 0.3), 1, SIDE, SIDE)))
                .toList();
        DenoiserPlan plan = plan(RUN, frames);

        assertThat(plan.split().halves().get(0).stream()
                        .map(ids -> plan.masks().idsOfCases().indexOf(ids) % people)
                        .distinct())
                .hasSize((people + 1) / 2);
    }

    @Test
    void usesNoDenoiserWhoseImagesDoNotShowTheirMasksAlsoAfterARestart() {
        List<TrainingSample> striped = stripedPatients();
        RunSettings checked = RUN.with("draft.unchecked", false);

        for (int start = 0; start < 2; start++) {
            try (DenoiserTraining training = finish(open(plan(checked, striped)))) {
                assertThat(training.verdict()).as(training.description()).isEqualTo(DenoiserVerdict.POOR_STYLE);
                assertThat(training.passed()).isEmpty();
            }
        }
        assertThat(DenoiserTraining.completed(plan(RUN, striped)).passed()).isPresent();
        assertThat(DenoiserTraining.completed(plan(checked.with("draft.siteSteps", 12), patients(30)))
                        .passed())
                .isPresent();
    }

    @Test
    void blamesMemorisationAndNotTheStyleAfterFallingBackToAnEarlyStep() {
        DenoiserPlan plan = plan(RUN.with(Map.of("draft.unchecked", false, "draft.siteSteps", 2)), stripedPatients());
        try (DenoiserTraining training = open(plan)) {
            while (!training.isChecking()) {
                training.advance();
            }
            training.snapshot();
        }
        // Weights of NaN fail the memorisation check, whatever the pre-trained ones are.
        var saved = schedule().latest(DenoiserTraining.State.class).orElseThrow();
        schedule()
                .replace(
                        2,
                        saved.with(
                                "checkpoint.2",
                                () -> nans(2 * plan.architecture().parameterCount())));
        try (DenoiserTraining killedAfterTheFailure = open(plan)) {
            killedAfterTheFailure.advance();
            killedAfterTheFailure.snapshot();
        }

        for (int start = 0; start < 2; start++) {
            try (DenoiserTraining training = finish(open(plan))) {
                assertThat(training.passed()).isEmpty();
                assertThat(training.description())
                        .contains("it memorised patients", "add patients", "weights of step 1.")
                        .doesNotContain("has not learnt what");
            }
        }
    }

    /** The class has the background's mean and differs only by stripes, which five steps cannot learn. */
    private static List<TrainingSample> stripedPatients() {
        return patients(12).stream()
                .map(one -> one.withImage(FloatTensor.generate(
                        p -> one.image().at(p) + 0.4 + one.labels().at(p) * (p % 2 - 1.3), 1, SIDE, SIDE)))
                .toList();
    }

    private static float[] nans(int count) {
        return FloatTensor.generate(i -> Double.NaN, count).toArray();
    }

    @Test
    void learnsNothingFromUnknownPixels() {
        var unknown = new Unlabelled(Map.of(), LabelMap.generate(SIDE, SIDE, 2, p -> 1));
        List<TrainingSample> samples = patients(5).stream()
                .map(sample -> new TrainingSample(sample.image(), sample.labels(), unknown))
                .toList();
        DenoiserPlan plan = plan(RUN, samples);
        var data = new DenoiserData(RUN, plan.masks(), plan.split());

        try (SliceDenoiser denoiser = plan.open(data.means(), data.slices())) {
            var random = new SplittableRandom(1);
            assertThat(denoiser.learn(0, data.batch(0, random, true), data.classWeights(), random))
                    .isZero();
            assertThat(data.means().values().norm()).isZero();
        }
    }

    @Test
    void fixesTheOutsideOfTheBodyOnlyIfItIsBlack() {
        assertThat(meansWithOutside(-1).isOutsideConstant()).isTrue();
        assertThat(meansWithOutside(-1).values().at(0)).isEqualTo(-1);
        assertThat(meansWithOutside(-0.9).isOutsideConstant()).isFalse();
    }

    private static BodyMeans meansWithOutside(double value) {
        RunSettings run = RUN.with("image.body", true);
        List<TrainingSample> samples = patients(5).stream()
                .map(sample -> new TrainingSample(
                        FloatTensor.generate(p -> sample.labels().at(p) == 0 ? value : 0.5, 1, SIDE, SIDE),
                        LabelMap.generate(SIDE, SIDE, 3, sample.labels()::at)))
                .toList();
        DenoiserPlan plan = plan(run, samples);
        return new DenoiserData(run, plan.masks(), plan.split()).means();
    }

    @Test
    void anUncertainGapMustBeSmaller() {
        assertThat(check(Mean.of(0.15, 0.15), 1).passes()).isTrue();
        // The same mean, with a standard error of 0.05.
        assertThat(check(Mean.of(0.10, 0.20), 1).passes()).isFalse();
        assertThat(check(Mean.of(Double.NaN), 1).passes()).isFalse();
        assertThat(check(Mean.of(0), 1.6).passes()).isFalse();
    }

    @Test
    void aSiteWithFewerThanTenPatientsHasALowerLimit() {
        assertThat(DenoiserTraining.completed(plan(ONE_STEP, patients(9))).description())
                .contains("limit of their sum 0.07")
                .doesNotContain(DenoiserTraining.CUT_SHORT);
        assertThat(new MemorisationCheck(Mean.of(0.08), 1, 0, 0, 0, 4).passes()).isFalse();
        assertThat(check(Mean.of(0.08), 1).passes()).isTrue();
    }

    @Test
    void failsForOneMemorisedPatientOrOneCopyWhateverTheMeans() {
        assertThat(withClosest(0.55, 0.3, 0).passes()).isTrue();
        assertThat(withClosest(0.55, 0.2, 0).passes()).isFalse();
        assertThat(withClosest(0.75, 0.5, 1).passes()).isFalse();
        assertThat(withClosest(0.75, 0.7, 1).passes()).isTrue();
        assertThat(withClosest(0.9, 0.9, 1).passes()).isFalse();
    }

    private static MemorisationCheck withClosest(double seen, double unseen, long copies) {
        return new MemorisationCheck(Mean.of(0), 1, seen, unseen, copies, 5);
    }

    @Test
    void trainsNothingIfOneHalfMirrorsTheOther() {
        var twice = new ArrayList<>(patients(5));
        patients(5).forEach(one -> twice.add(one.transformed(Dihedral.LEFT_RIGHT::of, Dihedral.LEFT_RIGHT::of)));

        DenoiserTraining training = DenoiserTraining.completed(plan(RUN, twice));

        assertThat(training.verdict()).isEqualTo(DenoiserVerdict.SIMILAR_HALVES);
        assertThat(training.result()).isEmpty();
        assertThat(training.description()).contains("manifest.csv");
    }

    @Test
    void randomCropsDoNotHideThatTheHalvesAreDuplicates(@TempDir Path site) {
        // These pictures are too small to be grouped.
        for (int i = 0; i < 10; i++) {
            PngFile.write(
                    site.resolve("images/" + i + ".png"),
                    new SplittableRandom(1).ints(30 * 300, 0, 256).toArray(),
                    1,
                    30,
                    300);
            PngFile.write(site.resolve("labels/" + i + ".png"), new int[30 * 300], 1, 30, 300);
        }
        RunSettings run = RUN.with("image.fit", "CROP");
        SiteDataset images = Preparation.of(SiteFolder.open(site).named("mercy"), run.classTable(), run.dataset())
                .onHeap();
        DenoiserPlan plan = LocalSite.denoiserPlan(run, SharedMasks.of(run, images, new byte[16]), new byte[16]);

        assertThat(DenoiserTraining.completed(plan).verdict()).isEqualTo(DenoiserVerdict.SIMILAR_HALVES);
    }

    private static MemorisationCheck check(Mean gap, double errorRatio) {
        return new MemorisationCheck(gap, errorRatio, 0, 0, 0, 5);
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
