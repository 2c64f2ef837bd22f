package org.asyndgan.unet;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.asyndgan.base.EvenlySpaced;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.LazyList;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.TrainingSample;
import org.asyndgan.imaging.image.Unlabelled;
import org.asyndgan.nn.backend.MemoryEstimate;
import org.asyndgan.protocol.RunSettings;

/** One site's part of FedAvg. It keeps its optimiser from round to round. Not thread-safe. */
public final class FineTuning implements AutoCloseable {

    private static final int MIN_BATCH_SIZE = 4;
    private static final int MAX_REHEARSED_SAMPLES = 256;

    private final RunSettings run;
    private final RoundSchedule schedule;
    private final List<TrainingSample> samples;
    private final SegmentationTraining training;
    private int round;

    /** Opens a U-Net with exactly these settings, for experiments. A real site uses {@link #atSite}. */
    public FineTuning(RunSettings run, RoundSchedule schedule, List<TrainingSample> samples) {
        this.run = run.with("segmentation.steps", schedule.steps());
        this.schedule = schedule;
        this.samples = samples;
        this.training = new SegmentationTraining(this.run, List.of());
        training.learnFrom(samples);
    }

    /**
     * Opens a U-Net with strong augmentation and batches of at least four, whatever the run file says.
     *
     * @param secretSeed decides the order and augmentation of the samples, so the centre must not know it
     */
    public static FineTuning atSite(RunSettings run, List<TrainingSample> samples, long secretSeed) {
        var changes = new HashMap<>(
                SampleAugmentation.parse(run.segmentation().augmentation()).changes());
        changes.putAll(SampleAugmentation.STRONG.changes());
        RunSettings enforced = withMinBatchSize(run)
                .with("seed", secretSeed)
                .with("segmentation.augmentation", new SampleAugmentation(changes).toString());
        return new FineTuning(enforced, RoundSchedule.of(run), samples);
    }

    private static RunSettings withMinBatchSize(RunSettings run) {
        return run.with(
                "segmentation.batchSize",
                Math.max(MIN_BATCH_SIZE, run.segmentation().batchSize()));
    }

    /** The memory that a site needs in the rounds: one U-Net that learns, and one that predicts. */
    public static MemoryEstimate memory(RunSettings run) {
        return SegmentationTraining.memory(withMinBatchSize(run)).plus(SegmentationTraining.memory(run));
    }

    /** Starts a round, counted from 1, with these weights [P]. A recovered snapshot from within that round is continued instead. */
    public void begin(int next, FloatTensor weights) {
        round = next;
        if (training.steps() <= schedule.start(round)) {
            training.advanceTo(schedule.start(round), weights.toArray());
        }
    }

    /**
     * Keeps the classes that the site does not label from being forgotten. Each step then also takes a batch in which
     * a U-Net with these weights [P] has labelled them.
     */
    public void rehearse(FloatTensor weights) {
        List<Supplier<TrainingSample>> rehearsed = new ArrayList<>();
        try (var teacher = SegmentationTraining.finished(run, weights, samples)) {
            for (int index : EvenlySpaced.of(new LazyList<>(samples.size(), i -> i), MAX_REHEARSED_SAMPLES)) {
                TrainingSample sample = samples.get(index);
                if (!sample.unlabelled().hosts().isEmpty()) {
                    LabelMap predicted =
                            teacher.predict(List.of(sample.image())).get(0);
                    rehearsed.add(() -> completed(samples.get(index), predicted));
                }
            }
        }
        training.learnFrom(
                samples, new LazyList<>(rehearsed.size(), i -> rehearsed.get(i).get()));
    }

    /** A class that is not predicted stays unlabelled, so that a weak teacher cannot teach its absence. */
    private static TrainingSample completed(TrainingSample sample, LabelMap predicted) {
        LabelMap known = sample.labels();
        LabelMap labels = LabelMap.generate(
                known.height(),
                known.width(),
                known.classes(),
                p -> sample.unlabelled().annotatedAs(predicted.at(p)) == known.at(p) ? predicted.at(p) : known.at(p));
        int[] pixels = labels.histogram();
        Map<Integer, Integer> hosts = new TreeMap<>(sample.unlabelled().hosts());
        hosts.keySet().removeIf(k -> pixels[k] > 0);
        return new TrainingSample(
                sample.image(),
                labels,
                new Unlabelled(hosts, sample.unlabelled().pixelsOrNull()));
    }

    /** The round that was begun last; 0 before the first. */
    public int round() {
        return round;
    }

    public boolean isRoundOver() {
        return training.steps() >= schedule.start(round + 1);
    }

    /** Takes the remaining steps of the round, and returns the weights, [P]. */
    public FloatTensor finishRound() {
        while (!isRoundOver()) {
            training.step();
        }
        return training.weights();
    }

    /** The U-Net, for single steps and snapshots. It is closed with this object. */
    public SegmentationTraining training() {
        return training;
    }

    @Override
    public void close() {
        training.close();
    }
}
