package org.asyndgan.lab.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.asyndgan.fixture.TinySites;
import org.asyndgan.lab.simulation.FailingWriter.Fault;
import org.asyndgan.protocol.FoldMode;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SyntheticSample;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Synthetic data sets of runs whose workers crash, including the generator while it publishes. */
class SyntheticDatasetSimulation {

    private static final int SCHEDULES = CrashSimulation.SCHEDULES * 2 / 5;
    private static final long STEPS = 25;

    @TempDir
    static Path root;

    static List<Path> folders;

    @BeforeAll
    static void makeSites() {
        folders = TinySites.in(root, "mercy", "st-mary", "trinity");
    }

    @Test
    void losesNoSampleInACrashAndRepeatsThemBitForBit() {
        RunSettings settings = SimulatedRun.settings(STEPS, FoldMode.SYNC).with("generator.realMasks", false);
        List<SyntheticSample> undisturbed = publishSamples(run(-1, settings, false));

        for (int seed = 0; seed < SCHEDULES; seed++) {
            assertThat(publishSamples(run(seed, settings, true)))
                    .as("schedule %d", seed)
                    .isEqualTo(undisturbed);
        }
    }

    @Test
    void givesASampleThatIsPublishedAgainTheSameImageInAsyncModeToo() {
        for (int seed = 0; seed < SCHEDULES; seed++) {
            SimulatedRun simulated = run(seed, SimulatedRun.settings(STEPS, FoldMode.ASYNC), true);

            for (SyntheticSample one : simulated.log.samples().all()) {
                assertThat(simulated.log.samples().all())
                        .as("schedule %d", seed)
                        .filteredOn(other -> other.id().equals(one.id()))
                        .allSatisfy(other -> assertThat(other).isEqualTo(one));
            }
            assertThat(publishSamples(simulated)).as("schedule %d", seed).isNotEmpty();
        }
    }

    private static SimulatedRun run(int seed, RunSettings settings, boolean crashes) {
        SimulatedRun simulated = new SimulatedRun(settings, folders, seed);
        SplittableRandom random = new SplittableRandom(seed);
        simulated.siteIds().forEach(simulated::startSite);
        simulated.startGenerator();
        for (int turn = 0; !simulated.loop().isFinished(); turn++) {
            assertThat(turn).as("schedule %d makes progress", seed).isLessThan(20_000);
            CrashSimulation.step(simulated, random, crashes);
        }
        simulated.writer.failNext(crashes && random.nextBoolean() ? Fault.AFTER_THE_WRITE : Fault.NONE);
        try {
            simulated.loop().publishSamples();
        } catch (FailingWriter.Crash e) {
            simulated.startGenerator();
            simulated.loop().publishSamples();
        }
        return simulated;
    }

    private static List<SyntheticSample> publishSamples(SimulatedRun simulated) {
        Map<Integer, SyntheticSample> byIndex = new TreeMap<>();
        simulated.log.samples().all().forEach(sample -> byIndex.putIfAbsent(sample.index(), sample));
        assertThat(byIndex).hasSize(byIndex.get(0).count());
        return List.copyOf(byIndex.values());
    }
}
