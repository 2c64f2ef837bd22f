package org.asyndgan.generator.algorithm.folding;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.fixture.LinearNetwork;
import org.asyndgan.fixture.MemorySnapshots;
import org.asyndgan.nn.network.Network;
import org.asyndgan.protocol.BatchId;
import org.asyndgan.protocol.FoldRecord;
import org.asyndgan.protocol.GeneratorVersion;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SharedMask;
import org.asyndgan.protocol.SiteGradient;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.protocol.SiteReport;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DistillationTest {

    private static final RunSettings RUN = CentralGeneratorTest.RUN.with("image.channels", List.of("T1", "T2"));
    private static final BatchId WITHOUT_T2 = CentralGeneratorTest.FIRST;
    private static final BatchId OF_NORTH = new BatchId(new SiteId("north"), 0);

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void leavesAloneAChannelThatTheAbsentSiteLacks(boolean isRestored) {
        Network network = new LinearNetwork(2, 2, 1, 2, 3, 4);
        CentralGenerator generator = started(network);
        generator.apply(fold(WITHOUT_T2, 1, 1, 0));
        generator.apply(fold(OF_NORTH, 2, 1, 1));
        var left = CentralGeneratorTest.changing(WITHOUT_T2.site(), FoldRecord.Status.LEFT, 1)
                .record()
                .members();
        BatchId next = new BatchId(OF_NORTH.site(), 1);
        generator.apply(new FoldStep(
                new FoldRecord(generator.version(), List.of(), List.of(), left, List.of(next), Map.of(), 0), Map.of()));
        if (isRestored) {
            MemorySnapshots snapshots = new MemorySnapshots();
            snapshots.save(2, generator.snapshot(0));
            network = new LinearNetwork(2, 2, 1, 2, 3, 4);
            generator = started(network);
            generator.restore(snapshots.latest(CentralGenerator.Saved.class).orElseThrow());
        }

        generator.apply(fold(next, 3, 0, 0));

        // The teacher is the average, which lags behind in both channels. Weights 1 and 3 map the mask to T1 and T2.
        assertThat(network.parameters().gradients()[1]).isNotZero();
        assertThat(network.parameters().gradients()[3]).isZero();
    }

    private static CentralGenerator started(Network network) {
        CentralGenerator generator = CentralGeneratorTest.started(RUN, network);
        generator.masks().add(new SharedMask(OF_NORTH.site(), "m", CentralGeneratorTest.MASK), 0);
        generator.apply(CentralGeneratorTest.joining(OF_NORTH.site(), 1, OF_NORTH));
        return generator;
    }

    private static FoldStep fold(BatchId batch, long step, float t1, float t2) {
        var gradient = new SiteGradient(
                batch,
                GeneratorVersion.INITIAL,
                FloatTensor.of(new float[] {t1, t2}, 1, 2, 1, 1),
                new SiteReport(0, 0, 0, 0, 1, 1));
        return new FoldStep(CentralGeneratorTest.fold(batch, 1, step, 0).record(), Map.of(batch, gradient));
    }
}
