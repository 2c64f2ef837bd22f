package org.asyndgan.lab.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import org.asyndgan.fixture.TinySites;
import org.asyndgan.protocol.BatchId;
import org.asyndgan.protocol.FoldMode;
import org.asyndgan.protocol.FoldRecord;
import org.asyndgan.protocol.Participation;
import org.asyndgan.protocol.ParticipationState;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.runtime.checkpoint.SnapshotStore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sites that are slow, temporarily absent or permanently gone. */
class AbsenceSimulation {

    private static final long STEPS = 25;
    private static final SiteId MERCY = new SiteId("mercy");
    private static final RunSettings SYNC = SimulatedRun.settings(STEPS, FoldMode.SYNC);
    private static final RunSettings ASYNC = SimulatedRun.settings(STEPS, FoldMode.ASYNC);

    @TempDir
    Path root;

    private SimulatedRun started(RunSettings run) {
        return new SimulatedRun(run, TinySites.in(root, "mercy", "st-mary"), 5).startAll();
    }

    private SimulatedRun withoutMercyFromStep3(RunSettings run) {
        SimulatedRun simulated = started(run);
        simulated.runTo(3);
        simulated.kill(MERCY);
        simulated.pollAWhile(simulated.loop()::pollOnce);
        return simulated;
    }

    @Test
    void syncModeWaitsForEverySiteHoweverLongItTakes() {
        SimulatedRun undisturbed = started(SYNC);
        undisturbed.runTo(STEPS);
        SimulatedRun simulated = withoutMercyFromStep3(SYNC);

        simulated.pass(Duration.ofDays(3));
        simulated.pollAWhile(simulated.loop()::pollOnce);
        assertThat(simulated.loop().awaited()).containsExactly(MERCY);
        simulated.startSite(MERCY);
        simulated.runTo(STEPS);

        assertThat(simulated.generator().checksum())
                .isEqualTo(undisturbed.generator().checksum());
    }

    @Test
    void aDeadlineCountsFromTheLastStepOrTheEndOfRecovery() {
        SimulatedRun simulated = withoutMercyFromStep3(SYNC.with("deadline", 30));
        long step = simulated.generator().version().step();

        simulated.pass(Duration.ofSeconds(20));
        simulated.startGenerator();
        simulated.pass(Duration.ofSeconds(20));
        simulated.pollAWhile(simulated.loop()::pollOnce);
        assertThat(simulated.generator().version().step()).isEqualTo(step);

        simulated.pass(Duration.ofSeconds(11));
        simulated.pollAWhile(simulated.loop()::pollOnce);
        assertThat(simulated.generator().version().step()).isEqualTo(step + 1);
    }

    @Test
    void aRunContinuesWithoutASiteOnRequest() {
        SimulatedRun simulated = withoutMercyFromStep3(SYNC.with("quorum", 2));

        simulated.startGenerator(MERCY);
        simulated.runTo(STEPS);

        assertThat(simulated.generator().members().get(MERCY).status()).isEqualTo(FoldRecord.Status.LEFT);
        assertThat(simulated.replayedChecksum()).isEqualTo(simulated.generator().checksum());
    }

    /** A null record crashes its reader, like a record that decompresses beyond the heap. */
    @Test
    void aRunWithoutARevokedSiteReadsNoNewRecordOfItAndStillCountsIt() {
        SimulatedRun simulated = new SimulatedRun(SYNC, TinySites.in(root, "mercy", "st-mary"), 5);
        simulated.startAll().runTo(3);
        simulated.kill(MERCY);
        simulated.log.of(MERCY).manifests.add(null);
        simulated.log.of(MERCY).masks.add(null);
        simulated.log.of(MERCY).answers.add(null);
        assertThatThrownBy(simulated::startGenerator).isInstanceOf(NullPointerException.class);

        simulated.log.of(MERCY).revocations.add(true);
        simulated.startGenerator(SYNC, SnapshotStore.NONE, MERCY);
        simulated.runTo(10);
        simulated.startGenerator(MERCY);
        simulated.runTo(STEPS);
        simulated.loop().publishSamples();

        assertThat(simulated.log.samples().all().get(0).origin().sites()).isEqualTo(2);
    }

    @Test
    void anAbsentSiteIsNotFloodedAndHoldsNoOldWeights() {
        SimulatedRun simulated =
                withoutMercyFromStep3(ASYNC.with("maxStaleness", 4).with("steps", 200));
        simulated.pass(Duration.ofSeconds(31));
        simulated.runTo(100);
        simulated.loop().snapshot();

        assertThat(simulated.log.of(MERCY).batches.end()
                        - simulated.log.of(MERCY).answers.end())
                .isEqualTo(1);
        assertThat(simulated
                        .generatorSnapshots()
                        .latest(Object.class)
                        .orElseThrow()
                        .tensors()
                        .keySet())
                .filteredOn(name -> name.startsWith("weights."))
                .isSubsetOf("weights.96", "weights.97", "weights.98", "weights.99");

        int before = simulated.folded().size();
        simulated.startAll().runTo(200);
        assertThat(simulated.folded().stream().skip(before).map(BatchId::site)).contains(MERCY);
    }

    @Test
    void aSiteMayPauseAsOftenAsItLikes() {
        SimulatedRun simulated = started(ASYNC);
        simulated.runTo(3);

        for (int pause = 0; pause < 20; pause++) {
            simulated.site(MERCY).leave(new Participation(ParticipationState.PAUSED, ""));
            simulated.loop().pollOnce();
            simulated.startSite(MERCY);
            simulated.loop().pollOnce();
        }
        simulated.runTo(STEPS);

        assertThat(simulated.generator().members().get(MERCY).status()).isEqualTo(FoldRecord.Status.JOINED);
        assertThat(simulated.log.of(MERCY).deadLetters.all()).isEmpty();
    }

    @Test
    void theManifestOfASiteThatIsGoneStartsNoTraining() {
        SimulatedRun simulated = started(ASYNC);
        simulated.kill(MERCY);

        simulated.pollAWhile(simulated.loop()::pollOnce);

        assertThat(simulated.generator().version().step()).isZero();
        assertThat(simulated.loop().awaited()).containsExactly(MERCY);
    }
}
