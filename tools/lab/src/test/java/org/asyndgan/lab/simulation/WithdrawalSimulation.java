package org.asyndgan.lab.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.asyndgan.lab.simulation.TimedFederation.ASYNC;

import java.nio.file.Path;
import java.util.List;
import org.asyndgan.fixture.LinearNetwork;
import org.asyndgan.fixture.MemorySnapshots;
import org.asyndgan.generator.algorithm.folding.GeneratorObserver;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.lab.simulation.TimedFederation.Site;
import org.asyndgan.nn.network.Network;
import org.asyndgan.protocol.CopyCheckStatus;
import org.asyndgan.protocol.Participation;
import org.asyndgan.protocol.ParticipationState;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SampleOrigin;
import org.asyndgan.protocol.SiteManifest;
import org.asyndgan.protocol.SyntheticSample;
import org.asyndgan.protocol.Withdrawal;
import org.asyndgan.runtime.checkpoint.SnapshotFolder;
import org.asyndgan.runtime.checkpoint.TrainingIdentity;
import org.asyndgan.segmentation.algorithm.SampleFile;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A site withdraws at different moments. Only its masks have class 1, so every use of them is visible. */
class WithdrawalSimulation {

    private static final long STEPS = 200;
    private static final Site MERCY = Site.of("mercy", 20, 0.1);
    private static final List<Site> SITES = List.of(MERCY, Site.of("st-mary", 10, 0.1), Site.of("trinity", 10, 0.1));
    /** A new mask of one pixel could not differ from the real ones, and would be left empty. */
    private static final RunSettings RUN = ASYNC.with("steps", STEPS).with("generator.realMasks", true);

    private static final Participation DECLINED = new Participation(ParticipationState.DECLINED, "");
    private static final Participation PAUSED = new Participation(ParticipationState.PAUSED, "");

    private final TimedFederation federation = new TimedFederation(RUN, SITES, 1);
    private Runnable afterSamples = () -> {};
    private Network network;

    @TempDir
    Path folder;

    @BeforeEach
    void runTo80() {
        federation.snapshots = new SnapshotFolder(folder, TrainingIdentity.of(RUN, "generator"), warning -> {});
        federation.masks = site -> LabelMap.of(1, 1, 2, new byte[] {(byte) (site.equals(MERCY) ? 1 : 0)});
        federation.network = () -> network = new LinearNetwork(2, 1, 0.3f, -0.2f);
        federation.observer = new GeneratorObserver() {

            @Override
            public void samplesPublished(SyntheticSample latest) {
                afterSamples.run();
            }
        };
        federation.startAll().runTo(80);
    }

    @ParameterizedTest
    @CsvSource({"DECLINED, NO_ALARM, false", "DECLINED, ALARM, false", "PAUSED, ALARM, true", "LEFT, ALARM, true"})
    void leavesOutASiteThatDeclinesOrStopsWithAnAlarm(
            ParticipationState state, CopyCheckStatus check, boolean isAlarm) {
        var stateOnly = new SiteManifest(
                MERCY.id(), "s", new Participation(state, ""), 0, 0, check, /* hasDenoiser= */ false, 0);
        federation.log.of(MERCY.id()).manifests.add(stateOnly);

        assertUnusedUntilTheEnd();
        assertLeftOut(new Withdrawal(80, isAlarm));
    }

    @Test
    void recognisesAnAlarmInAManifestWithOnlyAState() {
        federation.log.of(MERCY.id()).manifests.add(SiteManifest.stateOnly(MERCY.id(), "s", Participation.COPY_ALARM));

        assertUnusedUntilTheEnd();
        assertLeftOut(new Withdrawal(80, true));
        assertThat(federation.log.samples().all().get(0).origin().sitesWithAlarm())
                .isOne();
    }

    @ParameterizedTest
    @ValueSource(strings = {"paused", "absent", "excluded"})
    void leavesOutASiteThatDeclinesWhileItIsAway(String how) {
        switch (how) {
            case "paused" -> federation.present(MERCY, PAUSED);
            case "absent" -> federation.freeze(MERCY, 100_000);
            default -> federation.restart(MERCY.id());
        }
        federation.runTo(120);
        assertThat(federation.loop.siteShares().get(MERCY.id()).dataset()).isEqualTo(0.5);

        federation.now += 1; // so that the record of the withdrawal also takes a step
        federation.present(MERCY, DECLINED);

        assertUnusedUntilTheEnd();
        assertLeftOut(new Withdrawal(120, false));
    }

    @Test
    void remembersAWithdrawalWhoseManifestIsNoLongerRead() {
        federation.present(MERCY, DECLINED);
        federation.runTo(100).present(MERCY, PAUSED);
        federation.runTo(120).log.of(MERCY.id()).revocations.add(true);

        federation.restart(MERCY.id());

        assertUnusedUntilTheEnd();
        assertLeftOut(new Withdrawal(80, false));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void keepsAJoinedSiteWhoseAlarmWasOnlyReportedOrIsResolved(boolean hasPaused) {
        if (hasPaused) {
            federation.present(MERCY, Participation.COPY_ALARM, CopyCheckStatus.ALARM);
        }
        federation.runTo(100).present(MERCY, Participation.JOINED, CopyCheckStatus.ALARM);

        federation.runTo(STEPS).loop.publishSamples();

        SampleOrigin origin = federation.log.samples().all().get(0).origin();
        assertThat(origin.withdrawals()).isEmpty();
        assertThat(origin.sitesWithAlarm()).isOne();
        assertThat(federation.log.samples().all()).hasSize(40).anyMatch(sample -> hasItsClass(sample.labels()));
    }

    @Test
    void leavesOutASiteThatDeclinesAfterTheLastStepEvenIfNoSnapshotHasIt() {
        MemorySnapshots snapshots = new MemorySnapshots();
        federation.snapshots = snapshots;
        federation.restart();
        federation.runTo(STEPS).present(MERCY, DECLINED);
        snapshots.fill(true);
        federation.loop.pollOnce();
        long records = federation.log.journal().end();

        federation.restart();

        assertLeftOut(new Withdrawal(STEPS, false));
        assertThat(federation.log.journal().end()).isEqualTo(records);
    }

    @Test
    void replacesTheSamplesIfASiteDeclinesWhileTheyArePublished() {
        federation.runTo(STEPS);
        afterSamples = () -> federation.present(MERCY, DECLINED);

        assertLeftOut(new Withdrawal(STEPS, false));
        assertThat(federation.log.samples().all())
                .filteredOn(sample -> sample.origin().revision() == 0)
                .as("the first revision is never completed")
                .hasSizeBetween(1, 39);
    }

    @ParameterizedTest
    @ValueSource(longs = {100, STEPS})
    void publishesNothingWhileAllSitesHaveWithdrawn(long step) {
        federation.runTo(step);
        SITES.forEach(site -> federation.present(site, DECLINED));

        assertThat(federation.runFor(100).loop.lacksSites()).isTrue();
        assertThat(federation.loop.publishSamples()).isFalse();
        assertThat(federation.log.samples().all()).isEmpty();

        SITES.stream().skip(1).forEach(site -> federation.present(site, Participation.JOINED));
        federation.runTo(STEPS);
        assertLeftOut(new Withdrawal(step, false));
    }

    @ParameterizedTest
    @EnumSource(names = {"PAUSED", "LEFT"})
    void keepsASiteThatStopsAfterAnAlarmThatWasOnlyReported(ParticipationState state) {
        federation.present(MERCY, Participation.JOINED, CopyCheckStatus.ALARM);
        federation.runTo(100).present(MERCY, new Participation(state, ""), CopyCheckStatus.ALARM);

        federation.runTo(STEPS).loop.publishSamples();

        assertThat(federation.log.samples().all()).hasSize(40);
        assertThat(federation.log.samples().all().get(0).origin().sitesWithAlarm())
                .isOne();
    }

    @Test
    void restartsPublishingOnlyOnceForASiteThatKeepsDecliningAndJoining() {
        federation.runTo(STEPS);
        afterSamples = () -> {
            assertThat(federation.log.samples().all())
                    .allMatch(sample -> sample.origin().revision() <= 1);
            boolean isInUse =
                    federation.generator.members().get(MERCY.id()).status().allowsUse();
            federation.present(MERCY, isInUse ? DECLINED : Participation.JOINED);
        };

        assertLeftOut(new Withdrawal(STEPS, false));
    }

    private void assertUnusedUntilTheEnd() {
        while (!federation.loop.isFinished()) {
            federation.runTo(federation.generator.version().step() + 1);
            assertThat(gradientOnItsMasks()).isZero();
        }
    }

    private float gradientOnItsMasks() {
        return network.parameters().gradients()[1];
    }

    private void assertLeftOut(Withdrawal expected) {
        assertThat(federation.loop.publishSamples()).isTrue();
        try (SampleFile file = new SampleFile(folder, RUN)) {
            federation.log.samples().all().forEach(file::add);
            assertThat(file.samples()).hasSize(20).noneMatch(sample -> hasItsClass(sample.labels()));
            assertThat(file.first().origin().withdrawals()).containsExactly(expected);
        }
        assertThat(federation.loop.siteShares().get(MERCY.id()).dataset()).isZero();
    }

    private static boolean hasItsClass(LabelMap mask) {
        return mask.histogram()[1] > 0;
    }
}
