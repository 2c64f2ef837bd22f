package org.asyndgan.discriminator.algorithm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.discriminator.algorithm.copycheck.CopyCheck;
import org.asyndgan.discriminator.algorithm.denoiser.DenoiserTraining;
import org.asyndgan.discriminator.algorithm.denoiser.SmallSite;
import org.asyndgan.discriminator.algorithm.gradient.SiteDiscriminator;
import org.asyndgan.discriminator.algorithm.gradient.TexturedSite;
import org.asyndgan.discriminator.algorithm.outgoing.SharedMasks;
import org.asyndgan.fixture.MemoryLog;
import org.asyndgan.fixture.MemorySnapshots;
import org.asyndgan.imaging.image.Dihedral;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.TrainingSample;
import org.asyndgan.imaging.image.Unlabelled;
import org.asyndgan.protocol.BatchId;
import org.asyndgan.protocol.GeneratorVersion;
import org.asyndgan.protocol.MaskUse;
import org.asyndgan.protocol.NoiseLevel;
import org.asyndgan.protocol.Participation;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteAnswer;
import org.asyndgan.protocol.SiteCorrection;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.protocol.SiteRefusal;
import org.asyndgan.protocol.SyntheticBatch;
import org.asyndgan.runtime.checkpoint.SnapshotSchedule;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A site's loop with a denoiser. */
class DraftAnswersTest {

    private static final SiteId MERCY = new SiteId("mercy");

    /** By run and samples. A training is deterministic and takes seconds, and no test changes a completed one. */
    private static final Map<List<Object>, DenoiserTraining> TRAINED = new HashMap<>();

    @TempDir
    Path state;

    private final List<LocalSite> opened = new ArrayList<>();
    private RunSettings run = SmallSite.ONE_STEP;
    private List<TrainingSample> samples = SmallSite.patients(10);
    private CopyCheck.Mode mode = CopyCheck.Mode.OFF;
    private MemorySnapshots snapshots = new MemorySnapshots();
    private MemoryLog log = new MemoryLog(this::write);
    private String journal = "answers";
    private Optional<DenoiserTraining> training = Optional.empty();
    private boolean hasDenoiser = true;
    private boolean losesWrites;
    private SharedMasks masks;

    @AfterEach
    void closeSites() {
        opened.forEach(LocalSite::close);
    }

    @Test
    void reportsItsKeptStepsRoundedUpAndOnlyIfTheRunAsks() {
        start();
        assertThat(log.of(MERCY).manifests.all().getLast().keptSteps()).isZero();

        run = run.with("draft.minSteps", 5);
        log = new MemoryLog(this::write);
        snapshots = new MemorySnapshots();
        journal = "other";
        training = Optional.empty();
        start();

        assertThat(log.of(MERCY).manifests.all().getLast().keptSteps()).isEqualTo(100);
    }

    @Test
    void answersWithTheDenoisedImageAndAnEmptyReport() {
        SiteLoop loop = start();
        send(draft(9));
        drain(loop);

        SiteCorrection answer = (SiteCorrection) answers().get(0);
        assertThat(answer.values().shape()).isEqualTo(run.geometry().draftBatchShape());
        assertThat(answer.values().isFinite()).isTrue();
        assertThat(opened.getLast().denoiser().answers()).isEqualTo(1);
        assertThat(answer.report().discriminatorLoss()).isEmpty();
    }

    @Test
    void answersNaNWhereTheFlippedMaskIsUnknown() {
        int side = SmallSite.SIDE;
        var leftEdge = new Unlabelled(Map.of(), LabelMap.generate(side, side, 2, p -> p % side == 0 ? 1 : 0));
        samples = samples.stream()
                .map(sample -> new TrainingSample(sample.image(), sample.labels(), leftEdge))
                .toList();
        start();
        SyntheticBatch batch = draft(0);
        var flipped = new MaskUse(masks.ids().get(0), Dihedral.LEFT_RIGHT.element());

        var answer = (SiteCorrection) opened.get(0).denoiser().answer(withMask(batch, flipped));

        for (int i = 0; i < answer.values().size(); i++) {
            assertThat(Float.isNaN(answer.values().at(i))).isEqualTo(i % side == side - 1);
        }
    }

    @Test
    void refusesInvalidDraftBatches() {
        SiteLoop loop = start();
        send(draft(0).withImages(FloatTensor.zeros(8, 1, 32, 32)));
        send(draft(1).withImages(
                        FloatTensor.generate(i -> Double.NaN, run.geometry().draftBatchShape())));
        send(withMask(draft(2), new MaskUse("other", 0)));
        send(draft(10));
        drain(loop);

        assertThat(answers())
                .extracting(answer -> ((SiteRefusal) answer).reason())
                .satisfiesExactly(
                        reason -> assertThat(reason).contains("[8, 1, 16, 16]"),
                        reason -> assertThat(reason).contains("not finite"),
                        reason -> assertThat(reason).contains("has not shared"),
                        reason -> assertThat(reason).contains("ends at step 10"));
    }

    @Test
    void limitsItsAnswersAcrossRestarts() {
        SiteLoop loop = start();
        for (int i = 0; i < 2 * 10 + 64; i++) {
            send(draft(0));
        }
        drain(loop);
        send(draft(0));

        assertThatThrownBy(() -> drain(start())).hasMessageContaining(ErrorCode.ANSWER_LIMIT.toString());
        assertThat(answers()).hasSize(84).hasOnlyElementsOfType(SiteCorrection.class);
    }

    @Test
    void givesTheSameAnswersOfBothKindsWhereverItIsKilled() {
        SiteLoop undisturbed = start();
        List<SyntheticBatch> batches = List.of(draft(0), draft(1), draft(2), patch(10), draft(3), patch(11));
        batches.forEach(this::send);
        drain(undisturbed);
        List<SiteAnswer> expected = answers();
        assertThat(expected).hasSize(6).hasOnlyElementsOfType(SiteCorrection.class);

        for (int killed = 0; killed < batches.size(); killed++) {
            log = new MemoryLog(this::write);
            snapshots = new MemorySnapshots();
            journal = "answers-" + killed;
            batches.forEach(this::send);
            SiteLoop loop = start();
            for (int i = 0; i < killed; i++) {
                loop.pollOnce();
            }
            losesWrites = true;
            assertThatThrownBy(loop::pollOnce).hasMessage("killed");
            losesWrites = false;
            drain(start());

            assertThat(answers()).isEqualTo(expected);
        }
    }

    @Test
    void continuesWithItsDiscriminatorAfterLosingItsDenoiser() {
        SiteLoop loop = start();
        List.of(draft(0), draft(1), draft(2)).forEach(this::send);
        drain(loop);

        hasDenoiser = false;
        List.of(draft(3), patch(10)).forEach(this::send);
        drain(start());

        assertThat(answers()).hasSize(5);
        assertThat(((SiteRefusal) answers().get(3)).reason()).contains("has no denoiser");
        assertThat(answers().get(4)).isInstanceOf(SiteCorrection.class);
        assertThat(opened.getLast().discriminator().answers()).isEqualTo(1);
    }

    @Test
    void theLimitOnGradientsLeavesOutTheDraftButTheJournalKeepsItsSize() {
        RunSettings mostlyDraft = RunSettings.DEFAULT.with(Map.of("steps", 8500, "draft.steps", 8000));

        AnswerJournal.open(state.resolve(journal), mostlyDraft, "engine");

        assertThat(SiteDiscriminator.maxAnswers(mostlyDraft)).isEqualTo(1064);
        assertThat(state.resolve(journal)).hasSize(72 + 24 * (17_064 + 16_064));
    }

    @Test
    void neverAnswersFromASecondDenoiser() {
        SiteLoop loop = start();
        send(draft(0));
        drain(loop);

        training = Optional.of(DenoiserTraining.completed(SmallSite.plan(run.with("seed", 2), samples)));

        assertThatThrownBy(this::start).hasMessageContaining("another denoiser");
    }

    @Test
    void pausesInsteadOfSendingACopyButNotForAnHonestChain() {
        run = run.with("image.size", 64);
        samples = IntStream.range(0, 6)
                .mapToObj(i -> TexturedSite.head(run, i, i))
                .toList();
        mode = CopyCheck.Mode.PAUSE;
        SiteLoop loop = start();
        for (int step = 0; step < 4; step++) {
            send(draft(step));
        }
        // With little noise, any denoiser returns nearly its input.
        var quiet = new NoiseLevel(NoiseLevel.COUNT - 1);
        FloatTensor real = samples.get(0).image().times(1 / quiet.range());
        SyntheticBatch honest = draft(4);
        send(new SyntheticBatch(
                honest.id(),
                honest.generatedBy(),
                honest.masks(),
                FloatTensor.stack(Collections.nCopies(8, real)),
                Collections.nCopies(8, quiet)));
        drain(loop);

        assertThat(answers().subList(0, 4)).hasOnlyElementsOfType(SiteCorrection.class);
        assertThat(answers().get(4)).isInstanceOf(SiteRefusal.class);
        assertThat(log.of(MERCY).manifests.all())
                .last()
                .satisfies(manifest -> assertThat(manifest.participation()).isEqualTo(Participation.COPY_ALARM));
    }

    private SiteLoop start() {
        LocalSite site = SmallSite.open(run, samples);
        opened.add(site);
        masks = site.masks();
        if (hasDenoiser) {
            training = training.or(() -> Optional.of(TRAINED.computeIfAbsent(
                    List.of(run, samples), key -> DenoiserTraining.completed(site.denoiserPlan()))));
            site.denoiser().load(training.orElseThrow());
        }
        var loop = new SiteLoop(
                site.discriminator(),
                site.denoiser(),
                CopyCheck.of(mode, run, masks),
                "session",
                false,
                log.siteEnd(MERCY, () -> 1),
                new SnapshotSchedule(snapshots, () -> 0, SiteObserver.NONE),
                AnswerJournal.open(state.resolve(journal), run, "engine"),
                () -> 0,
                SiteObserver.NONE);
        loop.recover();
        return loop;
    }

    private void write(Runnable write) {
        if (losesWrites) {
            throw new IllegalStateException("killed");
        }
        write.run();
    }

    private SyntheticBatch draft(int step) {
        return SmallSite.draft(run, masks, step);
    }

    private SyntheticBatch patch(int step) {
        var random = new SplittableRandom(step);
        return new SyntheticBatch(
                new BatchId(MERCY, step),
                new GeneratorVersion(1, step),
                List.of(new MaskUse(masks.ids().get(0), 0)),
                FloatTensor.generate(
                        i -> random.nextDouble(-1, 1), run.geometry().batchShape()));
    }

    private static SyntheticBatch withMask(SyntheticBatch batch, MaskUse use) {
        List<MaskUse> uses = Collections.nCopies(batch.size(), use);
        return new SyntheticBatch(batch.id(), batch.generatedBy(), uses, batch.images(), batch.noise());
    }

    private void send(SyntheticBatch batch) {
        log.of(MERCY).batches.add(batch);
    }

    private List<SiteAnswer> answers() {
        return log.of(MERCY).answers.all();
    }

    private static void drain(SiteLoop loop) {
        int work;
        do {
            work = loop.pollOnce();
        } while (work > 0);
    }
}
