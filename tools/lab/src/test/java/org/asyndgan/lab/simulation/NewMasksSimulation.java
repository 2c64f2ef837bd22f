package org.asyndgan.lab.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.asyndgan.fixture.TinySites;
import org.asyndgan.generator.algorithm.folding.GeneratorObserver;
import org.asyndgan.protocol.FoldMode;
import org.asyndgan.protocol.Participation;
import org.asyndgan.protocol.ParticipationState;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.protocol.SiteManifest;
import org.asyndgan.protocol.SyntheticSample;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** When the masks of the data set are made. Mercy has 4 training patients, which is one too few, and north has 7. */
class NewMasksSimulation {

    private static final int STEPS = 6;
    private static final SiteId MERCY = new SiteId("mercy");
    private static final SiteId NORTH = new SiteId("north");
    private static final RunSettings RUN =
            SimulatedRun.settings(STEPS, FoldMode.SYNC).with(Map.of("generator.realMasks", false, "quorum", 1));

    private final List<String> warnings = new ArrayList<>();
    private SimulatedRun simulated;
    private int reports;

    @BeforeEach
    void makeSites(@TempDir Path root) {
        simulated = new SimulatedRun(RUN, TinySites.in(root, "mercy", "north"), 1);
        simulated.observer = new GeneratorObserver() {
            @Override
            public void buildingMasks(int made, int count) {
                reports++;
            }

            @Override
            public void datasetWarning(String warning) {
                warnings.add(warning);
            }
        };
    }

    @Test
    void makesThemOnceBeforeTheFirstStepAndTheSameOnesAfterARestart() {
        simulated.startAll().loop().pollOnce();
        assertThat(reports).isPositive();
        reports = 0;

        simulated.runTo(STEPS);
        List<SyntheticSample> first = publish();

        assertThat(reports).isZero();
        simulated.startGenerator();
        assertThat(publish()).hasSize(11).isEqualTo(first);
    }

    @Test
    void stopsBeforeItWritesAnythingIfNoOtherSiteCanJoin() {
        simulated.startSite(MERCY);
        simulated.startGenerator(NORTH);

        assertThatThrownBy(() -> simulated.runTo(1)).hasMessageContaining("ADG-310");
        assertThat(simulated.log.journal().all()).isEmpty();
    }

    @Test
    void aQuorumWithTooFewPatientsWaitsForALateSite() {
        waitWithMercy();

        simulated.startSite(NORTH);
        simulated.runTo(STEPS);

        assertThat(simulated.loop().maskRefusal()).isEmpty();
        assertThat(publish()).hasSize(11);
    }

    @Test
    void stopsWaitingIfThatSiteDeclines() {
        waitWithMercy();

        decline(NORTH);

        assertThatThrownBy(() -> simulated.runTo(1)).hasMessageContaining("ADG-310");
    }

    @Test
    void makesThemAgainWithoutASiteThatWithdraws() {
        simulated.startAll().runTo(2);

        decline(MERCY);
        simulated.runTo(STEPS);

        assertThat(publish()).hasSize(7);
        assertThat(warnings).isEmpty();
    }

    @Test
    void warnsAtOnceAndPublishesNothingIfAWithdrawalLeavesTooFewPatients() {
        simulated.startAll().runTo(2);

        decline(NORTH);
        simulated.runTo(STEPS);

        assertThat(warnings).singleElement().asString().contains("ADG-310");
        assertThatThrownBy(this::publish).hasMessageContaining("ADG-310");
        assertThat(simulated.log.samples().all()).isEmpty();
    }

    private void waitWithMercy() {
        simulated.startSite(MERCY);
        simulated.startGenerator();
        simulated.pollAWhile(simulated.loop()::pollOnce);
        assertThat(simulated.loop().maskRefusal()).isPresent();
        assertThat(simulated.log.journal().all()).isEmpty();
    }

    private void decline(SiteId site) {
        simulated.kill(site);
        var declined = new Participation(ParticipationState.DECLINED, "");
        simulated.log.of(site).manifests.add(SiteManifest.stateOnly(site, "session", declined));
    }

    private List<SyntheticSample> publish() {
        simulated.log.samples().deleteBefore(simulated.log.samples().end());
        assertThat(simulated.loop().publishSamples()).isTrue();
        return simulated.log.samples().all();
    }
}
