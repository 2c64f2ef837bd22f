package org.asyndgan.generator.algorithm.folding;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.fixture.LinearNetwork;
import org.asyndgan.fixture.Momentum;
import org.asyndgan.fixture.UnpaddedMasks;
import org.asyndgan.fixture.WatchedNetwork;
import org.asyndgan.generator.algorithm.dataset.DatasetPlanner;
import org.asyndgan.generator.algorithm.dataset.MaskProgress;
import org.asyndgan.generator.algorithm.dataset.SyntheticDataset;
import org.asyndgan.generator.algorithm.image.GeneratorInput;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.networks.GeneratorPasses;
import org.asyndgan.nn.network.Network;
import org.asyndgan.protocol.BatchId;
import org.asyndgan.protocol.CopyCheckStatus;
import org.asyndgan.protocol.FoldRecord;
import org.asyndgan.protocol.FoldRecord.Fold;
import org.asyndgan.protocol.FoldRecord.MemberChange;
import org.asyndgan.protocol.GeneratorVersion;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteCorrection;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.protocol.SiteReport;
import org.asyndgan.protocol.SyntheticBatch;
import org.junit.jupiter.api.Test;

/** One pixel, two classes: ŷ = s (w0 x0 + w1 x1) with noise s in {1, 2}; the only mask is x = (0, 1). */
public class CentralGeneratorTest {

    static final SiteId MERCY = new SiteId("mercy");
    static final BatchId FIRST = new BatchId(MERCY, 0);
    static final BatchId SECOND = new BatchId(MERCY, 1);
    static final LabelMap MASK = LabelMap.of(1, 1, 2, new byte[] {1});
    static final RunSettings RUN = LinearNetwork.RUN.with(
            Map.of("image.size", 1, "learningRate", 0.1, "generator.siteCode", 0, "generator.averaging", 0.5));

    final LinearNetwork network = new LinearNetwork(2, 1, 3, 4);
    final List<FloatTensor> passes = new ArrayList<>();
    final CentralGenerator generator = started(RUN, new WatchedNetwork(network, passes::add));

    @Test
    void generatesWithTheWeightsOfTheRecord() {
        SyntheticBatch generated = generator.generate(List.of(FIRST)).get(0);

        assertThat(generated.images().at(0)).isIn(4f, 8f);
        assertThat(generated.generatedBy()).isEqualTo(GeneratorVersion.INITIAL);
    }

    @Test
    void descendsAlongTheWeightedGradientAndSamplesWithTheMovingAverage() {
        float noise = generator.generate(List.of(FIRST)).get(0).images().at(0) / 4;

        generator.apply(fold(FIRST, 0.25, 1, 2));

        // dL/dw1 = noise * x1 * weight * gradient = noise * 0.25 * 2; w1 = 4 - 0.1 * that; w0 stays.
        float w1 = 4 - 0.1f * noise * 0.5f;
        assertThat(network.parameters().values()).containsExactly(new float[] {3, w1}, within(1e-6f));
        assertThat(passes).hasSize(1);

        generator.apply(fold(SECOND, 1, 1, 2));

        // The average leaves out the initial weights.
        float w2 = network.parameters().values()[1];
        assertThat(w2).isNotEqualTo(w1);
        var condition = GeneratorInput.ofMask(generator.run(), MASK, MERCY, 0);
        assertThat(generator
                        .renderer()
                        .image(condition, MASK, generator.style(MERCY))
                        .at(0))
                .isCloseTo((w1 + w2) / 2, within(1e-6f));
    }

    @Test
    void repeatsThePassOfALateAnswerWithTheSameNoise() {
        List<SyntheticBatch> generated = generator.generate(List.of(FIRST, SECOND));

        generator.apply(fold(FIRST, 1, 1, 1));
        generator.apply(fold(SECOND, 0.5, 2, 1));

        // m1 = noise, m2 = m1 / 2 + lateNoise / 2; w1 = 4 - 0.1 (m1 + m2).
        float m1 = generated.get(0).images().at(0) / 4;
        float m2 = m1 / 2 + generated.get(1).images().at(0) / 4 / 2;
        assertThat(network.parameters().values()[1]).isCloseTo(4 - 0.1f * (m1 + m2), within(1e-6f));
    }

    @Test
    void generatingBatchesDoesNotAffectTheStep() {
        CentralGenerator replaying = started(RUN, new LinearNetwork(2, 1, 3, 4));
        generator.generate(List.of(FIRST));

        assertThat(generator.apply(fold(FIRST, 1, 1, 1))).isEqualTo(replaying.apply(fold(FIRST, 1, 1, 1)));
    }

    @Test
    void generatesTheDataSetInPassesOfAQuarterOfTheCheckedMemory() {
        SiteId north = new SiteId("north");
        for (int i = 0; i < 39; i++) {
            generator.masks().add(UnpaddedMasks.of(north, "m" + i, MASK), i);
        }
        generator.apply(joining(north, 39));

        new SyntheticDataset(generator, new DatasetPlanner(generator.run(), generator.masks(), MaskProgress.NONE))
                .samples(0, samples -> true);

        assertThat(passes).allMatch(pass -> 4 * pass.dim(0) <= new GeneratorPasses(RUN).rowsPerPass());
        assertThat(passes.stream().mapToInt(pass -> pass.dim(0)).sum()).isEqualTo(1 + 39);
    }

    @Test
    void refusesARecordThatFoldsAClosedBatch() {
        generator.apply(fold(FIRST, 1, 1, 1));

        assertThatThrownBy(() -> generator.apply(fold(FIRST, 1, 2, 1)))
                .isInstanceOf(IllegalStateException.class)
                .hasMessage("The journal folds batch mercy/0, which is not open");
    }

    @Test
    void refusesAMemberWhoseMasksAreGone() {
        assertThatThrownBy(() -> generator.apply(joining(new SiteId("north"), 3)))
                .isInstanceOf(CodedException.class)
                .hasMessageContainingAll("north", "--sites", "ADG-304");
    }

    @Test
    void stopsBeforeUsingNonFiniteWeights() {
        assertThatThrownBy(() -> generator.apply(fold(FIRST, 1e300, 1, Float.MAX_VALUE)))
                .isInstanceOf(CodedException.class)
                .hasMessageContainingAll("step 1", "gradient of weight", "learningRate", "ADG-303");
    }

    static CentralGenerator started(RunSettings run, Network network) {
        CentralGenerator generator = new CentralGenerator(run, network, new Momentum(network.parameters()));
        generator.masks().add(UnpaddedMasks.of(MERCY, "m", MASK), 0);
        generator.apply(joining(MERCY, 1, FIRST, SECOND));
        return generator;
    }

    public static FoldStep joining(SiteId site, int masks, BatchId... batches) {
        return changing(site, FoldRecord.Status.JOINED, masks, batches);
    }

    public static FoldStep changing(SiteId site, FoldRecord.Status status, int masks, BatchId... batches) {
        var change = new MemberChange(site, status, masks, CopyCheckStatus.OFF, masks, /* hasDenoiser= */ false, 0);
        var record = new FoldRecord(
                GeneratorVersion.INITIAL, List.of(), List.of(), List.of(change), List.of(batches), Map.of(), 0);
        return new FoldStep(record, Map.of());
    }

    static FoldStep fold(BatchId batch, double weight, long step, float gradient) {
        List<Fold> folds = List.of(new Fold(batch, 0, step - 1, weight, 0, 1));
        var record = new FoldRecord(new GeneratorVersion(1, step), folds, List.of(), List.of(), List.of(), Map.of(), 0);
        return new FoldStep(record, Map.of(batch, gradient(batch, 0, gradient)));
    }

    static SiteCorrection gradient(BatchId batch, long step, float... values) {
        FloatTensor tensor = FloatTensor.of(values, values.length, 1, 1, 1);
        return new SiteCorrection(batch, new GeneratorVersion(1, step), tensor, new SiteReport(0, 0));
    }
}
