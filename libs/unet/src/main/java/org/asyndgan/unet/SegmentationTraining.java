package org.asyndgan.unet;

import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.LazyList;
import org.asyndgan.base.Prefetcher;
import org.asyndgan.base.Seed;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.TrainingSample;
import org.asyndgan.networks.RunNetworks;
import org.asyndgan.nn.backend.MemoryEstimate;
import org.asyndgan.nn.device.DeviceTraining;
import org.asyndgan.nn.loss.DiceCeLoss;
import org.asyndgan.nn.loss.MarginalLoss;
import org.asyndgan.nn.network.AdamState;
import org.asyndgan.nn.network.Network;
import org.asyndgan.nn.network.Optimizer;
import org.asyndgan.nn.network.Parameters;
import org.asyndgan.nn.network.StateDictionary;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.runtime.checkpoint.NetworkFile;
import org.asyndgan.runtime.checkpoint.Snapshot;
import org.asyndgan.runtime.checkpoint.SnapshotSchedule;
import org.asyndgan.runtime.checkpoint.StateJson;
import org.asyndgan.unet.TrainingSequence.DevicePatch;
import org.asyndgan.unet.dice.SegmentationScorer;

/**
 * Trains and scores one U-Net, using Muon and cross-entropy plus Dice loss.
 *
 * <p>All U-Nets of a run have the same schedule and, unless they are pre-trained, the same initial weights, so their
 * scores differ only by their training data. The same samples give bit-identical results. Images
 * are [C, H, W] in the generator's normalisation, from which the {@link UNetInput} follows. Not thread-safe.
 */
public final class SegmentationTraining implements AutoCloseable {

    /** The number of steps between two validations. */
    public static final int VALIDATE_EVERY = 50;

    private static final String BEST_WEIGHTS = "best-weights";

    private final RunSettings run;
    private final Network network;
    private final Optimizer optimizer;
    private final List<TrainingSample> validation;
    private List<TrainingSample> trainedOn = List.of();
    private List<Source> sources = List.of();
    private long step;
    private OptionalDouble validationDice = OptionalDouble.empty();
    private long bestStep;
    private double bestDice = -1;
    private float[] bestWeights = {};

    /**
     * Opens the run's U-Net; call {@link #learnFrom} before the first step.
     *
     * @param validation real samples that are scored every 50 steps and after the last step. Training ends with the
     *     best-scoring weights, or with the last weights if no validation sample has any foreground
     */
    public SegmentationTraining(RunSettings run, List<TrainingSample> validation) {
        this(
                run,
                validation,
                new RunNetworks(run)
                        .uNet()
                        .open(new Seed(run.seed()).at("unet weights").value()),
                new RunNetworks(run).uNet()::optimizer);
    }

    SegmentationTraining(
            RunSettings run,
            List<TrainingSample> validation,
            Network network,
            Function<Parameters, Optimizer> optimizer) {
        this.run = run;
        this.network = network;
        this.optimizer = optimizer.apply(network.parameters());
        this.validation = validation.stream().anyMatch(TrainingSample::hasForeground) ? validation : List.of();
    }

    /**
     * Opens a U-Net that was trained elsewhere, to score or save it.
     *
     * @param weights all parameters, [P]
     * @param samples some of the samples that it was trained on or is meant for, at least one
     */
    public static SegmentationTraining finished(RunSettings run, FloatTensor weights, List<TrainingSample> samples) {
        var uNet = new SegmentationTraining(run, List.of());
        uNet.trainedOn = samples;
        uNet.advanceTo(run.segmentation().steps(), weights.toArray());
        return uNet;
    }

    /** The random weights with which every U-Net of a run starts, [P]. */
    public static FloatTensor initialWeights(RunSettings run) {
        try (var uNet = new SegmentationTraining(run, List.of())) {
            return uNet.weights();
        }
    }

    /**
     * Returns this share of some weights [P] plus the remaining share of the {@link #initialWeights}. Their windows are
     * dropped, because a training set that is not trusted may have cut off real tissue.
     */
    public static FloatTensor shrunk(RunSettings run, FloatTensor weights, double share) {
        try (var uNet = new SegmentationTraining(run, List.of())) {
            return UnitWindows.cleared(weights.times(share).plus(1 - share, uNet.weights()), uNet.parameters());
        }
    }

    /** Returns the weights in a file, [P], or throws {@link IllegalArgumentException} if they do not fit the run's U-Net. */
    public static FloatTensor weightsIn(NetworkFile file, RunSettings run) {
        try (var uNet = new SegmentationTraining(run, List.of())) {
            StateDictionary.assign(uNet.parameters(), file.tensors());
            return uNet.weights();
        }
    }

    /** The memory needed for training, excluding the samples. */
    public static MemoryEstimate memory(RunSettings run) {
        int side = new RunNetworks(run).uNetFrame().rows();
        return new RunNetworks(run).uNet().memory(run.segmentation().batchSize(), side, side);
    }

    /**
     * Sets the training samples, which before the first step also decide the {@link UnitWindows}. The list is not copied, so
     * it may read from disk, but it must be thread-safe.
     *
     * @throws IllegalArgumentException if it is empty
     */
    public void learnFrom(List<TrainingSample> samples) {
        if (step == 0) {
            UnitWindows.measure(run, samples, network.parameters());
        }
        learnFrom(samples, List.of());
    }

    /**
     * Replaces {@link #learnFrom} for a pre-trained U-Net. It sees the same patches of
     * {@code samples} as a U-Net without pre-training. If those lack a class that it was pre-trained on, each step
     * also takes a batch of the pre-training samples, because the U-Net would otherwise forget the class.
     *
     * @param weights the result of training on {@code pretraining}; ignored if a snapshot has been recovered
     */
    public void fineTune(float[] weights, List<TrainingSample> pretraining, List<TrainingSample> samples) {
        if (step == 0) {
            assign(weights);
        }
        learnFrom(samples, pretraining);
    }

    /** Sets the training samples, and others from which each step also takes a batch if they have further classes. */
    void learnFrom(List<TrainingSample> samples, List<TrainingSample> others) {
        if (samples.isEmpty()) {
            throw new IllegalArgumentException("There are no samples to train the U-Net on");
        }
        var own = new TrainingSequence(run, samples);
        var rehearsed = others.isEmpty() ? own : new TrainingSequence(run, others);
        openSources(own.classes().containsAll(rehearsed.classes()) ? List.of(own) : List.of(own, rehearsed));
        trainedOn = LazyList.concat(List.of(others, samples));
    }

    private void openSources(List<TrainingSequence> sequences) {
        var input = new UNetInput(run, network.parameters());
        int size = run.segmentation().batchSize();
        sources = sequences.stream()
                .map(sequence -> new Source(
                        sequence,
                        new Prefetcher<>(position -> sequence.augmented(position, input), size),
                        new Prefetcher<>(position -> sequence.forDevice(position, input), size)))
                .toList();
    }

    /** Other weights may have other windows, so the patches that were prepared ahead are dropped. */
    private void assign(float[] weights) {
        network.parameters().assign(weights);
        openSources(sources.stream().map(Source::sequence).toList());
    }

    /**
     * Takes one optimiser step.
     *
     * @return the mean loss of its batches before the step
     * @throws CodedException ADG-303 if the training has diverged
     */
    public double step() {
        network.parameters().zeroGradients();
        double loss = 0;
        for (Source source : sources) {
            loss += network.onDevice()
                    .map(device -> learnOnDevice(device, source))
                    .orElseGet(() -> learnOnHost(source));
        }
        optimizer.step(new RunNetworks(run)
                .segmentationRate()
                .at(step, run.segmentation().steps()));
        step++;
        requireFinite(Double.isFinite(loss));
        selectWeights(step - 1);
        return loss / sources.size();
    }

    /** Takes the remaining steps, and reports the count after each. */
    public void finish(LongConsumer steps) {
        while (!isFinished()) {
            step();
            steps.accept(step);
        }
    }

    private double learnOnDevice(DeviceTraining device, Source source) {
        List<DevicePatch> batch = batchOf(source.devicePatches());
        return device.learnSegmentation(
                batch.stream().map(DevicePatch::sample).toList(),
                batch.stream().map(DevicePatch::hosts).toList());
    }

    private double learnOnHost(Source source) {
        List<TrainingSample> batch = batchOf(source.hostPatches());
        FloatTensor logits = network.forward(FloatTensor.stack(images(batch)));
        DiceCeLoss.Result loss = MarginalLoss.evaluate(
                logits,
                classesOfPixels(batch),
                batch.stream().map(sample -> sample.unlabelled().hosts()).toList());
        network.accumulateGradients(loss.gradient());
        return loss.value();
    }

    private <T> List<T> batchOf(Prefetcher<T> patches) {
        int size = run.segmentation().batchSize();
        return IntStream.range(0, size)
                .mapToObj(row -> patches.get(step * size + row))
                .toList();
    }

    /** Continues at a later step with weights that were trained elsewhere, and validates them like its own. */
    public void advanceTo(long laterStep, float[] weights) {
        assign(weights);
        long previousStep = step;
        step = laterStep;
        selectWeights(previousStep);
    }

    private void selectWeights(long previousStep) {
        validationDice = OptionalDouble.empty();
        if (step / VALIDATE_EVERY > previousStep / VALIDATE_EVERY || isFinished()) {
            keepIfBest();
        }
        if (isFinished()) {
            network.parameters().assign(bestWeights);
        }
    }

    private void keepIfBest() {
        float[] weights = finiteWeights();
        if (!validation.isEmpty()) {
            double dice = diceOf(validation);
            validationDice = OptionalDouble.of(dice);
            if (dice <= bestDice) {
                return;
            }
            bestDice = dice;
        }
        bestStep = step;
        bestWeights = weights;
    }

    private float[] finiteWeights() {
        float[] weights = network.parameters().values();
        requireFinite(FloatTensor.adopt(weights, weights.length).isFinite());
        return weights;
    }

    private void requireFinite(boolean isFinite) {
        if (!isFinite) {
            throw new CodedException(
                    ErrorCode.TRAINING_DIVERGED,
                    "The U-Net diverged at step " + step
                            + ": its loss or a weight is not finite. A restart would repeat"
                            + " this; start a new run with a lower segmentation.learningRate in the run file.");
        }
    }

    /** Optimiser steps taken so far. */
    public long steps() {
        return step;
    }

    public boolean isFinished() {
        return step >= run.segmentation().steps();
    }

    /** Returns the mean validation Dice in [0, 1]; empty unless the last step ran a validation. */
    OptionalDouble validationDice() {
        return validationDice;
    }

    /** Returns the current weights with what they were trained on, all that a prediction needs, and more metadata. */
    public NetworkFile file(TrainingSet.Kind kind, Map<String, String> more) {
        Map<String, String> metadata = new TreeMap<>(more);
        metadata.put(ModelFiles.KIND, kind.name());
        metadata.put("step", Long.toString(bestStep));
        if (!trainedOn.isEmpty()) {
            metadata.put(BrightnessRange.METADATA, StateJson.write(BrightnessRange.of(trainedOn)));
        }
        return NetworkFile.of("segmentation", run, network.parameters(), metadata);
    }

    /** A copy of the current weights, [P]. Throws ADG-303 if one is not finite. */
    public FloatTensor weights() {
        return FloatTensor.adopt(finiteWeights(), network.parameters().count());
    }

    public Parameters parameters() {
        return network.parameters();
    }

    /**
     * Captures everything that the next step depends on, apart from samples and settings.
     *
     * @throws CodedException ADG-303 if a weight is not finite
     */
    public Snapshot<?> snapshot() {
        float[] weights = finiteWeights();
        float[] best = bestWeights;
        AdamState moments = optimizer.state();
        return Snapshot.of(new UNetState(step, moments.steps(), bestStep, bestDice))
                .with(Snapshot.WEIGHTS, () -> weights)
                .with(BEST_WEIGHTS, () -> best)
                .with(moments);
    }

    /** Resumes from the latest snapshot, if there is one. */
    public void recover(SnapshotSchedule snapshots) {
        snapshots.latest(UNetState.class).ifPresent(saved -> {
            step = saved.state().step();
            bestStep = saved.state().bestStep();
            bestDice = saved.state().bestDice();
            bestWeights = saved.tensor(BEST_WEIGHTS);
            assign(saved.tensor(Snapshot.WEIGHTS));
            optimizer.restore(saved.adam(saved.state().optimizerSteps()));
        });
    }

    /** The most likely class of every pixel of one batch, averaged over the flips of the run's symmetry. */
    public List<LabelMap> predict(List<FloatTensor> images) {
        return new Segmenter(run, network).predict(images);
    }

    /** Scores the network on all test cases and on those of each site. */
    public UNetScore score(TrainingSet set, TestSet test) {
        float[] weights = network.parameters().values();
        return test.scoreWith(set, trainedOn.size(), copy -> copy.assign(weights));
    }

    /** The Dice over the pooled pixels of some samples. */
    public double diceOf(List<TrainingSample> truth) {
        SegmentationScorer scorer = TestSet.scorer(run);
        for (List<TrainingSample> part :
                LazyList.partition(truth, run.segmentation().batchSize())) {
            List<TrainingSample> batch = List.copyOf(part);
            List<LabelMap> found = predict(images(batch));
            for (int i = 0; i < found.size(); i++) {
                scorer.add("", batch.get(i).labels(), batch.get(i).unlabelled(), found.get(i));
            }
        }
        return scorer.score().dice();
    }

    private static List<FloatTensor> images(List<TrainingSample> samples) {
        return samples.stream().map(TrainingSample::image).toList();
    }

    private static int[] classesOfPixels(List<TrainingSample> batch) {
        return batch.stream()
                .flatMapToInt(sample -> IntStream.range(0, sample.labels().size())
                        .map(p -> sample.unlabelled().isUnknown(p)
                                ? DiceCeLoss.IGNORED
                                : sample.labels().at(p)))
                .toArray();
    }

    @Override
    public void close() {
        network.close();
    }

    /** The patches of one list of samples, which supplies one batch per step. */
    private record Source(
            TrainingSequence sequence, Prefetcher<TrainingSample> hostPatches, Prefetcher<DevicePatch> devicePatches) {}

    /** The optimiser has taken fewer steps than the schedule if a site has missed a round. */
    record UNetState(long step, long optimizerSteps, long bestStep, double bestDice) {}
}
