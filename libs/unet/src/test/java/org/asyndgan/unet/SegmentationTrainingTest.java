package org.asyndgan.unet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.LazyList;
import org.asyndgan.fixture.LinearNetwork;
import org.asyndgan.fixture.MemorySnapshots;
import org.asyndgan.fixture.Momentum;
import org.asyndgan.fixture.WatchedNetwork;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.TrainingSample;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.runtime.checkpoint.SnapshotSchedule;
import org.junit.jupiter.api.Test;

/** A network of two weights that learns which pixels are bright. */
class SegmentationTrainingTest {

    private static final int STEPS = 120;
    private static final RunSettings RUN = RunSettings.DEFAULT.with(Map.of(
            "segmentation.steps",
            STEPS,
            "segmentation.batchSize",
            4,
            "segmentation.learningRate",
            0.1,
            "segmentation.augmentation",
            "none"));
    private static final List<TrainingSample> RIGHT = List.of(sample(1, 1), sample(0.9f, 1), sample(0.8f, 1));
    private static final List<TrainingSample> MISLEADING = List.of(sample(1, 0), sample(0.9f, 0), sample(0.8f, 0));

    @Test
    void showsEverySampleOncePerEpochBesideTheForegroundThird() {
        List<Float> shown = shown(training -> training.learnFrom(RIGHT));

        // 320 of the 480 samples are 106 whole epochs and two more.
        List<Float> epochs = IntStream.range(0, 480)
                .filter(i -> i % 3 != 0)
                .mapToObj(shown::get)
                .toList();
        assertThat(shown).hasSize(480);
        assertThat(LazyList.partition(epochs.subList(0, 318), 3))
                .allSatisfy(epoch -> assertThat(epoch).containsExactlyInAnyOrder(1f, 0.9f, 0.8f));
    }

    @Test
    void fineTunesOnExactlyTheSamplesThatItSeesWithoutPretraining() {
        List<TrainingSample> own = List.of(sample(0.5f, 1), sample(0.4f, 1));

        assertThat(shown(training -> training.fineTune(new float[2], RIGHT, own)))
                .isEqualTo(shown(training -> training.learnFrom(own)));
    }

    @Test
    void fineTuningStartsFromThePretrainedWeightsUnlessItHasBegun() {
        var training = new SegmentationTraining(RUN, List.of(), new LinearNetwork(1, 2, 0, 0), Momentum::new);

        training.fineTune(new float[] {-3, 3}, RIGHT, RIGHT);
        assertThat(training.parameters().values()).containsExactly(-3, 3);

        training.advanceTo(7, new float[] {-4, 4});
        training.fineTune(new float[] {-3, 3}, RIGHT, RIGHT);
        assertThat(training.parameters().values()).containsExactly(-4, 4);
    }

    @Test
    void addsABatchOfPretrainingSamplesToEveryStepIfTheOwnOnesLackAClass() {
        var healthy = new TrainingSample(sample(0.5f, 1).image(), LabelMap.of(2, 2, 2, new byte[4]));

        List<Float> shown = shown(training -> training.fineTune(new float[2], RIGHT, List.of(healthy)));

        assertThat(LazyList.partition(shown, 8))
                .hasSize(STEPS)
                .allMatch(step -> Collections.frequency(step, 0.5f) == 4);
    }

    /** Returns the brightness of each sample of a whole training, in order. */
    private static List<Float> shown(Consumer<SegmentationTraining> setSamples) {
        List<Float> shown = new ArrayList<>();
        var network = new WatchedNetwork(
                new LinearNetwork(1, 2, 0, 0),
                input -> IntStream.range(0, input.dim(0)).forEach(row -> shown.add(input.at(row * 4))));
        var training = new SegmentationTraining(RUN, List.of(), network, Momentum::new);
        setSamples.accept(training);
        finish(training);
        return shown;
    }

    @Test
    void samplesATinyLesionInOneSliceAsOftenAsAnOrganInAll() {
        RunSettings run = RUN.with(Map.of("image.size", 128, "image.labels", List.of(0, 1, 2)));
        LabelMap organ = LabelMap.generate(128, 128, 3, p -> p < 4096 ? 1 : 0);
        LabelMap lesion = LabelMap.generate(128, 128, 3, p -> p == 64 * 128 + 64 ? 2 : organ.at(p));
        FloatTensor image = FloatTensor.zeros(1, 128, 128);
        List<TrainingSample> slices = new ArrayList<>(Collections.nCopies(49, new TrainingSample(image, organ)));
        slices.add(new TrainingSample(image, lesion));
        var sequence = new TrainingSequence(run, slices);
        var input = new UNetInput(run, new LinearNetwork(1, 2, 0, 0).parameters());

        List<LabelMap> withLesion = IntStream.range(0, 600)
                .mapToObj(position -> sequence.augmented(position, input).labels())
                .filter(patch -> patch.histogram()[2] > 0)
                .toList();

        // Half of 200 foreground patches, with a standard deviation of 7, and 8 of the other 400.
        assertThat(withLesion).hasSizeBetween(83, 133);
    }

    @Test
    void showsRareForegroundInAtLeastAThirdOfTheSamples() {
        Map<Float, Integer> shown = new TreeMap<>();
        var network = new WatchedNetwork(
                new LinearNetwork(1, 2, 0, 0),
                input -> IntStream.range(0, input.dim(0))
                        .forEach(row -> shown.merge(input.at(row * 4), 1, Integer::sum)));
        var training = new SegmentationTraining(RUN, List.of(), network, Momentum::new);
        var healthy = new TrainingSample(FloatTensor.zeros(1, 2, 2), LabelMap.of(2, 2, 2, new byte[4]));
        List<TrainingSample> samples = new ArrayList<>(Collections.nCopies(47, healthy));
        samples.add(sample(1, 1));
        training.learnFrom(samples);

        finish(training);

        // A third of 480 samples, and at most once more in each of 10 epochs.
        assertThat(shown.get(1f)).isBetween(160, 170);
    }

    @Test
    void padsWholeImagesForTheUNetAndPredictsWithoutThePadding() {
        List<FloatTensor> shown = new ArrayList<>();
        var network = new WatchedNetwork(
                new LinearNetwork(1, 2, 0, 0),
                input -> IntStream.range(0, input.dim(0)).forEach(row -> shown.add(input.row(row))));
        RunSettings run = RUN.with(Map.of("image.size", 104, "segmentation.steps", 15));
        var training = new SegmentationTraining(run, List.of(), network, Momentum::new);
        LabelMap mask = LabelMap.generate(104, 104, 2, p -> p == 9000 ? 1 : 0);
        FloatTensor image = mask.oneHot().rows(1, 2);
        training.learnFrom(List.of(new TrainingSample(image, mask)));

        finish(training);

        assertThat(shown).hasSize(60).allMatch(patch -> patch.size() == 112 * 112);
        assertThat(training.predict(List.of(image))).containsExactly(mask);
    }

    @Test
    void endsWithTheLastWeightsWithoutValidationSamples() {
        SegmentationTraining training = misled(RUN, List.of());

        assertThat(finish(training)).isEmpty();
        assertThat(training.predict(List.of(RIGHT.get(0).image())))
                .containsExactly(MISLEADING.get(0).labels());
    }

    @Test
    void endsWithTheWeightsThatDidBestOnTheValidationSamples() {
        SegmentationTraining training = misled(RUN, RIGHT);

        assertThat(finish(training)).isEqualTo(Map.of(50L, 1.0, 100L, 0.0, 120L, 0.0));
        assertThat(training.predict(List.of(RIGHT.get(0).image())))
                .containsExactly(RIGHT.get(0).labels());
    }

    @Test
    void givesTheSameWeightsFromASnapshotOfAnyStep() {
        RunSettings run = RUN.with("segmentation.augmentation", "shift=0.08@0.5,gamma=0.25@1");
        for (List<TrainingSample> validation : List.of(RIGHT, List.<TrainingSample>of())) {
            SegmentationTraining undisturbed = misled(run, validation);
            finish(undisturbed);

            SegmentationTraining training = misled(run, validation);
            var snapshots = new SnapshotSchedule(new MemorySnapshots(), () -> 0, new SnapshotSchedule.Observer() {});
            for (int step = 1; step <= STEPS; step++) {
                training.step();
                snapshots.save(step, training.snapshot());
                training = misled(run, validation);
                training.recover(snapshots);
            }

            assertThat(training.isFinished()).isTrue();
            assertThat(training.parameters().values())
                    .isEqualTo(undisturbed.parameters().values());
        }
    }

    /** The learning rate is part of the run file, so the advice cannot be to restart with another. */
    @Test
    void savesNoDivergedWeightsAndAdvisesANewRun() {
        SegmentationTraining training = misled(RUN, List.of());
        training.parameters().assign(new float[] {0, Float.NaN});

        assertThatThrownBy(training::snapshot)
                .isInstanceOf(CodedException.class)
                .hasMessageContaining("ADG-303");
        assertThatThrownBy(training::step).hasMessageContainingAll("step 1", "segmentation.learningRate", "ADG-303");
    }

    /** The network begins right. Each weight moves by 1.8 times the sum of the rates: 7.3 by step 50, 11 by step 100. */
    private static SegmentationTraining misled(RunSettings run, List<TrainingSample> validation) {
        var training = new SegmentationTraining(run, validation, new LinearNetwork(1, 2, -9, 9), Momentum::new);
        training.learnFrom(MISLEADING);
        return training;
    }

    /** Returns the validation Dice by step. */
    private static Map<Long, Double> finish(SegmentationTraining training) {
        Map<Long, Double> dice = new TreeMap<>();
        while (!training.isFinished()) {
            training.step();
            training.validationDice().ifPresent(value -> dice.put(training.steps(), value));
        }
        return dice;
    }

    /** A bright row above a dark one. */
    private static TrainingSample sample(float bright, int classOfBright) {
        byte above = (byte) classOfBright;
        byte below = (byte) (1 - classOfBright);
        return new TrainingSample(
                FloatTensor.of(new float[] {bright, bright, -bright, -bright}, 1, 2, 2),
                LabelMap.of(2, 2, 2, new byte[] {above, above, below, below}));
    }
}
