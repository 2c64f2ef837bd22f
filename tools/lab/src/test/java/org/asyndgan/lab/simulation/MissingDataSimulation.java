package org.asyndgan.lab.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.asyndgan.lab.simulation.TimedFederation.ASYNC;

import java.util.List;
import org.asyndgan.lab.simulation.TimedFederation.Site;
import org.asyndgan.protocol.CopyCheckStatus;
import org.asyndgan.protocol.FoldMode;
import org.asyndgan.protocol.Participation;
import org.asyndgan.protocol.ParticipationState;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteShare;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The site with 90 % of the images stops answering at step 150. */
class MissingDataSimulation {

    private static final long STEPS = 2000;
    private static final Site LARGE = Site.of("large", 90, 0.1);

    private static TimedFederation atStep150(FoldMode mode) {
        RunSettings run = ASYNC.with("steps", STEPS).with("mode", mode);
        return new TimedFederation(run, List.of(LARGE, Site.of("small", 10, 0.1)), 1)
                .startAll()
                .runTo(150);
    }

    @Test
    void waitsThroughAnOutageAndARestart() {
        TimedFederation federation = atStep150(FoldMode.ASYNC);
        federation.freeze(LARGE, federation.now + 300);

        federation.runFor(100).restart();
        federation.runFor(190);

        assertThat(federation.generator.version().step()).isLessThanOrEqualTo(150L + ASYNC.allowedStaleness(2));
        assertThat(federation.loop.missingSites()).containsExactly(LARGE.id());
        assertFinishesWithItsShare(federation);
        assertThat(federation.drops()).isZero();
    }

    @ParameterizedTest
    @EnumSource(FoldMode.class)
    void waitsForACopyAlarmToBeResolved(FoldMode mode) {
        TimedFederation federation = atStep150(mode);
        federation.present(LARGE, Participation.COPY_ALARM, CopyCheckStatus.ALARM);

        assertThat(federation.runFor(1000).generator.version().step()).isEqualTo(150);
        assertThat(federation.loop.missingSites()).containsExactly(LARGE.id());

        federation.present(LARGE, Participation.JOINED);
        assertFinishesWithItsShare(federation);
    }

    @Test
    void holdsTheDataSetForAnAlarmAfterTheLastStep() {
        TimedFederation federation = atStep150(FoldMode.ASYNC).runTo(STEPS);
        federation.present(LARGE, Participation.COPY_ALARM, CopyCheckStatus.ALARM);

        assertThat(federation.loop.publishSamples()).isFalse();
        assertThat(federation.log.samples().all()).isEmpty();

        federation.present(LARGE, Participation.JOINED);
        assertFinishesWithItsShare(federation);
    }

    @ParameterizedTest
    @ValueSource(strings = {"without", "revoked", "DECLINED", "FAILED"})
    void continuesIfOverruledOrIfTheSiteWillNotReturn(String how) {
        TimedFederation federation = atStep150(FoldMode.ASYNC);
        federation.present(LARGE, Participation.COPY_ALARM, CopyCheckStatus.ALARM);
        assertThat(federation.runFor(10).loop.missingSites()).containsExactly(LARGE.id());

        switch (how) {
            case "without" -> federation.restart(LARGE.id());
            case "revoked" -> federation.log.of(LARGE.id()).revocations.add(true);
            default -> federation.present(LARGE, new Participation(ParticipationState.valueOf(how), ""));
        }

        assertThat(federation.runTo(STEPS).loop.publishSamples()).isTrue();
        assertThat(federation.log.samples().all()).hasSize(10);
    }

    @ParameterizedTest
    @EnumSource(names = {"PAUSED", "JOINED"})
    void ignoresTheImagesThatASiteClaimsWithoutSharingMasks(ParticipationState state) {
        Site small = Site.of("small", 10, 0.1);
        Site hostile = Site.of("hostile", Integer.MAX_VALUE, 0.1);
        var federation = new TimedFederation(ASYNC, List.of(LARGE, small, hostile), 1);
        federation.join(LARGE);
        federation.join(small);
        federation.present(hostile, new Participation(ParticipationState.DECLINED, ""));
        federation.restart();

        federation.runTo(20).present(hostile, new Participation(state, ""));
        assertThat(federation.runFor(1).loop.missingSites()).isEmpty();

        federation.present(LARGE, Participation.COPY_ALARM);
        assertThat(federation.runFor(1).loop.missingSites()).containsExactly(LARGE.id());
    }

    @ParameterizedTest
    @ValueSource(ints = {1995, 2000})
    void publishesNothingIfTheOnlyRemainingSiteHasHardlyContributed(int joinsAfter) {
        Site late = Site.of("late", 90, 0.1);
        var federation = new TimedFederation(ASYNC.with("steps", STEPS + 1), List.of(LARGE, late), 1);
        federation.join(LARGE);
        federation.present(late, new Participation(ParticipationState.DECLINED, ""));
        federation.restart();
        federation.runTo(joinsAfter).join(late);

        federation.runTo(STEPS + 1).present(LARGE, new Participation(ParticipationState.DECLINED, ""));

        assertThat(federation.generator.members()).containsKey(late.id());
        assertThat(federation.loop.publishSamples()).isFalse();
        assertThat(federation.loop.lacksSites()).isTrue();
    }

    private static void assertFinishesWithItsShare(TimedFederation federation) {
        assertThat(federation.runTo(STEPS).loop.publishSamples()).isTrue();
        SiteShare share = federation.loop.siteShares().get(LARGE.id());
        assertThat(share.actual()).isCloseTo(0.9, within(0.01));
        assertThat(share.dataset()).isEqualTo(0.9);
    }
}
