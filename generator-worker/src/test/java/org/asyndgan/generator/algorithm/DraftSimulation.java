package org.asyndgan.generator.algorithm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.Assertions.within;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.Seed;
import org.asyndgan.base.method.GeneratorKind;
import org.asyndgan.fixture.MemoryLog;
import org.asyndgan.fixture.MemorySnapshots;
import org.asyndgan.fixture.UnpaddedMasks;
import org.asyndgan.generator.algorithm.dataset.GeneratorFile;
import org.asyndgan.generator.algorithm.folding.CentralGenerator;
import org.asyndgan.generator.algorithm.folding.Contribution;
import org.asyndgan.generator.algorithm.folding.GeneratorObserver;
import org.asyndgan.generator.algorithm.folding.GeneratorSnapshot;
import org.asyndgan.generator.algorithm.folding.Member;
import org.asyndgan.generator.algorithm.image.CaseRenderer;
import org.asyndgan.generator.algorithm.image.Style;
import org.asyndgan.imaging.image.CaseMask;
import org.asyndgan.imaging.image.Grey;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.TrainingSample;
import org.asyndgan.nn.diffusion.NoiseSchedule;
import org.asyndgan.nn.network.Network;
import org.asyndgan.protocol.CopyCheckStatus;
import org.asyndgan.protocol.FoldMode;
import org.asyndgan.protocol.FoldRecord;
import org.asyndgan.protocol.GeneratorVersion;
import org.asyndgan.protocol.Participation;
import org.asyndgan.protocol.ParticipationState;
import org.asyndgan.protocol.Rejection;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.RunStage;
import org.asyndgan.protocol.SiteCorrection;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.protocol.SiteManifest;
import org.asyndgan.protocol.SiteRefusal;
import org.asyndgan.protocol.SiteReport;
import org.asyndgan.protocol.SyntheticBatch;
import org.asyndgan.protocol.port.SiteInbox;
import org.asyndgan.runtime.checkpoint.SnapshotFolder;
import org.asyndgan.runtime.checkpoint.SnapshotSchedule;
import org.asyndgan.runtime.checkpoint.TrainingIdentity;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The centre's side of whole runs with a draft. Each scripted site has one true image, with which its perfect denoiser
 * answers every draft batch. The top rows of that image hold a stripe, which no mask shows.
 */
class DraftSimulation {

    private static final int SIDE = 16;
    private static final int STRIPE = 1 * SIDE + 8;
    private static final int BACKGROUND = 14 * SIDE + 8;
    private static final int LESION = 8 * SIDE + 8;
    private static final LabelMap MASK =
            LabelMap.generate(SIDE, SIDE, 2, p -> Math.abs(p / SIDE - 8) < 3 && Math.abs(p % SIDE - 8) < 3 ? 1 : 0);

    private RunSettings run = RunSettings.DEFAULT
            .with(Map.of("steps", 18, "image.size", SIDE, "image.symmetry", "NONE", "generator.realMasks", true))
            .with("generator.organs", List.of(0))
            .with(Map.of("draft.steps", 12, "generator.width", 4, "generator.samples", 4));

    private final MemoryLog log = new MemoryLog(Runnable::run);
    private final List<Site> sites = new ArrayList<>();
    private final Site bright = new Site("bright", 0.6);
    private final Site dark = new Site("dark", -0.2);
    private final List<Runnable> closers = new ArrayList<>();
    private MemorySnapshots snapshots = new MemorySnapshots();
    private CentralGenerator generator;
    private GeneratorLoop loop;
    private long nanos;

    @AfterEach
    void closeNetworks() {
        closers.forEach(Runnable::run);
    }

    @Test
    void learnsWhatNoMaskShowsAndKeepsTheStyleOfASiteThatHasLeft() {
        run = run.with(Map.of("steps", 81, "draft.steps", 80));
        start(bright, dark);
        runTo(40);
        dark.present(new Participation(ParticipationState.LEFT, ""));

        runTo(81);

        for (Site site : sites) {
            FloatTensor image = render(site, 1).get(0).image();
            assertThat((double) image.at(LESION)).isCloseTo(site.lesion, within(0.15));
            assertThat((double) image.at(STRIPE)).isCloseTo(0.3, within(0.25));
            assertThat((double) image.at(BACKGROUND)).isCloseTo(-0.7, within(0.25));
        }
        assertThat(generator.siteShares().get(dark.id).dataset()).isEqualTo(0.5);
    }

    @ParameterizedTest
    @EnumSource(names = {"REFINER", "DIRECT"})
    void generatesExactlyGreyImagesOnlyForASiteWithoutColoursAlsoAfterARestart(
            GeneratorKind kind, @TempDir Path folder) {
        run = run.with(Map.of("generator.kind", kind, "generator.averaging", 0));
        run = run.with(Map.of("image.channels", List.of("R", "G", "B"), "steps", 6, "draft.steps", 4));
        dark.red = 0.05;
        start(bright, dark);
        runTo(6);
        loop.snapshot();
        restart();

        assertThat(Grey.isGrey(render(bright, 1).get(0).image(), 0)).isTrue();
        assertThat(Grey.isGrey(render(dark, 1).get(0).image(), 0.01)).isFalse();
        assertThat(savedWithout(Set.of(), folder).style(bright.id)).contains(generator.style(bright.id));
    }

    @ParameterizedTest
    @CsvSource({"ASYNC, 1, 1, 4", "ASYNC, 4, 6, 6", "ASYNC, 4, 2147483647, 12", "SYNC, 8, 12, 12"})
    void foldsAsManyDraftAnswersAsTheKeptStepsNeedWithinItsBounds(FoldMode mode, int first, int second, int answers) {
        run = run.with(Map.of("mode", mode, "draft.minSteps", 4));
        bright.keptSteps = first;
        dark.keptSteps = second;
        start(bright, dark);
        runTo(18);

        assertThat(foldsOf(Member::draft)).isEqualTo(answers);
        assertThat(foldsOf(Member::contribution)).isEqualTo(mode == FoldMode.SYNC ? 12 : 6);
    }

    @Test
    void lengthensTheDraftForALateSiteAndReplaysItsEarlyEnd() {
        run = run.with(Map.of("draft.minSteps", 4, "quorum", 1));
        bright.keptSteps = 5;
        dark.keptSteps = 10;
        start(bright);
        runTo(2);
        dark.join();
        loop.snapshot();
        restart();
        runTo(18);
        long checksum = generator.checksum();

        snapshots = new MemorySnapshots();
        restart();

        assertThat(foldsOf(Member::draft)).isEqualTo(9);
        assertThat(generator.checksum()).isEqualTo(checksum);
        assertThat(RunAudit.of(run, log.generatorEnd(() -> 0)))
                .extracting(RunAudit::lost, RunAudit::foldedTwice, RunAudit::refused)
                .containsOnly(0L);
    }

    private long foldsOf(Function<Member, Contribution> stage) {
        return generator.members().values().stream()
                .map(stage)
                .mapToLong(Contribution::gradients)
                .sum();
    }

    @ParameterizedTest
    @EnumSource(FoldMode.class)
    void endsWithTheDataSetOfItsReplayAfterKillsInEachStage(FoldMode mode) {
        run = run.with(Map.of("steps", 12, "draft.steps", 4));
        run = run.with("mode", mode);
        start(bright, dark);
        for (int step : List.of(1, 3, 4, 5, 10)) {
            runTo(step);
            if (step % 2 == 1) {
                loop.snapshot();
            }
            restart();
        }
        runTo(12);
        List<TrainingSample> killed = render(dark, 2);
        long checksum = generator.checksum();

        snapshots = new MemorySnapshots();
        restart();

        assertThat(generator.checksum()).isEqualTo(checksum);
        assertThat(render(dark, 2))
                .extracting(TrainingSample::image)
                .isEqualTo(killed.stream().map(TrainingSample::image).toList());
        assertThat(RunAudit.of(run, log.generatorEnd(() -> 0)))
                .extracting(RunAudit::lost, RunAudit::foldedTwice, RunAudit::refused)
                .containsOnly(0L);
    }

    @Test
    void aSiteWithoutADenoiserTeachesOnlyTheRefinerAndGetsNoCases() {
        run = run.with(Map.of("steps", 8, "draft.steps", 2));
        dark.hasDenoiser = false;
        dark.mask = LabelMap.generate(SIDE, SIDE, 2, p -> p % 2);
        start(bright, dark);

        runTo(8);

        assertThat(log.of(dark.id).batches.all()).isNotEmpty().noneMatch(SyntheticBatch::isDraft);
        assertThat(generator.style(dark.id).draft())
                .isEqualTo(generator.style(bright.id).draft());
        assertThat(loop.publishSamples()).isTrue();
        assertThat(log.samples().all())
                .hasSize(4)
                .allMatch(sample -> sample.labels().equals(MASK));
        assertThat(loop.generatorFile().sites()).containsExactly(bright.id);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void warnsOfAClassOnlyIfNoDenoiserHasTaughtIt(boolean isTaught) {
        run = run.with(Map.of("steps", 6, "draft.steps", 4));
        bright.lesion = Double.NaN;
        dark.hasDenoiser = isTaught;
        start(bright, dark);

        runTo(6);

        assertThat(loop.publishSamples()).isTrue();
        assertThat(log.samples().all().get(0).origin().styleWarnings(run))
                .filteredOn(warning -> warning.contains("taught class " + run.className(1)))
                .hasSize(isTaught ? 0 : 1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void namesTheWayOutBeforeTheMasksArriveIfNoSiteHasADenoiser(boolean declines) {
        for (Site site : List.of(bright, dark)) {
            site.hasDenoiser = false;
            sites.add(site);
        }
        bright.present(Participation.JOINED);
        restart();
        loop.pollOnce();

        dark.present(declines ? new Participation(ParticipationState.DECLINED, "no") : Participation.JOINED);

        assertThatThrownBy(loop::pollOnce).hasMessageContainingAll("--preset paper", "ADG-313");
        assertThat(log.journal().all()).isEmpty();
    }

    @Test
    void trainsTheDirectGeneratorOnPatchesWithoutADenoiser() {
        run = run.with(
                Map.of("steps", 4, "draft.steps", 0, "generator.kind", "DIRECT", "image.size", 32, "image.patch", 16));
        bright.hasDenoiser = false;
        bright.mask = LabelMap.generate(32, 32, 2, p -> p % 3 / 2);
        start(bright);
        runTo(2);
        loop.snapshot();
        restart();

        runTo(4);

        assertThat(log.of(bright.id).batches.all())
                .allSatisfy(batch -> assertThat(batch.images().shape())
                        .isEqualTo(run.geometry().batchShape()));
        assertThat(loop.publishSamples()).isTrue();
        assertThat(loop.generatorFile().run().generator().kind()).isEqualTo(GeneratorKind.DIRECT);
    }

    @Test
    void continuesAfterARestartIfTheSiteWithADenoiserApprovesAfterAll() {
        dark.hasDenoiser = false;
        sites.add(bright);
        bright.end.present(SiteManifest.stateOnly(bright.id, "s", new Participation(ParticipationState.DECLINED, "")));
        start(dark);

        assertThatThrownBy(loop::pollOnce).hasMessageContainingAll("restart the generator", "ADG-313");

        sites.remove(bright);
        start(bright);
        runTo(2);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aQuorumWithoutADenoiserWaitsForASiteThatMayBringOne(boolean isTraining) {
        run = run.with("quorum", 1);
        dark.hasDenoiser = false;
        dark.join();
        sites.add(bright);
        if (isTraining) {
            bright.end.present(
                    SiteManifest.stateOnly(bright.id, "s", new Participation(ParticipationState.TRAINING, "")));
        }
        restart();
        IntStream.range(0, 5).forEach(turn -> loop.pollOnce());
        assertThat(generator.version().step()).isZero();
        assertThat(loop.awaited()).containsExactly(bright.id);
        assertThat(loop.lacksSites()).isFalse();

        sites.remove(bright);
        bright.join();
        runTo(1);

        assertThat(generator.state().stage()).isEqualTo(RunStage.DRAFTING);
    }

    @Test
    void continuesWithoutASilentSiteAndFoldsItsLateAnswer() {
        run = run.with(Map.of("steps", 41, "draft.steps", 40, "maxStaleness", 6));
        start(bright, dark);
        runTo(3);
        dark.isSilent = true;
        runTo(12);
        assertThat(generator.members().get(dark.id).status()).isEqualTo(FoldRecord.Status.ABSENT);

        dark.isSilent = false;
        runTo(16);

        assertThat(log.journal().all().stream().flatMap(record -> record.folds().stream()))
                .anyMatch(fold -> fold.batch().site().equals(dark.id) && fold.staleness() > 6);
    }

    @Test
    void beginsWithAQuorumThatIncludesASiteWithoutADenoiser() {
        run = run.with(Map.of("steps", 8, "draft.steps", 2));
        run = run.with("quorum", 2);
        dark.hasDenoiser = false;
        Site silent = new Site("silent", 0);
        silent.isSilent = true;
        sites.add(silent);
        start(bright, dark);

        runTo(8);

        assertThat(generator.members()).containsOnlyKeys(bright.id, dark.id);
    }

    @Test
    void stopsWaitingForTheDeadlineOfADeadSiteInSyncMode() {
        run = run.with(Map.of("mode", FoldMode.SYNC, "deadline", 5, "maxStaleness", 2));
        start(bright, dark);
        runTo(2);
        dark.isSilent = true;

        runTo(8);

        assertThat(generator.members().get(dark.id).status()).isEqualTo(FoldRecord.Status.ABSENT);
    }

    @ParameterizedTest
    @CsvSource({"5, ASYNC", "5, SYNC", "12, SYNC", "14, ASYNC", "18, ASYNC"})
    @Tag("long")
    @Tag("workers")
    void waitsWhileTheOnlySiteWithADenoiserHasWithdrawn(int step, FoldMode mode) {
        run = run.with("mode", mode);
        dark.hasDenoiser = false;
        start(bright, dark);
        runTo(step);

        bright.present(new Participation(ParticipationState.DECLINED, ""));
        assertWaitsForADenoiser();
        bright.present(Participation.JOINED);
        runTo(18);
        long checksum = generator.checksum();
        snapshots = new MemorySnapshots();
        restart();

        assertThat(generator.checksum()).isEqualTo(checksum);
        assertThat(loop.publishSamples()).isTrue();
        assertThat(loop.generatorFile().run().generator().kind()).isEqualTo(GeneratorKind.REFINER);
    }

    @ParameterizedTest
    @ValueSource(ints = {5, 12, 14})
    @Tag("long")
    @Tag("workers")
    void waitsAfterTheOnlySiteWithADenoiserIsErased(int step) {
        dark.hasDenoiser = false;
        start(bright, dark);
        runTo(step);
        loop.replaceSnapshot();

        log.erase(bright.id);
        restart();

        assertWaitsForADenoiser();
    }

    @Test
    void reportsTheLossOfTheOnlyDenoiserAlthoughAnInvitedSiteHasNotJoined() {
        run = run.with("quorum", 1);
        dark.isSilent = true;
        sites.add(dark);
        start(bright);
        runTo(5);

        bright.hasDenoiser = false;
        bright.present(Participation.JOINED);

        assertWaitsForADenoiser();
    }

    private void assertWaitsForADenoiser() {
        GeneratorVersion version = generator.version();
        long batches = log.of(dark.id).batches.end();
        for (int turn = 0; turn < 10; turn++) {
            loop.pollOnce();
            dark.answer();
        }

        assertThat(loop.lacksDenoisers()).isTrue();
        assertThat(loop.canPublish()).isFalse();
        assertThat(generator.version()).isEqualTo(version);
        assertThat(log.of(dark.id).batches.end()).isEqualTo(batches);
    }

    /** The steps are before the first one, in the draft, at its end, in the refiner's stage, and the last. */
    @ParameterizedTest
    @ValueSource(ints = {0, 5, 12, 14, 18})
    @Tag("long")
    @Tag("workers")
    void continuesWithoutAnErasedSiteThatKeepsSendingAndRecoversTheSameWeights(int step) {
        dark.mask = LabelMap.generate(SIDE, SIDE, 2, p -> p % 2);
        start(bright, dark);
        runTo(step);
        loop.replaceSnapshot();

        log.erase(dark.id);
        restart();
        new Site("dark", 0).join();
        runTo(18);
        long checksum = generator.checksum();
        restart();

        assertThat(generator.checksum()).isEqualTo(checksum);
        assertThat(generator.version().epoch()).isOne();
        assertThat(generator.masks().received(dark.id)).isZero();
        assertThat(log.of(dark.id).batches.all()).isEmpty();
        assertThat(generator.snapshot(0).tensors().keySet()).noneMatch(name -> name.contains("dark"));
        assertThat(loop.publishSamples()).isTrue();
        assertThat(log.samples().all())
                .hasSize(4)
                .allMatch(sample -> sample.labels().equals(MASK));
        assertThat(loop.generatorFile().styles()).containsExactly(generator.style(bright.id));
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 7})
    void repeatsTheStepsSinceItsSnapshotIfASiteIsErasedAfterAKill(int step) {
        run = run.with(Map.of("steps", 12, "draft.steps", 6));
        start(bright, dark);
        runTo(step);
        loop.replaceSnapshot();
        runTo(step + 3);

        log.erase(dark.id);
        restart();

        assertThat(generator.version()).isEqualTo(new GeneratorVersion(2, step));
        runTo(12);
        assertThat(loop.publishSamples()).isTrue();
    }

    @Test
    void anErasureRemovesTheMeansThatAnotherSiteHasBorrowed(@TempDir Path folder) {
        dark.hasDenoiser = false;
        start(bright, dark);
        runTo(4);
        Style borrowed = generator.style(dark.id);
        // (25 · 0.6 + 64 · 0.3 − 167 · 0.7) / 256
        assertThat((double) borrowed.draft().means().get(1)).isCloseTo(-0.323, within(0.05));
        assertThat(savedWithout(Set.of(), folder).style(dark.id)).contains(borrowed);

        GeneratorSnapshot erased = savedWithout(Set.of(bright.id), folder);

        assertThat(erased.sites()).containsExactly(dark.id);
        assertThat(erased.style(bright.id)).isEmpty();
        assertThat(erased.style(dark.id).orElseThrow().draft().means().get(1)).isZero();
    }

    private GeneratorSnapshot savedWithout(Set<SiteId> erased, Path folder) {
        new SnapshotFolder(folder, TrainingIdentity.of(run, "generator"), warning -> {})
                .save(0, CentralGenerator.without(erased, generator.snapshot(0)));
        return new GeneratorSnapshot(
                SnapshotFolder.latestIn(folder, warning -> {}).orElseThrow());
    }

    @Test
    void doesNotSuspendASiteThatGivesUpItsDenoiser() {
        run = run.with(Map.of("maxStaleness", 60, "steps", 42, "draft.steps", 40));
        start(bright, dark);
        runTo(3);
        assertThat(generator.openOf(dark.id)).hasSizeGreaterThan(5);
        dark.hasDenoiser = false;
        dark.present(Participation.JOINED);

        runTo(8);

        assertThat(generator.members().get(dark.id).status()).isEqualTo(FoldRecord.Status.JOINED);
    }

    /** The copy check would take more for converging queries. */
    @Test
    void sendsNoMaskToADiscriminatorMoreThanTwelveTimes() {
        run = run.with(Map.of("steps", 200, "draft.steps", 1));
        bright.masks = 200;
        start(bright);

        runTo(200);

        assertThat(log.of(bright.id).batches.all().stream()
                        .filter(batch -> !batch.isDraft())
                        .collect(Collectors.groupingBy(
                                batch -> batch.masks().get(0).mask(), Collectors.counting()))
                        .values())
                .hasSizeGreaterThan(30)
                .allMatch(uses -> uses <= 12);
    }

    @ParameterizedTest
    @CsvSource({"0, 0", "16, 1"})
    void sitesShareTheDraftsEmbeddingOnlyWithoutASiteCode(int siteCode, int secondRow) {
        run = run.with("generator.siteCode", siteCode);
        start(bright, dark);
        runTo(2);

        assertThat(sites).map(site -> generator.style(site.id).draft().index()).containsExactly(0, secondRow);
    }

    @Test
    @Tag("long")
    @Tag("workers")
    void aRefinerThatLeavesItsDraftsStopsAtTheSameStepAfterARestartAndIsNotExported(@TempDir Path folder) {
        run = run.with(Map.of("steps", 400, "learningRate", 0.01, "mode", FoldMode.SYNC));
        bright.wantsGrain = true;
        start(bright);
        runTo(25);
        loop.snapshot();

        Throwable stop = catchThrowable(() -> runTo(400));
        restart();

        assertThat(stop).hasMessageContainingAll("generator has diverged", "learningRate", "ADG-303");
        assertThat(catchThrowable(() -> savedWithout(Set.of(), folder).open())).hasMessageContaining("ADG-303");
        assertThat(catchThrowable(() -> runTo(400))).hasMessage(stop.getMessage());
        assertThat(loop.canPublish()).isFalse();
    }

    @Test
    @Tag("long")
    @Tag("workers")
    void tenSitesWithManyOpenBatchesTakeTurnsAtALowerLearningRate() {
        run = run.with(Map.of("steps", 200, "draft.steps", 20, "maxStaleness", 90));
        start(IntStream.range(0, 10).mapToObj(i -> new Site("site-" + i, 0.5)).toArray(Site[]::new));

        runTo(100);

        int open = sites.stream()
                .mapToInt(site -> generator.openOf(site.id).size())
                .sum();
        assertThat(open).isGreaterThan(20);
        assertThat(generator.state().learningRate(run)).isCloseTo(run.learningRate() * 6 / 30, within(1e-12));
        assertThat(generator.members().values())
                .allSatisfy(
                        member -> assertThat(member.contribution().gradients()).isBetween(6L, 10L));
    }

    @Test
    void dropsAnAnswerThatIsNoImage() {
        run = run.with(Map.of("steps", 8, "draft.steps", 6));
        dark.error = batch -> batch.id().sequence() == 1 ? 5 : 0;
        start(bright, dark);

        runTo(8);

        assertThat(log.journal().all().stream().flatMap(record -> record.drops().stream()))
                .singleElement()
                .satisfies(drop -> assertThat(drop.why().kind()).isEqualTo(Rejection.Kind.FAULTY));
    }

    @ParameterizedTest
    @EnumSource(FoldMode.class)
    void anAnswerThatIsAllNaNDoesNotCountAndIsNoFault(FoldMode mode) {
        run = run.with("mode", mode);
        bright.error = batch -> Double.NaN;
        start(bright, dark);
        runTo(4);
        restart();

        assertThat(generator.state().denoisers(run.weighting())).isOne();
        assertThat(generator.style(bright.id).draft())
                .isEqualTo(generator.style(dark.id).draft());
        assertThat(generator.snapshot(0).tensor("draft.denoised.bright"))
                .as("the buffer")
                .doesNotContain(Float.NaN);
        assertThat(generator.members().get(bright.id).status()).isEqualTo(FoldRecord.Status.JOINED);
    }

    @Test
    void waitsIfEveryAnswerOfTheDraftWasAllNaN() {
        dark.error = batch -> Double.NaN;
        start(dark);
        runTo(12);

        assertWaitsForADenoiser();
    }

    @Test
    void takesWhatASiteDoesNotKnowFromTheOthers() {
        run = run.with(Map.of("steps", 81, "draft.steps", 80, "generator.siteCode", 0));
        dark.lesion = Double.NaN;
        start(bright, dark);
        runTo(81);

        assertThat((double) render(dark, 1).get(0).image().at(LESION)).isCloseTo(bright.lesion, within(0.2));
        assertThat(log.of(dark.id).batches.all())
                .allMatch(batch -> batch.images().isFinite());
    }

    @Test
    void waitsLongerForADiscriminatorsFirstAnswer() {
        run = run.with(Map.of("steps", 200, "draft.steps", 2));
        start(bright, dark);
        runTo(2);

        while (!generator.state().has(dark.id, FoldRecord.Status.ABSENT)) {
            bright.answer();
            nanos += loop.pollOnce() == 0 ? 10_000_000_000L : 0;
        }

        assertThat(Duration.ofNanos(nanos).toMinutes()).isEqualTo(10);
    }

    @Test
    void aGeneratorFileIsSampledWithItsOwnNoiseSchedule(@TempDir Path folder) {
        run = run.with(Map.of("steps", 2, "draft.steps", 1));
        start(bright);
        runTo(2);
        FloatTensor expected = render(bright, 1).get(0).image();

        RunSettings own = loop.generatorFile().run();
        NoiseSchedule schedule = loop.generatorFile().schedule();
        assertThat(renderFromFile(own, schedule, folder)).isEqualTo(expected);
        assertThat(renderFromFile(own, NoiseSchedule.karras(3), folder)).isNotEqualTo(expected);
        assertThatThrownBy(() -> renderFromFile(own.with("draft.pretrained", "0".repeat(64)), schedule, folder))
                .hasMessageContainingAll("other pre-trained weights", "ADG-715");
    }

    private FloatTensor renderFromFile(RunSettings settings, NoiseSchedule schedule, Path folder) {
        Path path = folder.resolve(GeneratorFile.NAME);
        GeneratorFile own = loop.generatorFile();
        new GeneratorFile(
                        settings,
                        own.weights(),
                        schedule,
                        own.version(),
                        own.origin(),
                        own.styles(),
                        own.examples(),
                        own.organs(),
                        own.limits())
                .writeTo(path);
        GeneratorFile file = GeneratorFile.read(path);
        try (CaseRenderer renderer = CaseRenderer.open(file.run(), file.schedule(), file.weights())) {
            return renderer.render(CaseMask.of(MASK), file.style("bright"), new Seed(1))
                    .get(0)
                    .image();
        }
    }

    private void start(Site... joining) {
        List.of(joining).forEach(Site::join);
        restart();
    }

    private void restart() {
        Network network = CentralGenerator.network(run);
        generator = CentralGenerator.of(run, network);
        closers.addAll(List.of(generator::close, network::close));
        loop = new GeneratorLoop(
                generator,
                sites.stream().map(site -> site.id).toList(),
                List.of(),
                log.generatorEnd(() -> Integer.MAX_VALUE),
                new SnapshotSchedule(snapshots, () -> 0, GeneratorObserver.NONE),
                () -> nanos,
                GeneratorObserver.NONE);
        loop.recover();
    }

    private void runTo(long step) {
        for (int turn = 0; generator.version().step() < step; turn++) {
            assertThat(turn).as("turns at %s", generator.version()).isLessThan(2000);
            sites.forEach(Site::answer);
            nanos += loop.pollOnce() == 0 ? 10_000_000_000L : 0;
        }
    }

    private List<TrainingSample> render(Site site, int depth) {
        CaseMask volume = CaseMask.generate(depth, Collections.nCopies(depth, MASK)::get);
        return generator.renderer().render(volume, generator.style(site.id), new Seed(1));
    }

    private final class Site {

        final SiteId id;
        final MemoryLog.SiteEnd end;
        LabelMap mask = MASK;
        int masks = 1;
        double lesion;
        double red;
        boolean wantsGrain;
        boolean hasDenoiser = true;
        int keptSteps;
        boolean isSilent;
        ToDoubleFunction<SyntheticBatch> error = batch -> 0;

        Site(String name, double lesion) {
            this.id = new SiteId(name);
            this.end = log.siteEnd(id, () -> Integer.MAX_VALUE);
            this.lesion = lesion;
        }

        void join() {
            sites.add(this);
            end.share(
                    IntStream.range(0, masks)
                            .mapToObj(i -> UnpaddedMasks.of(id, "m" + i, mask))
                            .map(shared -> UnpaddedMasks.withGreySite(shared, red == 0))
                            .toList(),
                    () -> {});
            present(Participation.JOINED);
            end.startAt(0);
        }

        void present(Participation state) {
            end.present(new SiteManifest(id, "s", state, masks, masks, CopyCheckStatus.OFF, hasDenoiser, keptSteps));
        }

        void answer() {
            for (SiteInbox.Delivery delivery : isSilent ? List.<SiteInbox.Delivery>of() : end.poll()) {
                SyntheticBatch batch = ((SiteInbox.Received) delivery).batch();
                if (batch.isDraft() && !hasDenoiser) {
                    end.answer(new SiteRefusal(batch.id(), "is a draft batch"), delivery.offset() + 1);
                    continue;
                }
                FloatTensor values = FloatTensor.generate(
                        i -> batch.isDraft()
                                ? truth(i % MASK.size()) + tint(i) + error.applyAsDouble(batch)
                                : gradient(batch.images(), i),
                        batch.images().shape());
                var report = new SiteReport(0, 0);
                end.answer(new SiteCorrection(batch.id(), batch.generatedBy(), values, report), delivery.offset() + 1);
            }
        }

        /** Pulls an element slightly towards grey, or else pushes it away from its neighbour. */
        private double gradient(FloatTensor images, int element) {
            return wantsGrain ? images.at(element ^ 1) - images.at(element) : 1e-3 * images.at(element) - tint(element);
        }

        private double tint(int element) {
            return element / MASK.size() % run.channels() == 0 ? red : 0;
        }

        private double truth(int pixel) {
            return MASK.at(pixel) == 1 ? lesion : pixel < 4 * SIDE ? 0.3 : -0.7;
        }
    }
}
