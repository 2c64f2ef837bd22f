package org.asyndgan.lab.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import org.asyndgan.fixture.TinySites;
import org.asyndgan.generator.algorithm.GeneratorLoop;
import org.asyndgan.lab.simulation.FailingWriter.Fault;
import org.asyndgan.protocol.FoldMode;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteAnswer;
import org.asyndgan.protocol.SiteId;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whole runs under seeded schedules in which workers die in the middle of writes and start again. */
class CrashSimulation {

    /** Other simulations, whose schedules cost more, try a fraction of this number. */
    static final int SCHEDULES = Integer.getInteger("org.asyndgan.schedules", 15);

    private static final long STEPS = 25;

    @TempDir
    static Path root;

    static List<Path> folders;

    @BeforeAll
    static void makeSites() {
        folders = TinySites.in(root, "mercy", "st-mary", "trinity");
    }

    @Test
    void foldsEveryAnswerAtMostOnceAndReplaysToTheSameWeightsInAsyncMode() {
        for (int seed = 0; seed < SCHEDULES; seed++) {
            run(seed, SimulatedRun.settings(STEPS, FoldMode.ASYNC), true);
        }
    }

    @Test
    void losesNothingInACrashDuringATransactionThatSeveralStepsShare() {
        int shared = 0;
        for (int seed = 0; seed < SCHEDULES; seed++) {
            SimulatedRun simulated = new SimulatedRun(SimulatedRun.settings(STEPS, FoldMode.ASYNC), folders, seed);
            simulated.writer.duringWrite(() -> simulated.pass(Duration.ofSeconds(1)));
            SplittableRandom random = new SplittableRandom(seed);
            simulated.startAll();

            while (!simulated.loop().isFinished()) {
                GeneratorLoop loop = simulated.loop();
                long records = simulated.log.journal().end();
                step(simulated, random, true);
                boolean hasCrashed = !simulated.loop().equals(loop);
                shared += hasCrashed && simulated.log.journal().end() > records + 1 ? 1 : 0;
            }

            assertFoldedOnce(simulated, seed);
            assertThat(simulated.replayedChecksum())
                    .as("schedule %d", seed)
                    .isEqualTo(simulated.generator().checksum());
        }
        assertThat(shared).as("crashes after a shared transaction").isPositive();
    }

    @Test
    void endsInSyncModeWithTheWeightsOfTheRunThatWasNeverDisturbed() {
        RunSettings settings = SimulatedRun.settings(STEPS, FoldMode.SYNC);
        long undisturbed = run(-1, settings, false).generator().checksum();

        for (int seed = 0; seed < SCHEDULES; seed++) {
            assertThat(run(seed, settings, true).generator().checksum())
                    .as("schedule %d", seed)
                    .isEqualTo(undisturbed);
        }
    }

    /**
     * A site may publish more masks or replace some at any time. A generator that crashes afterwards must still
     * generate the same batches.
     */
    @Test
    void usesTheMasksThatASiteJoinedWithDespiteLaterChanges() {
        RunSettings settings = SimulatedRun.settings(STEPS, FoldMode.SYNC);
        long undisturbed = run(-1, settings, false).generator().checksum();

        for (long step = 3; step < STEPS; step += 4) {
            SimulatedRun simulated = new SimulatedRun(settings, folders, step);
            simulated.siteIds().forEach(simulated::startSite);
            simulated.startGenerator();
            simulated.runTo(step);
            simulated.shareOtherMasks(simulated.siteIds().get(1));
            simulated.startGenerator();
            simulated.runTo(STEPS);

            assertThat(simulated.generator().checksum())
                    .as("shared at step %d", step)
                    .isEqualTo(undisturbed);
            assertThat(simulated.replayedChecksum()).isEqualTo(undisturbed);
        }
    }

    private SimulatedRun run(int seed, RunSettings settings, boolean crashes) {
        SimulatedRun simulated = new SimulatedRun(settings, folders, seed);
        SplittableRandom random = new SplittableRandom(seed);
        simulated.siteIds().forEach(simulated::startSite);
        simulated.startGenerator();
        for (int turn = 0; !simulated.loop().isFinished(); turn++) {
            assertThat(turn).as("schedule %d makes progress", seed).isLessThan(20_000);
            step(simulated, random, crashes);
        }
        assertFoldedOnce(simulated, seed);
        assertThat(simulated.replayedChecksum())
                .as("schedule %d replayed", seed)
                .isEqualTo(simulated.generator().checksum());
        return simulated;
    }

    static void step(SimulatedRun simulated, SplittableRandom random, boolean crashes) {
        simulated.pass(Duration.ofSeconds(random.nextInt(5)));
        int actor = random.nextInt(simulated.siteIds().size() + 1);
        boolean crash = crashes && random.nextInt(8) == 0;
        if (crash) {
            simulated.writer.failNext(random.nextBoolean() ? Fault.BEFORE_THE_WRITE : Fault.AFTER_THE_WRITE);
        }
        try {
            if (actor == 0) {
                simulated.loop().pollOnce();
            } else {
                simulated.site(simulated.siteIds().get(actor - 1)).pollOnce();
            }
            simulated.writer.failNext(Fault.NONE);
        } catch (FailingWriter.Crash e) {
            if (actor == 0) {
                simulated.startGenerator();
            } else {
                simulated.startSite(simulated.siteIds().get(actor - 1));
            }
        }
    }

    private static void assertFoldedOnce(SimulatedRun simulated, int seed) {
        assertThat(simulated.folded()).as("schedule %d folds", seed).doesNotHaveDuplicates();
        assertThat(simulated.audit().lost()).as("schedule %d loses", seed).isZero();
        for (SiteId site : simulated.siteIds()) {
            assertThat(simulated.log.of(site).answers.all())
                    .as("schedule %d answers", seed)
                    .extracting(SiteAnswer::batch)
                    .doesNotHaveDuplicates();
        }
    }
}
