package org.asyndgan.unet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.IntToDoubleFunction;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.fixture.MemorySnapshots;
import org.asyndgan.fixture.WatchedNetwork;
import org.asyndgan.imaging.image.Frame;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.TrainingSample;
import org.asyndgan.imaging.scan.IntensityCurve;
import org.asyndgan.networks.RunNetworks;
import org.asyndgan.nn.architecture.UNet;
import org.asyndgan.protocol.RoundNetwork;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.runtime.checkpoint.SnapshotSchedule;
import org.junit.jupiter.api.Test;

class UNetInputTest {

    private static final RunSettings CT = RunSettings.DEFAULT
            .with(Map.of("image.size", 16, "image.channels", List.of("CT"), "image.symmetry", "NONE"))
            .with(Map.of("segmentation.width", 4, "segmentation.depth", 1, "segmentation.batchSize", 4))
            .with(Map.of("segmentation.steps", 4, "segmentation.rounds", 1));

    private static final RunSettings COLOUR = CT.with("image.channels", List.of("R", "G", "B"));

    private static final IntensityCurve HU =
            CT.image().mapping().of(CT.image().modalities().getFirst());

    private static final List<TrainingSample> SYNTHETIC = slices(0, 1000);
    private static final List<TrainingSample> REAL = slices(-100, 400);

    @Test
    void makesCtLinearBetweenThePercentilesOfTheLabelledPixels() {
        float[] seen = inputAfter(CT, SYNTHETIC)
                .of(row(-1000, 0, 250, 500, 1000, 2500))
                .toArray();

        // One 8-bit level is about 30 HU at the upper end.
        assertThat(seen).containsExactly(new float[] {-1, -1, -0.5f, 0, 1, 1}, within(0.04f));
    }

    @Test
    void leavesAChannelWithoutAUnitAsItIs() {
        RunSettings run = CT.with("image.channels", List.of("T1", "CT"));
        TrainingSample slice = SYNTHETIC.getFirst();
        FloatTensor both = FloatTensor.concatRows(List.of(slice.image(), slice.image()));

        FloatTensor seen = inputAfter(run, List.of(slice.withImage(both))).of(both);

        assertThat(seen.rows(0, 1)).isEqualTo(slice.image());
        assertThat(seen.rows(1, 2)).isNotEqualTo(slice.image());
    }

    @Test
    void keepsTheGeneratorsCurveIfAllLabelledPixelsAreEqual() {
        FloatTensor image = row(-500, 40, 900);

        assertThat(inputAfter(CT, slices(40, 40)).of(image)).isEqualTo(image);
    }

    @Test
    void changesNeitherImagesNorWeightsUnderTheGeneratorsNormalisation() {
        RunSettings old = CT.with("segmentation.normalization", "GENERATOR");
        FloatTensor image = row(-500, 40, 900);
        FloatTensor picture = picture(1, 0);

        assertThat(inputAfter(old, SYNTHETIC).of(image)).isEqualTo(image);
        assertThat(colours(COLOUR.with("segmentation.normalization", "GENERATOR"), picture))
                .isEqualTo(picture);
        assertThat(new RunNetworks(old).uNet().parameterCount()).isEqualTo(new UNet(1, 2, 4, 1).parameterCount());
    }

    @Test
    void trainsAndPredictsWithTheSameInput() {
        RunSettings run = CT.with("segmentation.augmentation", "none");
        List<FloatTensor> shown = new ArrayList<>();
        var network = new WatchedNetwork(new RunNetworks(run).uNet().open(1), batch -> shown.add(batch.row(0)));
        try (var uNet = new SegmentationTraining(run, List.of(), network, new RunNetworks(run).uNet()::optimizer)) {
            uNet.learnFrom(SYNTHETIC);
            uNet.step();
            uNet.predict(List.of(SYNTHETIC.getFirst().image()));
        }

        assertThat(shown)
                .hasSize(2)
                .containsOnly(inputAfter(run, SYNTHETIC).of(SYNTHETIC.getFirst().image()));
    }

    @Test
    void aSiteLearnsWithTheWindowsThatItGetsAndSendsThemBack() {
        FloatTensor start = weightsAfter(SYNTHETIC);
        // The two differ only below the window.
        FloatTensor sent = fineTuned(start, slices(-100, 400));

        assertThat(fineTuned(start, slices(-300, 400))).isEqualTo(sent).isNotEqualTo(start);
        assertThat(windows(sent)).isEqualTo(windows(start));
    }

    @Test
    void theCentreAcceptsRoundedWindowsButNoOthers() {
        var round = new RoundNetwork(1, 0, false, 0, weightsAfter(SYNTHETIC));

        assertThat(FederatedAverage.isReachable(round.weights().times(1 + 1e-6), round, CT))
                .isTrue();
        assertThat(FederatedAverage.isReachable(weightsAfter(REAL), round, CT)).isFalse();
    }

    @Test
    void aPretrainedUNetKeepsItsWindows() {
        FloatTensor start = weightsAfter(SYNTHETIC);
        try (var uNet = new SegmentationTraining(CT, List.of())) {
            uNet.fineTune(start.toArray(), SYNTHETIC, REAL);
            uNet.step();

            assertThat(windows(uNet.weights())).isEqualTo(windows(start));
        }
    }

    @Test
    void theStartAfterAPoorDataSetHasNoWindows() {
        FloatTensor shrunk = SegmentationTraining.shrunk(CT, weightsAfter(SYNTHETIC), 0.3);

        assertThat(windows(shrunk).toArray()).containsExactly(0, 0);
    }

    @Test
    void aRoundContinuesFromItsSnapshotWithTheSameWindows() {
        FloatTensor start = weightsAfter(SYNTHETIC);
        var snapshots = new SnapshotSchedule(new MemorySnapshots(), () -> 0, new SnapshotSchedule.Observer() {});
        try (var killed = FineTuning.atSite(CT, REAL, 1);
                var restarted = FineTuning.atSite(CT, REAL, 1)) {
            killed.begin(1, start);
            killed.training().step();
            snapshots.save(1, killed.training().snapshot());
            restarted.training().recover(snapshots);
            restarted.begin(1, start);

            assertThat(restarted.finishRound()).isEqualTo(killed.finishRound());
        }
    }

    @Test
    void theBrightnessAndContrastOfAColourDoNotMatter() {
        assertThat(colours(COLOUR, picture(0.2, -0.6)).toArray())
                .containsExactly(colours(COLOUR, picture(1, 0)).toArray(), within(1e-4f));
    }

    @Test
    void paddingDoesNotChangeAPicturesColours() {
        var frame = new Frame(16, 16, 24);

        assertThat(frame.inside(colours(COLOUR, frame.around(picture(1, 0)))))
                .isEqualTo(colours(COLOUR, picture(1, 0)));
    }

    @Test
    void aFlatPictureStaysFlat() {
        assertThat(colours(COLOUR, FloatTensor.generate(_ -> 0.5, 3, 4, 4)).toArray())
                .containsOnly(0);
        assertThat(colours(COLOUR, FloatTensor.generate(_ -> -1, 3, 4, 4)).toArray())
                .containsOnly(-1);
    }

    private static FloatTensor colours(RunSettings run, FloatTensor picture) {
        return inputAfter(run, List.of(SYNTHETIC.getFirst().withImage(picture(1, 0))))
                .of(picture);
    }

    /** A pattern whose red is scaled and shifted. */
    private static FloatTensor picture(double gain, double offset) {
        IntToDoubleFunction pattern = i -> 0.8 * Math.sin(i);
        return FloatTensor.generate(
                i -> i < 256 ? gain * pattern.applyAsDouble(i) + offset : pattern.applyAsDouble(i), 3, 16, 16);
    }

    private static UNetInput inputAfter(RunSettings run, List<TrainingSample> samples) {
        try (var uNet = new SegmentationTraining(run, List.of())) {
            uNet.learnFrom(samples);
            return new UNetInput(run, uNet.parameters());
        }
    }

    private static FloatTensor weightsAfter(List<TrainingSample> samples) {
        try (var uNet = new SegmentationTraining(CT, List.of())) {
            uNet.learnFrom(samples);
            return uNet.weights();
        }
    }

    private static FloatTensor fineTuned(FloatTensor start, List<TrainingSample> samples) {
        try (var site = FineTuning.atSite(CT, samples, 1)) {
            site.begin(1, start);
            return site.finishRound();
        }
    }

    private static FloatTensor windows(FloatTensor weights) {
        return weights.rows(weights.size() - 2, weights.size());
    }

    private static FloatTensor row(double... units) {
        return FloatTensor.generate(p -> HU.normalized(units[p]), 1, 1, units.length);
    }

    /** One slice with a row of air, and 240 labelled pixels of these two values, but for one of metal. */
    private static List<TrainingSample> slices(double low, double high) {
        LabelMap labels = LabelMap.generate(16, 16, 2, p -> p < 16 ? 0 : 1);
        FloatTensor image = FloatTensor.generate(
                p -> HU.normalized(p < 16 ? -1000 : p == 16 ? 3000 : p < 128 ? low : high), 1, 16, 16);
        return List.of(new TrainingSample(image, labels));
    }
}
