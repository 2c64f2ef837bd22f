package org.asyndgan.segmentation.algorithm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.fixture.LinearNetwork;
import org.asyndgan.fixture.MemorySnapshots;
import org.asyndgan.fixture.Momentum;
import org.asyndgan.fixture.WatchedNetwork;
import org.asyndgan.imaging.dataset.TrainingSample;
import org.asyndgan.imaging.image.LabelMap;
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
    void showsEverySampleEquallyOften() {
        assertThat(shown(RIGHT, List.of()))
                .isEqualTo(shown(List.of(), RIGHT))
                .containsExactlyInAnyOrderElementsOf(Collections.nCopies(160, List.of(1f, 0.9f, 0.8f)).stream()
                        .flatMap(List::stream)
                        .toList());
    }

    @Test
    void movesFromSyntheticToRealSamplesDuringTheFirstHalf() {
        List<Float> shown = shown(RIGHT, List.of(sample(0.5f, 1)));

        // Of 120 samples in each of the first two quarters, 30 and 90 are expected to be real.
        assertThat(Collections.frequency(shown.subList(0, 120), 0.5f)).isBetween(18, 42);
        assertThat(Collections.frequency(shown.subList(120, 240), 0.5f)).isBetween(78, 102);
        assertThat(shown.subList(240, 480)).containsOnly(0.5f);
    }

    @Test
    void keepsSyntheticSamplesToTheEndIfTheRealOnesLackAClass() {
        FloatTensor image = sample(0.5f, 1).image();
        var healthy = new TrainingSample(image, LabelMap.of(2, 2, 2, new byte[4]));

        List<Float> lastQuarter = shown(RIGHT, List.of(healthy)).subList(360, 480);

        assertThat(Collections.frequency(lastQuarter, 0.5f)).isBetween(45, 75);
    }

    /** Returns the brightness of each sample of a whole training, in order. */
    private static List<Float> shown(List<TrainingSample> synthetic, List<TrainingSample> real) {
        List<Float> shown = new ArrayList<>();
        var network = new WatchedNetwork(new LinearNetwork(1, 2, 0, 0), input -> IntStream.range(0, input.dim(0))
                .forEach(row -> shown.add(input.at(row * 4))));
        var training = new SegmentationTraining(RUN, List.of(), network, Momentum::new);
        training.learnFrom(synthetic, real);
        finish(training);
        return shown;
    }

    @Test
    void showsRareForegroundInAtLeastAThirdOfTheSamples() {
        Map<Float, Integer> shown = new TreeMap<>();
        var network = new WatchedNetwork(new LinearNetwork(1, 2, 0, 0), input -> IntStream.range(0, input.dim(0))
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
    void trainsOnPatchesOfWhichAThirdShowATinyLesionAndPredictsWholeImages() {
        List<FloatTensor> shown = new ArrayList<>();
        var network = new WatchedNetwork(new LinearNetwork(1, 2, 0, 0), input -> IntStream.range(0, input.dim(0))
                .forEach(row -> shown.add(input.row(row))));
        RunSettings run = RUN.with(Map.of("image.size", 256, "image.patch", 16, "segmentation.steps", 15));
        var training = new SegmentationTraining(run, List.of(), network, Momentum::new);
        LabelMap mask = LabelMap.generate(256, 256, 2, p -> p == 9000 ? 1 : 0);
        FloatTensor image = mask.oneHot().rows(1, 2);
        training.learnFrom(List.of(new TrainingSample(image, mask)));

        finish(training);

        assertThat(shown)
                .hasSize(60)
                .allMatch(patch -> patch.size() == 32 * 32)
                .filteredOn(patch -> patch.norm() > 0)
                .hasSizeBetween(20, 24);
        assertThat(training.predict(List.of(image))).containsExactly(mask);
    }

    @Test
    void endsWithTheLastWeightsWithoutValidationSamples() {
        SegmentationTraining training = misled(RUN, List.of());

        assertThat(finish(training)).isEmpty();
        assertThat(training.chosenStep()).isEqualTo(STEPS);
        assertThat(training.predict(List.of(RIGHT.get(0).image())))
                .containsExactly(MISLEADING.get(0).labels());
    }

    @Test
    void endsWithTheWeightsThatDidBestOnTheValidationSamples() {
        SegmentationTraining training = misled(RUN, RIGHT);

        assertThat(finish(training)).isEqualTo(Map.of(50L, 1.0, 100L, 0.0, 120L, 0.0));
        assertThat(training.chosenStep()).isEqualTo(50);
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
            assertThat(training.chosenStep()).isEqualTo(undisturbed.chosenStep());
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
                .hasMessageContaining("ADG-603");
        assertThatThrownBy(training::step).hasMessageContainingAll("step 1", "--segmentation-learning-rate", "ADG-603");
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
