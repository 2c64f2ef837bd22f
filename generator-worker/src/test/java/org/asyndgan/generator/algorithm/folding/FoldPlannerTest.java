package org.asyndgan.generator.algorithm.folding;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.asyndgan.fixture.LinearNetwork;
import org.asyndgan.fixture.MemoryLog;
import org.asyndgan.fixture.Momentum;
import org.asyndgan.fixture.UnpaddedMasks;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.protocol.BatchId;
import org.asyndgan.protocol.CopyCheckStatus;
import org.asyndgan.protocol.FoldMode;
import org.asyndgan.protocol.FoldRecord;
import org.asyndgan.protocol.FoldRecord.Drop;
import org.asyndgan.protocol.FoldRecord.Fold;
import org.asyndgan.protocol.FoldRecord.MemberChange;
import org.asyndgan.protocol.FoldRecord.Status;
import org.asyndgan.protocol.Participation;
import org.asyndgan.protocol.ParticipationState;
import org.asyndgan.protocol.Rejection;
import org.asyndgan.protocol.Rejection.Kind;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.protocol.SiteManifest;
import org.asyndgan.protocol.SiteRefusal;
import org.asyndgan.protocol.port.Arrival;
import org.asyndgan.protocol.port.Arrival.Source;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FoldPlannerTest {

    // 1, 3 and 4 images: without trinity π = 0.25 and 0.75.
    static final SiteId MERCY = new SiteId("mercy");
    static final SiteId ST_MARY = new SiteId("st-mary");
    static final SiteId TRINITY = new SiteId("trinity");
    static final Map<SiteId, Integer> IMAGES = Map.of(MERCY, 1, ST_MARY, 3, TRINITY, 4);
    static final RunSettings ASYNC =
            LinearNetwork.RUN.with(Map.of("image.size", 1, "generator.siteCode", 0, "quorum", 1));
    static final RunSettings SYNC = ASYNC.with(Map.of("mode", "SYNC", "quorum", 0));

    final MemoryLog log = new MemoryLog(Runnable::run);
    final MemoryLog.GeneratorEnd link = log.generatorEnd(() -> Integer.MAX_VALUE);
    CentralGenerator generator;
    FoldPlanner planner;

    @Test
    void waitsForAllSitesAndTheirMasksBeforeTheFirstRecord() {
        invite(ASYNC.with("quorum", 0), MERCY, ST_MARY);
        join(MERCY);
        present(ST_MARY, ParticipationState.JOINED);
        assertThat(next()).isEmpty();
        assertThat(planner.awaited()).containsExactly(ST_MARY);

        join(ST_MARY);

        FoldRecord record = next().orElseThrow();
        assertThat(record.members())
                .containsExactly(
                        new MemberChange(MERCY, Status.JOINED, 1, CopyCheckStatus.OFF, 1, /* hasDenoiser= */ false, 0),
                        new MemberChange(
                                ST_MARY, Status.JOINED, 3, CopyCheckStatus.OFF, 3, /* hasDenoiser= */ false, 0));
        assertThat(record.batches()).containsExactly(id(MERCY, 0), id(ST_MARY, 0));
    }

    @ParameterizedTest
    @ValueSource(strings = {"DECLINED", "PAUSED", "FAILED", "LEFT"})
    void waitsForASiteThatAwaitsApprovalButInNoOtherState(ParticipationState state) {
        invite(SYNC, MERCY, ST_MARY);
        join(MERCY);
        presentStateOnly(ST_MARY, ParticipationState.AWAITING_APPROVAL);
        assertThat(next()).isEmpty();
        assertThat(planner.awaited()).containsExactly(ST_MARY);
        assertThat(planner.lacksSites()).isFalse();

        presentStateOnly(ST_MARY, state);

        assertThat(next().orElseThrow().batches()).containsExactly(id(MERCY, 0));
        assertThat(planner.participations().get(ST_MARY).state()).isEqualTo(state);
    }

    @ParameterizedTest
    @CsvSource({"DECLINED, false", "FAILED, false", "PAUSED, true", "LEFT, true"})
    void shrinksAQuorumThatWasSetOnlyForASiteThatWillNotCome(ParticipationState state, boolean lacksSites) {
        invite(SYNC.with("quorum", 2), MERCY, ST_MARY);
        join(MERCY);
        presentStateOnly(ST_MARY, state);

        assertThat(next().isEmpty()).isEqualTo(lacksSites);
        assertThat(planner.lacksSites()).isEqualTo(lacksSites);
    }

    @Test
    void lacksSitesWhileAllHaveDeclinedAndBeginsWhenOneJoins() {
        invite(SYNC, MERCY, ST_MARY);
        presentStateOnly(MERCY, ParticipationState.DECLINED);
        presentStateOnly(ST_MARY, ParticipationState.DECLINED);
        assertThat(next()).isEmpty();
        assertThat(planner.lacksSites()).isTrue();

        join(MERCY);

        assertThat(next().orElseThrow().batches()).containsExactly(id(MERCY, 0));
        assertThat(planner.lacksSites()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"NO_ALARM, ALARM, ALARM", "NO_ALARM, OFF, OFF", "OFF, ALARM, ALARM"})
    void remembersAnAlarmOrAGapOfTheCopyCheck(CopyCheckStatus usual, CopyCheckStatus once, CopyCheckStatus expected) {
        invite(SYNC, MERCY);
        log.of(MERCY).masks.add(UnpaddedMasks.of(MERCY, "m", LabelMap.of(1, 1, 2, new byte[] {1})));
        presentCopyCheck(usual);
        next();
        assertThat(generator.members().get(MERCY).copyCheck()).isEqualTo(usual);

        presentCopyCheck(once);
        presentCopyCheck(usual);
        next();

        assertThat(generator.members().get(MERCY).copyCheck()).isEqualTo(expected);
    }

    private void presentCopyCheck(CopyCheckStatus status) {
        log.of(MERCY)
                .manifests
                .add(new SiteManifest(MERCY, "s", Participation.JOINED, 1, 1, status, /* hasDenoiser= */ false, 0));
    }

    @Test
    void keepsAMembersFactsWhenItSendsOnlyItsState() {
        invite(SYNC, MERCY);
        join(MERCY);
        log.of(MERCY)
                .manifests
                .add(new SiteManifest(
                        MERCY, "s", Participation.JOINED, 1, 1, CopyCheckStatus.OFF, /* hasDenoiser= */ false, 0));
        next();

        presentStateOnly(MERCY, ParticipationState.FAILED);

        assertThat(next().orElseThrow().members())
                .containsExactly(
                        new MemberChange(MERCY, Status.LEFT, 1, CopyCheckStatus.OFF, 1, /* hasDenoiser= */ false, 0));
    }

    @Test
    void keepsAWithdrawalAfterARestartIfCompactionHasRemovedItsManifest() {
        start(SYNC);
        presentStateOnly(ST_MARY, ParticipationState.DECLINED);
        next();

        planner = new FoldPlanner(
                generator, List.of(MERCY, ST_MARY), new TopicBudgets(SYNC, link, link, GeneratorObserver.NONE));
        presentStateOnly(ST_MARY, ParticipationState.LEFT);

        assertThat(next()).isEmpty();
        assertThat(generator.members().get(ST_MARY).status()).isEqualTo(Status.WITHDRAWN);
        assertThat(planner.missingSites()).isEmpty();
    }

    @Test
    void spreadsLargeBatchesOverSeveralRecords() {
        // 4096 × 64 × 64 = 2²⁴ elements: one batch per record.
        FoldRecord first = start(ASYNC.with(Map.of("image.size", 64, "batchSize", 4096)));

        assertThat(first.batches()).containsExactly(id(MERCY, 0));
        assertThat(next().orElseThrow().batches()).containsExactly(id(ST_MARY, 0));
        assertThat(next()).isEmpty();
    }

    @Test
    void assignsAsyncBatchesByShareAndWeighsThemEqually() {
        start(ASYNC);
        answer(ST_MARY, 0, 0, 2);
        FoldRecord first = next().orElseThrow();
        answer(MERCY, 0, 0, 2);
        FoldRecord second = next().orElseThrow();

        assertThat(first.folds()).containsExactly(new Fold(id(ST_MARY, 0), 0, 0, 1, 0, 2));
        // The staleness limit of 18 allows 6 open batches: 1.5 and 4.5, rounded up.
        assertThat(first.batches())
                .extracting(BatchId::site)
                .containsExactly(ST_MARY, MERCY, ST_MARY, ST_MARY, ST_MARY);
        assertThat(second.folds()).containsExactly(new Fold(id(MERCY, 0), 0, 1, 1, 0, 2));
        assertThat(second.positions()).isEqualTo(Map.of(MERCY, 1L));
    }

    @Test
    void weighsALateSyncGradientForEveryStepThatItCovers() {
        start(SYNC.with("quorum", 1));
        answer(ST_MARY, 0, 0, 2);
        assertThat(next().orElseThrow().folds()).extracting(Fold::weight).containsExactly(0.75);
        answer(MERCY, 0, 0, 2);

        assertThat(next().orElseThrow().folds()).extracting(Fold::weight).containsExactly(2 * 0.25);
    }

    /** Trinity has half of all images, and a gradient 50 times as long as the others'. */
    @ParameterizedTest
    @CsvSource({"ASYNC, 0.02", "SYNC, 0.5"})
    void clipsALargeGradientOnlyInAsyncMode(FoldMode mode, double weight) {
        invite(ASYNC.with("mode", mode), MERCY, ST_MARY, TRINITY);
        IMAGES.keySet().forEach(this::join);
        next();
        answer(MERCY, 0, 0, 1);
        answer(ST_MARY, 0, 0, 1);
        answer(TRINITY, 0, 0, 50);

        assertThat(next().orElseThrow().folds().get(2).weight()).isEqualTo(weight);
    }

    @Test
    void foldsTheFirstOfTwoAnswersToABatch() {
        start(SYNC);
        answer(MERCY, 0, 0, 1);
        answer(MERCY, 0, 0, 9);
        assertThat(next()).isEmpty();
        answer(ST_MARY, 0, 0, 2);

        assertThat(next().orElseThrow().folds()).extracting(Fold::norm).containsExactly(1.0, 2.0);
        assertThat(log.of(MERCY).deadLetters.all())
                .containsExactly(new Rejection(Kind.NOT_OPEN, "does not answer an open batch"));
    }

    @Test
    void closesEarlierBatchesWithAnAnswer() {
        start(ASYNC);
        answer(ST_MARY, 0, 0, 1);
        next();
        answer(MERCY, 1, 1, 1);
        answer(MERCY, 0, 0, 1);

        FoldRecord record = next().orElseThrow();

        assertThat(record.folds()).extracting(Fold::batch).containsExactly(id(MERCY, 1));
        assertThat(record.drops()).containsExactly(drop(-1, Kind.GIVEN_UP, "never arrived: the site answered mercy/1"));
        assertThat(record.batches()).contains(id(MERCY, 2));
    }

    @Test
    void holdsAQuorumThatWasSetWhileASitePauses() {
        start(SYNC.with("quorum", 2));
        answer(MERCY, 0, 0, 1);
        answer(ST_MARY, 0, 0, 1);
        present(MERCY, ParticipationState.LEFT);

        FoldRecord record = next().orElseThrow();

        assertThat(record.folds()).isEmpty();
        assertThat(record.drops())
                .containsExactly(drop(0, Kind.MEMBERSHIP, "is from a site that has left or is suspended"));
        assertThat(record.positions()).containsEntry(ST_MARY, 0L);
        assertThat(next()).isEmpty();
    }

    @Test
    void keepsARevokedSiteOutUntilItIsAdmittedAgain() {
        start(SYNC);
        answer(ST_MARY, 0, 0, 1);

        planner.take(new Arrival.Revoked(MERCY, true));
        assertThat(next().orElseThrow().folds()).extracting(Fold::weight).containsExactly(1.0);
        assertThat(generator.members().get(MERCY).status()).isEqualTo(Status.REVOKED);
        present(MERCY, ParticipationState.JOINED);
        assertThat(next()).isEmpty();

        planner.take(new Arrival.Revoked(MERCY, false));
        assertThat(next().orElseThrow().members())
                .extracting(MemberChange::status)
                .containsExactly(Status.JOINED);
    }

    @Nested
    class ReplacesABatch {

        @BeforeEach
        void begin() {
            start(SYNC.with(Map.of("quorum", 1, "maxStaleness", 1)));
        }

        @Test
        void thatItsSiteRefuses() {
            log.of(MERCY).answers.add(SiteRefusal.ofAll(MERCY, "was deleted"));
            assertReplaced(Kind.REFUSED, "is a refusal: the batch was deleted");
        }

        @Test
        void whoseAnswerIsUnreadable() {
            planner.take(new Arrival.Unreadable(MERCY, Source.ANSWERS, 0, "is garbage"));
            assertReplaced(Kind.INVALID, "is garbage");
        }

        @Test
        void whoseGradientIsTooOld() {
            answer(ST_MARY, 0, 0, 1);
            next();
            answer(ST_MARY, 1, 1, 1);
            next();
            assertThat(next().orElseThrow().members())
                    .extracting(MemberChange::status)
                    .containsExactly(Status.ABSENT);
            answer(MERCY, 0, 0, 1);
            assertReplaced(Kind.STALE, "is 2 generator steps old");
        }

        @Test
        void whoseGradientHasAnotherShape() {
            answer(MERCY, 0, 0, 1, 1);
            assertReplaced(Kind.FAULTY, "has shape [2, 1, 1, 1], not [1, 1, 1, 1]");
        }

        @ParameterizedTest
        @ValueSource(floats = {101, Float.NaN, Float.POSITIVE_INFINITY})
        void whoseGradientIsTooLong(float value) {
            answer(MERCY, 0, 0, value);
            assertReplaced(Kind.FAULTY, "has norm " + value + "; the limit is 100");
        }

        @Test
        void whoseGradientNamesOtherWeights() {
            answer(MERCY, 0, 3, 1);
            assertReplaced(
                    Kind.FAULTY,
                    "names GeneratorVersion[epoch=1, step=3], but the batch was generated by"
                            + " GeneratorVersion[epoch=1, step=0]");
        }

        private void assertReplaced(Kind kind, String reason) {
            FoldRecord record = next().orElseThrow();
            assertThat(record.drops()).containsExactly(drop(0, kind, reason));
            assertThat(record.batches()).containsExactly(id(MERCY, 1));
            assertThat(record.positions()).containsEntry(MERCY, 1L);
        }
    }

    @Nested
    class SuspendsASite {

        @Test
        void afterFiveFaultsInARow() {
            start(SYNC.with("quorum", 1));
            for (int sequence = 0; sequence < 10; sequence++) {
                assertThat(generator.members().get(MERCY).status()).isEqualTo(Status.JOINED);
                answer(MERCY, sequence, generator.version().step(), sequence == 4 ? 1 : Float.NaN);
                next();
            }

            assertThat(generator.members().get(MERCY).status()).isEqualTo(Status.SUSPENDED);
            assertThat(generator.state().shares(generator.run().weighting())).isEqualTo(Map.of(ST_MARY, 1.0));
        }

        @Test
        void thatFloodsWithoutHavingJoined() {
            invite(SYNC, MERCY, ST_MARY);
            for (int i = 0; i < 80_000; i++) {
                answer(MERCY, i, 0, 1);
            }
            assertThat(link.poll(planner::take)).isEqualTo(10_001);
            join(ST_MARY);

            FoldRecord first = next().orElseThrow();

            assertThat(first.drops()).isEmpty();
            assertThat(first.batches()).containsExactly(id(ST_MARY, 0));
            assertThat(log.of(MERCY).deadLetters.all()).hasSize(101);
        }

        @Test
        void thatSharesMoreThanFourGibibytesOfPackedMasks() {
            invite(SYNC, MERCY);
            var budgets = new TopicBudgets(SYNC, link, link, GeneratorObserver.NONE);
            planner = new FoldPlanner(generator, List.of(MERCY), budgets);
            for (int i = 0; i < 4; i++) {
                budgets.countMask(MERCY, 1 << 30, 0);
            }
            assertThat(budgets.isBarred(MERCY)).isFalse();

            join(MERCY);

            assertThat(next()).isEmpty();
            assertThat(log.of(MERCY).deadLetters.all())
                    .extracting(Rejection::reason)
                    .containsExactly("exceeds the budget of 4294967296 bytes; the site is excluded from this run");
        }

        @Test
        void thatSharesTooManyMasks() {
            // 200,000 masks of 512 x 512 have as many pixels as 12,500 of 2048 x 2048.
            invite(SYNC.with("image.size", 2048), MERCY);
            for (int i = 0; i < 13_000; i++) {
                log.of(MERCY).masks.add(UnpaddedMasks.of(MERCY, "m" + i, LabelMap.of(1, 1, 2, new byte[1])));
            }

            assertThat(next()).isEmpty();
            assertThat(generator.masks().end(MERCY)).isEqualTo(12_501);
            assertThat(log.of(MERCY).deadLetters.all())
                    .extracting(Rejection::reason)
                    .containsExactly("exceeds the budget of 12500 records; the site is excluded from this run");
        }

        @Test
        void thatClaimsMoreImagesThanMasks() {
            assertThatThrownBy(() -> new SiteManifest(
                            MERCY, "s", Participation.JOINED, 9, 8, CopyCheckStatus.OFF, /* hasDenoiser= */ false, 0))
                    .hasMessageContainingAll("mercy", "9 images", "8 masks");
        }
    }

    void invite(RunSettings run, SiteId... sites) {
        LinearNetwork network = new LinearNetwork(2, 1, 3, 4);
        generator = new CentralGenerator(run, network, new Momentum(network.parameters()));
        planner = new FoldPlanner(generator, List.of(sites), new TopicBudgets(run, link, link, GeneratorObserver.NONE));
    }

    FoldRecord start(RunSettings run) {
        invite(run, MERCY, ST_MARY);
        join(MERCY);
        join(ST_MARY);
        return next().orElseThrow();
    }

    void join(SiteId site) {
        for (int i = 0; i < IMAGES.get(site); i++) {
            log.of(site).masks.add(UnpaddedMasks.of(site, "m" + i, LabelMap.of(1, 1, 2, new byte[] {1})));
        }
        present(site, ParticipationState.JOINED);
    }

    void present(SiteId site, ParticipationState presence) {
        int images = IMAGES.get(site);
        log.of(site)
                .manifests
                .add(new SiteManifest(
                        site,
                        "s",
                        new Participation(presence, ""),
                        images,
                        images,
                        CopyCheckStatus.OFF,
                        /* hasDenoiser= */ false,
                        0));
    }

    void presentStateOnly(SiteId site, ParticipationState state) {
        log.of(site).manifests.add(SiteManifest.stateOnly(site, "s", new Participation(state, "")));
    }

    void answer(SiteId site, long sequence, long step, float... values) {
        log.of(site).answers.add(CentralGeneratorTest.gradient(id(site, sequence), step, values));
    }

    Optional<FoldRecord> next() {
        link.poll(planner::take);
        return planner.next(false).map(generator::apply);
    }

    static BatchId id(SiteId site, long sequence) {
        return new BatchId(site, sequence);
    }

    static Drop drop(long offset, Kind kind, String reason) {
        return new Drop(id(MERCY, 0), offset, new Rejection(kind, reason));
    }
}
