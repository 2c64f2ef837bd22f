package org.asyndgan.lab.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;
import static org.asyndgan.lab.simulation.TimedFederation.ASYNC;
import static org.asyndgan.lab.simulation.TimedFederation.share;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.asyndgan.fixture.MemorySnapshots;
import org.asyndgan.lab.simulation.TimedFederation.Site;
import org.asyndgan.protocol.FoldRecord.Fold;
import org.asyndgan.protocol.FoldRecord.Status;
import org.asyndgan.protocol.Participation;
import org.asyndgan.protocol.ParticipationState;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteShare;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A site's influence is its share of the data, whatever its speed. */
class FairnessSimulation {

    private static final Site FAST = Site.of("fast", 10, 0.1);
    private static final Site OTHER = Site.of("other", 10, 0.1);

    private static TimedFederation assertFair(RunSettings run, long steps, List<Site> sites) {
        TimedFederation federation = new TimedFederation(run.with("steps", steps), sites, 1)
                .startAll()
                .runTo(steps);
        List<Fold> folds = federation.folds();
        double images = sites.stream().mapToInt(Site::images).sum();
        for (Site site : sites) {
            assertThat(share(site, folds))
                    .as("share of %s", site.id())
                    .isCloseTo(site.images() / images, withinPercentage(10));
        }
        assertThat(federation.drops()).isZero();
        return federation;
    }

    @Test
    void aSiteThatIsTenTimesSlowerHasItsHalfAndIsNeverIdle() {
        TimedFederation federation = assertFair(ASYNC, 1000, List.of(FAST, Site.of("slow", 10, 1)));

        assertThat(federation.now).isCloseTo(500, withinPercentage(3));
    }

    @Test
    void aCpuSiteBesideAGpuSiteHasItsNinetyPercent() {
        assertFair(ASYNC, 1000, List.of(Site.of("gpu", 2, 0.05), Site.of("cpu", 18, 2)));
    }

    /** The large site alone needs 980 × 0.1 s; in sync mode, 1,000 gradients would take 500 × 1 s. */
    @Test
    void aSlowSiteWithASmallShareDoesNotSetThePace() {
        TimedFederation federation =
                assertFair(ASYNC, 1000, List.of(Site.of("large", 49, 0.1), Site.of("small", 1, 1)));

        assertThat(federation.now).isLessThan(110);
    }

    @Test
    void aSiteThatTakesTenMinutesPerAnswerIsSlowAndNotAbsent() {
        assertFair(ASYNC, 200, List.of(FAST, Site.of("slow", 10, 600)));
    }

    @ParameterizedTest
    @ValueSource(doubles = {0.12, 0.16, 1})
    void aLateSiteInAQuorumRunHasItsThirdAndDelaysNobody(double seconds) {
        RunSettings run = ASYNC.with(Map.of("mode", "SYNC", "quorum", 2));

        TimedFederation federation = assertFair(run, 500, List.of(FAST, OTHER, Site.of("slow", 10, seconds)));

        assertThat(federation.now).isLessThan(500 * 0.11);
    }

    @Test
    @Tag("long")
    void aHundredSitesWhoseSpeedsAndSizesDifferAllHaveTheirShare() {
        SplittableRandom random = new SplittableRandom(1);
        List<Site> sites = IntStream.range(0, 100)
                .mapToObj(i -> Site.of("site-" + i, 2 + random.nextInt(4), 0.1 * Math.pow(10, i / 99.0)))
                .toList();

        assertFair(ASYNC, 4000, sites);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 5})
    void aLowStalenessLimitCostsSpeedButNoGradient(int limit) {
        assertFair(ASYNC.with("maxStaleness", limit), 300, List.of(FAST, OTHER, Site.of("slow", 5, 1)));
    }

    /** Its name sorts first, and the generator restarts every 10 steps. */
    @ParameterizedTest
    @ValueSource(doubles = {0.01, 0.02, 99})
    void aHostileSiteThatAnswersAtOnceHasAtMostTwiceItsShare(double norm) {
        Site hostile = Site.of("a-hostile", 10, 0.0001, norm);
        List<Site> sites = new ArrayList<>(List.of(hostile));
        IntStream.range(0, 4).forEach(i -> sites.add(Site.of("honest-" + i, 10, 0.5)));
        TimedFederation federation = new TimedFederation(ASYNC.with("steps", 500), sites, 1).startAll();

        for (int step = 10; step <= 500; step += 10) {
            federation.runTo(step).loop.snapshot();
            federation.restart();
        }

        assertThat(share(hostile, federation.folds())).isBetween(0.18, 0.4);
        assertThat(federation.folds()).allMatch(fold -> fold.weight() * fold.norm() < 0.0201);
        assertThat(federation.drops()).isZero();
    }

    @Test
    void aSilentSiteHoldsTheRunForThirtySecondsAndCatchesUpAfterItsReturn() {
        TimedFederation federation = new TimedFederation(ASYNC.with("steps", 2000), List.of(FAST, OTHER), 1).startAll();
        double before = federation.runTo(100).now;

        federation.freeze(OTHER, before + 60);
        federation.runTo(150);
        assertThat(federation.now - before).isBetween(30.0, 40.0);
        assertThat(federation.generator.members().get(OTHER.id()).status()).isEqualTo(Status.ABSENT);
        federation.restart();
        federation.runTo(200);
        assertThat(federation.now - before).isLessThan(45);

        federation.runTo(2000);
        assertThat(federation.generator.members().get(OTHER.id()).status()).isEqualTo(Status.JOINED);
        assertThat(share(OTHER, federation.folds())).isCloseTo(0.5, within(0.01));
        assertThat(federation.drops()).isLessThanOrEqualTo(3);
    }

    @Test
    void aRestartDoesNotMistakeASlowSiteForAnAbsentOne() {
        Site cpu = Site.of("cpu", 18, 90);
        TimedFederation federation =
                new TimedFederation(ASYNC.with("steps", 200), List.of(Site.of("gpu", 2, 0.05), cpu), 1).startAll();
        federation.runTo(50).now += 1000; // so that several answers are read at once

        federation.restart();

        assertThat(share(cpu, federation.runTo(200).folds())).isCloseTo(0.9, within(0.02));
    }

    @Test
    void anAnswerToNoOpenBatchDoesNotEndAnAbsence() {
        TimedFederation federation = new TimedFederation(ASYNC.with("steps", 300), List.of(FAST, OTHER), 1).startAll();
        federation.runTo(100).freeze(OTHER, 100_000);
        double before = federation.runTo(200).now;

        var answers = federation.log.of(OTHER.id()).answers;
        answers.add(answers.all().get(0));

        assertThat(federation.runTo(300).now - before).isLessThan(15);
    }

    @Test
    void nobodyIsAbsentWhileAllAreSilent() {
        TimedFederation federation = new TimedFederation(ASYNC.with("steps", 200), List.of(FAST, OTHER), 1).startAll();
        federation.runTo(100);

        List.of(FAST, OTHER).forEach(site -> federation.freeze(site, 10_000));
        federation.runTo(200);

        assertThat(federation.log.journal().all().stream().flatMap(record -> record.members().stream()))
                .allMatch(change -> change.status() == Status.JOINED);
    }

    @Test
    void aSiteThatJoinsLateCatchesUpAtTwiceTheRateOfAnEqualSite() {
        Site late = Site.of("late", 10, 0.1);
        RunSettings run = ASYNC.with(Map.of("steps", 1500, "quorum", 2));
        TimedFederation federation = new TimedFederation(run, List.of(FAST, OTHER, late), 1);
        List.of(FAST, OTHER).forEach(federation::join);
        federation.restart();
        federation.runTo(300).join(late);

        List<Fold> folds = federation.runTo(1500).folds();

        assertThat(share(late, folds.subList(350, 750))).isCloseTo(0.5, within(0.02));
        assertThat(share(late, folds)).isCloseTo(1 / 3.0, within(0.01));
    }

    @Test
    void theDataSetHasNothingFromASiteThatLeftBeforeItWasLearnt() {
        TimedFederation federation = new TimedFederation(ASYNC.with("steps", 1000), List.of(FAST, OTHER), 1).startAll();
        federation.runTo(50).present(OTHER, new Participation(ParticipationState.LEFT, ""));

        federation.runTo(1000).loop.publishSamples();

        SiteShare share = federation.generator.siteShares().get(OTHER.id());
        assertThat(share.planned()).isEqualTo(0.5);
        assertThat(share.actual()).isCloseTo(0.025, within(0.003));
        assertThat(share.dataset()).isZero();
        assertThat(federation.log.samples().all()).hasSize(FAST.images());
    }

    @Test
    void gradientsShareATransactionIfCommitsAreSlow() {
        TimedFederation federation = new TimedFederation(
                ASYNC.with(Map.of("steps", 300, "maxStaleness", 24)), List.of(Site.of("only", 1, 0.01)), 1);
        federation.commitSeconds = 0.2;
        long checksum = federation.startAll().runTo(300).generator.checksum();

        assertThat(federation.commits).isLessThan(100);
        federation.snapshots = new MemorySnapshots();
        federation.restart();
        assertThat(federation.generator.checksum()).isEqualTo(checksum);
    }
}
