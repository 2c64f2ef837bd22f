package org.asyndgan.lab.experiment;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import org.asyndgan.imaging.dataset.TrainingSample;
import org.asyndgan.nn.backend.MemoryEstimate;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.segmentation.algorithm.SegmentationData;
import org.asyndgan.segmentation.algorithm.SegmentationTraining;
import org.asyndgan.segmentation.algorithm.TrainingSet;
import org.asyndgan.segmentation.algorithm.UNetScore;
import org.asyndgan.segmentation.evaluation.Comparison;
import org.asyndgan.segmentation.evaluation.ExperimentSettings;

/**
 * Trains a run's U-Net by federated averaging (FedAvg, McMahan et al. 2017), in one process.
 *
 * <p>The run's steps are divided equally among the sites, so that together they see as many samples as any other U-Net.
 * Each site decays its learning rate over its own steps, and keeps its Adam moments. When all have taken
 * {@link #LOCAL_STEPS} steps, and at the end, the weights are averaged in proportion to the sites' sample counts.
 * Initial weights and model selection are those of any other U-Net of the run. Not thread-safe.
 */
final class FederatedTraining implements AutoCloseable {

    /** Steps per site and round. */
    static final int LOCAL_STEPS = 10;

    private final SegmentationTraining global;
    private final List<Site> sites = new ArrayList<>();
    private final long totalSteps;
    private long step;

    /** Opens one U-Net for each site that has training samples, and one for their average. */
    FederatedTraining(RunSettings run, SegmentationData data) {
        List<TrainingSample> all = data.training();
        global = new SegmentationTraining(run, data.validation());
        global.learnFrom(all);
        totalSteps = run.segmentation().steps();
        int count = data.trainingBySite().size();
        new TreeMap<>(data.trainingBySite()).values().forEach(samples -> {
            // The first sites take the remainder. One that has no turn at all still needs a valid schedule.
            long steps = Math.max(1, (totalSteps + count - 1 - sites.size()) / count);
            // Sites augment independently. They can compute the initial weights from the seed, so those are not sent.
            var local = new SegmentationTraining(
                    run.with("seed", run.seed() ^ sites.size()).with("segmentation.steps", steps), List.of());
            local.parameters().assign(global.parameters().values());
            local.learnFrom(samples);
            sites.add(new Site(local, (float) samples.size() / all.size()));
        });
    }

    /** Fails with ADG-610 if the U-Nets and the real samples do not fit in memory. */
    static void requireMemory(ExperimentSettings settings) {
        MemoryEstimate each = SegmentationTraining.memory(settings.run());
        Collections.nCopies(settings.sites().size(), each).stream()
                .reduce(each, MemoryEstimate::plus)
                .plusImages(SegmentationData.heapBytes(
                        settings.run(), settings.data().sites(), settings.sites()))
                .require();
    }

    /** Trains and scores the federated U-Net, as {@link Comparison#score} does the others. */
    static UNetScore score(RunSettings run, Comparison comparison, LongConsumer steps) {
        try (var federation = new FederatedTraining(run, comparison.real())) {
            while (!federation.global.isFinished()) {
                federation.step();
                steps.accept(federation.step);
            }
            return comparison.evaluate(TrainingSet.FEDAVG, federation.global());
        }
    }

    /** Takes one step at the site whose turn it is, and returns its loss. */
    double step() {
        double loss = sites.get((int) (step % sites.size())).training.step();
        step++;
        if (step % ((long) LOCAL_STEPS * sites.size()) == 0 || step == totalSteps) {
            global.advanceTo(step, average());
        }
        return loss;
    }

    private float[] average() {
        float[] mean = new float[global.parameters().count()];
        for (Site site : sites) {
            float[] sent = site.training.parameters().values();
            for (int i = 0; i < mean.length; i++) {
                mean[i] += site.weight * sent[i];
            }
        }
        sites.forEach(site -> site.training.parameters().assign(mean));
        return mean;
    }

    /** The averaged U-Net as of the latest round, for scoring. It is closed with this object. */
    SegmentationTraining global() {
        return global;
    }

    @Override
    public void close() {
        global.close();
        sites.forEach(site -> site.training.close());
    }

    private record Site(SegmentationTraining training, float weight) {}
}
