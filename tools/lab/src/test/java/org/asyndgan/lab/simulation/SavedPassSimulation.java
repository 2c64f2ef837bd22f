package org.asyndgan.lab.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.asyndgan.base.method.GeneratorKind;
import org.asyndgan.fixture.TinySites;
import org.asyndgan.fixture.WatchedNetwork;
import org.asyndgan.networks.GeneratorPasses;
import org.asyndgan.nn.architecture.Architectures;
import org.asyndgan.nn.network.Network;
import org.asyndgan.protocol.FoldMode;
import org.asyndgan.protocol.RunSettings;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares a generator that caches the forward passes of open batches with one that recomputes them. */
class SavedPassSimulation {

    private static final int SCHEDULES = 5;
    private static final RunSettings SETTINGS = SimulatedRun.settings(20, FoldMode.ASYNC);

    @TempDir
    static Path root;

    static List<Path> folders;

    private final List<Network> networks = new ArrayList<>();
    private int passes;

    @BeforeAll
    static void makeSites() {
        folders = TinySites.in(root, "mercy", "st-mary", "trinity");
    }

    @AfterEach
    void close() {
        networks.forEach(Network::close);
    }

    /** Passes of one batch and of two, whose answers may come one by one. */
    @Test
    void givesTheSameBits() {
        for (int seed = 0; seed < SCHEDULES; seed++) {
            long repeating = run(seed, SETTINGS, false, false).generator().checksum();
            int all = passes;

            assertThat(run(seed, SETTINGS, true, false).generator().checksum())
                    .as("schedule %d", seed)
                    .isEqualTo(repeating);
            assertThat(passes).as("schedule %d", seed).isLessThan(all);
        }
    }

    @Test
    void evaluatesEachBatchOnceIfItHasAPassOfItsOwn() {
        SimulatedRun simulated =
                run(0, SETTINGS.with("batchSize", new GeneratorPasses(SETTINGS).rowsPerPass()), true, false);

        int batches = simulated.log.journal().all().stream()
                .mapToInt(record -> record.batches().size())
                .sum();
        assertThat(passes).isEqualTo(batches);
    }

    @Test
    void replaysToTheSameBitsAfterCrashes() {
        for (int seed = 0; seed < SCHEDULES; seed++) {
            run(seed, SETTINGS, true, true);
        }
    }

    private SimulatedRun run(int seed, RunSettings settings, boolean keepsPasses, boolean crashes) {
        passes = 0;
        SimulatedRun simulated = new SimulatedRun(settings, folders, seed);
        simulated.generateBy(() -> generator(keepsPasses));
        simulated.siteIds().forEach(simulated::startSite);
        simulated.startGenerator();
        SplittableRandom random = new SplittableRandom(seed);
        for (int turn = 0; !simulated.loop().isFinished(); turn++) {
            assertThat(turn).as("schedule %d makes progress", seed).isLessThan(20_000);
            CrashSimulation.step(simulated, random, crashes);
        }
        int ofRun = passes;
        assertThat(simulated.replayedChecksum())
                .as("schedule %d replayed", seed)
                .isEqualTo(simulated.generator().checksum());
        passes = ofRun;
        return simulated;
    }

    private Network generator(boolean keepsPasses) {
        Network network = new WatchedNetwork(
                Architectures.of(GeneratorKind.TRANSPOSED, 2, 0, 1, 4, 1, 0.5).open(1), input -> passes++, keepsPasses);
        networks.add(network);
        return network;
    }
}
