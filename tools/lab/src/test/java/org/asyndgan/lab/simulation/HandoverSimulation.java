package org.asyndgan.lab.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.asyndgan.lab.simulation.TimedFederation.ASYNC;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.asyndgan.fixture.LinearNetwork;
import org.asyndgan.fixture.Momentum;
import org.asyndgan.generator.algorithm.RunReplay;
import org.asyndgan.generator.algorithm.folding.CentralGenerator;
import org.asyndgan.lab.simulation.TimedFederation.Site;
import org.asyndgan.nn.backend.Engine;
import org.asyndgan.nn.kernel.Threads;
import org.asyndgan.nn.network.Network;
import org.asyndgan.protocol.GeneratorVersion;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.runtime.checkpoint.SnapshotFolder;
import org.asyndgan.runtime.checkpoint.TrainingIdentity;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The generator is killed at step 20, after a snapshot at step 10, and restarts with a network that rounds differently. */
class HandoverSimulation {

    private static final RunSettings RUN = ASYNC.with(Map.of("steps", 50, "learningRate", 0.1));

    private final int threadsBefore = Threads.count();
    private final TimedFederation federation =
            new TimedFederation(RUN, List.of(new Site(new SiteId("mercy"), 1, 0.1, batch -> 0.1)), 1);
    private SnapshotFolder snapshots;
    private float roundingError;

    @TempDir
    Path folder;

    @BeforeEach
    void runTo20() {
        federation.network = () -> new LinearNetwork(2, 1, 0.3f, -0.2f).withGradientError(roundingError);
        useThreads(1);
        federation.startAll().runTo(10).loop.snapshot();
        federation.runTo(20);
    }

    @AfterEach
    void restoreThreads() {
        Engine.useThreads(threadsBefore);
    }

    @Test
    void losesNoStepAndVerifiesTheNewEnginesStepsAfterASecondKill() {
        long recorded = federation.generator.checksum();

        restartWith(2);
        assertThat(federation.generator.version()).isEqualTo(new GeneratorVersion(1, 20));
        assertThat(federation.generator.checksum()).isNotEqualTo(recorded);

        long continued = federation.runTo(30).generator.checksum();
        restartWith(2);
        assertThat(federation.generator.checksum()).isEqualTo(continued);

        roundingError *= 2;
        assertThatThrownBy(federation::restart).hasMessageContainingAll("Step 21", "ADG-304");
    }

    @ParameterizedTest
    @CsvSource({"1, 20", "2, 20", "3, 20", "1, 30", "2, 30", "3, 30"})
    void survivesASecondKillWithoutTheSnapshotOfTheHandover(int threads, long step) throws IOException {
        restartWith(2);
        federation.runTo(step);
        Files.delete(folder.resolve("snapshot-000000000020.safetensors"));

        restartWith(threads);
        long checksum = federation.runTo(40).generator.checksum();
        restartWith(threads);

        assertThat(federation.generator.checksum()).isEqualTo(checksum);
        assertThat(federation.runTo(50).loop.publishSamples()).isTrue();
        assertThat(federation.drops()).isZero();
    }

    @Test
    void detectsOtherWeightsOnTheSameEngine() {
        roundingError *= 2;

        assertThatThrownBy(federation::restart).hasMessageContainingAll("Step 11", "ADG-304");
    }

    @Test
    void aReplayVerifiesOnlyTheStepsOfItsOwnEngine() {
        restartWith(2);
        federation.runTo(50);

        assertReplay(1, false, 0, 20, "2 threads");
        assertReplay(2, false, 0, 0, "1 thread");
        assertReplay(2, true, 20, 50, "none");
        assertReplay(3, true, 20, 20, "2 threads");
    }

    private void assertReplay(int threads, boolean fromSnapshot, long from, long to, String otherEngine) {
        useThreads(threads);
        Network network = federation.network.get();
        var generator = new CentralGenerator(RUN, network, new Momentum(network.parameters()));

        RunReplay.Result result =
                new RunReplay(generator, federation.log.generatorEnd(() -> 0)).replay(snapshots, fromSnapshot);

        assertThat(List.of(result.from(), result.to())).containsExactly(from, to);
        assertThat(result.parted()).isEmpty();
        assertThat(result.otherEngine().orElse("none")).endsWith(otherEngine);
    }

    private void restartWith(int threads) {
        useThreads(threads);
        federation.restart();
    }

    private void useThreads(int threads) {
        Engine.useThreads(threads);
        roundingError = 1e-4f * threads;
        snapshots = new SnapshotFolder(folder, TrainingIdentity.of(RUN, "generator"), warning -> {});
        federation.snapshots = snapshots;
    }
}
