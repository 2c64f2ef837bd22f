package org.asyndgan.lab.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.asyndgan.discriminator.fixture.MemoryAccount;
import org.asyndgan.fixture.TinySites;
import org.asyndgan.protocol.FoldMode;
import org.asyndgan.protocol.FoldRecord;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteId;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whole runs whose sites train under differential privacy, die in the middle of writes and start again. */
class PrivacySimulation {

    private static final int SCHEDULES = CrashSimulation.SCHEDULES / 3;
    private static final long STEPS = 25;
    private static final long PLENTY = 10_000;

    @TempDir
    static Path root;

    static List<Path> folders;

    @BeforeAll
    static void makeSites() {
        folders = TinySites.in(root, "mercy", "st-mary", "trinity");
    }

    /** Killed between charge and answer, too: the batch is read again, costs nothing and gets the same bits. */
    @Test
    void aKilledSiteRepeatsItsStepsBitForBitAndPaysForNoneTwice() {
        RunSettings settings = SimulatedRun.settings(STEPS, FoldMode.SYNC);
        Map<SiteId, MemoryAccount> accounts = new TreeMap<>();
        long undisturbed = run(-1, settings, accounts, false).generator().checksum();
        List<Integer> paid =
                accounts.values().stream().map(MemoryAccount::steps).toList();

        for (int seed = 0; seed < SCHEDULES; seed++) {
            SimulatedRun disturbed = run(seed, settings, accounts, true);
            assertThat(disturbed.generator().checksum()).as("schedule %d", seed).isEqualTo(undisturbed);
            assertThat(accounts.values().stream().map(MemoryAccount::steps).toList())
                    .as("schedule %d pays", seed)
                    .isEqualTo(paid);
        }
    }

    private static SimulatedRun run(
            int seed, RunSettings settings, Map<SiteId, MemoryAccount> accounts, boolean crashes) {
        SimulatedRun simulated = new SimulatedRun(settings, folders, seed);
        for (SiteId site : simulated.siteIds()) {
            accounts.put(site, new MemoryAccount(simulated.images(site), PLENTY));
            simulated.makePrivate(site, accounts.get(site));
            simulated.startSite(site);
        }
        simulated.startGenerator();
        SplittableRandom random = new SplittableRandom(seed);
        for (int turn = 0; !simulated.loop().isFinished(); turn++) {
            assertThat(turn).as("schedule %d makes progress", seed).isLessThan(20_000);
            CrashSimulation.step(simulated, random, crashes);
        }
        return simulated;
    }

    @Test
    void aSiteWhoseBudgetIsSpentLeavesAndTheRunContinues() {
        SimulatedRun simulated = new SimulatedRun(SimulatedRun.settings(STEPS, FoldMode.SYNC), folders, 1);
        SiteId mercy = new SiteId("mercy");
        MemoryAccount account = new MemoryAccount(simulated.images(mercy), 7);
        simulated.makePrivate(mercy, account);

        simulated.startAll().runTo(STEPS);

        assertThat(account.steps()).isEqualTo(7);
        assertThat(simulated.log.of(mercy).answers.all()).hasSize(7);
        assertThat(simulated.log.journal().all().stream()
                        .flatMap(record -> record.members().stream())
                        .filter(change -> change.site().equals(mercy))
                        .map(FoldRecord.MemberChange::status))
                .containsExactly(FoldRecord.Status.JOINED, FoldRecord.Status.LEFT);
        assertThat(simulated.log.journal().all().stream()
                        .flatMap(record -> record.members().stream())
                        .filter(change -> change.site().equals(mercy))
                        .map(change -> change.privacy().orElseThrow().spent()))
                .containsExactly(0.0, 1.0);
        assertThat(simulated.generator().version().step()).isEqualTo(STEPS);
    }
}
