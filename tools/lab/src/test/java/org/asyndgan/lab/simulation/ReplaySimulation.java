package org.asyndgan.lab.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.asyndgan.fixture.LinearNetwork;
import org.asyndgan.fixture.TinySites;
import org.asyndgan.generator.algorithm.RunAudit;
import org.asyndgan.generator.algorithm.RunReplay;
import org.asyndgan.protocol.FoldMode;
import org.asyndgan.protocol.FoldRecord;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.runtime.checkpoint.SnapshotFolder;
import org.asyndgan.runtime.checkpoint.TrainingIdentity;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A finished run is replayed and audited. */
class ReplaySimulation {

    private static final RunSettings RUN = SimulatedRun.settings(20, FoldMode.SYNC);

    @TempDir
    Path root;

    private SimulatedRun simulated;
    private SnapshotFolder snapshots;

    @BeforeEach
    void run() {
        snapshots = new SnapshotFolder(root.resolve("state"), TrainingIdentity.of(RUN, "generator"), warning -> {});
        simulated = new SimulatedRun(RUN, TinySites.in(root, "mercy", "trinity"), 1);
        simulated.siteIds().forEach(simulated::startSite);
        simulated.startGenerator(RUN, snapshots);
        simulated.runTo(12);
        simulated.loop().snapshot();
        simulated.runTo(20);
    }

    @Test
    void theSameEngineGivesTheSameBits() {
        long weights = simulated.generator().checksum();

        assertThat(replay())
                .isEqualTo(new RunReplay.Result(0, 20, 21, weights, weights, Optional.empty(), Optional.empty()));
        assertThat(simulated.audit()).isEqualTo(new RunAudit(20, 40, 40, 0, 0, 0, 0, weights, true));
    }

    /** Simulates an engine that rounds differently by changing one weight. */
    @Test
    void anotherEngineDoesNot() {
        simulated.generateBy(() -> new LinearNetwork(2, 1, Math.nextUp(0.3f), -0.2f));

        assertThat(replay().parted()).contains(0L);
    }

    @Test
    void replayAndAuditCoverOnlyTheRetainedJournal() {
        long weights = simulated.generator().checksum();
        simulated.log.journal().deleteBefore(6);

        assertThat(replay())
                .isEqualTo(new RunReplay.Result(12, 20, 8, weights, weights, Optional.empty(), Optional.empty()));
        assertThat(simulated.audit()).isEqualTo(new RunAudit(20, 40, 30, 0, 0, 0, 0, weights, true));
    }

    @Test
    void theAuditFindsAJournalThatLosesAStepAndRepeatsAnother() {
        List<FoldRecord> records = new ArrayList<>(simulated.log.journal().all());
        records.set(5, records.get(4));
        simulated.log.journal().deleteBefore(records.size());
        records.forEach(simulated.log.journal()::add);

        assertThat(simulated.audit())
                .extracting(RunAudit::lost, RunAudit::foldedTwice)
                .containsExactly(2L, 2L);
    }

    private RunReplay.Result replay() {
        return new RunReplay(simulated.newGenerator(RUN), simulated.log.generatorEnd(() -> 0)).replay(snapshots, false);
    }
}
