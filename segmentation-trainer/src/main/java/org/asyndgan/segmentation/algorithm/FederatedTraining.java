package org.asyndgan.segmentation.algorithm;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.asyndgan.imaging.dataset.TrainingSample;
import org.asyndgan.nn.backend.MemoryEstimate;
import org.asyndgan.protocol.ExchangedBytes;
import org.asyndgan.protocol.RunSettings;

/**
 * Trains a run's U-Net by federated averaging (FedAvg, McMahan et al. 2017), in one process.
 *
 * <p>Every site takes as many steps as it would alone, and keeps its Adam moments. After every {@link #LOCAL_STEPS}
 * steps, and after the last, the weights are averaged in proportion to the sites' sample counts. Initial weights,
 * schedule and model selection are those of any other U-Net of the run. Not thread-safe.
 */
public final class FederatedTraining implements AutoCloseable {

    /** Steps per round. It divides the validation interval. */
    public static final int LOCAL_STEPS = 10;

    private final SegmentationTraining global;
    private final List<Site> sites = new ArrayList<>();
    private final Map<String, ExchangedBytes> exchanged = new TreeMap<>();

    /** Opens one U-Net for each site that has training samples, and one for their average. */
    public FederatedTraining(RunSettings run, SegmentationData data) {
        List<TrainingSample> all = data.training();
        global = new SegmentationTraining(run, data.validation());
        global.learnFrom(all);
        new TreeMap<>(data.trainingBySite()).forEach((name, samples) -> {
            // Sites augment independently. They can compute the initial weights from the seed, so those are not sent.
            var local = new SegmentationTraining(run.with("seed", run.seed() ^ sites.size()), List.of());
            local.parameters().assign(global.parameters().values());
            local.learnFrom(samples);
            sites.add(new Site(name, local, (float) samples.size() / all.size()));
        });
    }

    /** The memory needed for training, excluding the samples. */
    public static MemoryEstimate memory(RunSettings run, int sites) {
        MemoryEstimate each = SegmentationTraining.memory(run);
        return Collections.nCopies(sites, each).stream().reduce(each, MemoryEstimate::plus);
    }

    /** Takes one step at every site, and returns the weighted mean of their losses. */
    public double step() {
        double loss = 0;
        for (Site site : sites) {
            loss += site.weight * site.training.step();
        }
        SegmentationTraining any = sites.get(0).training;
        if (any.steps() % LOCAL_STEPS == 0 || any.isFinished()) {
            global.advanceTo(any.steps(), average());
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
            exchanged.merge(
                    site.name,
                    new ExchangedBytes((long) Float.BYTES * sent.length, (long) Float.BYTES * mean.length, 1),
                    ExchangedBytes::plus);
        }
        sites.forEach(site -> site.training.parameters().assign(mean));
        return mean;
    }

    /** The averaged U-Net as of the latest round, for scoring. It is closed with this object. */
    public SegmentationTraining global() {
        return global;
    }

    /** Counts the weights exchanged so far, by site name. */
    public Map<String, ExchangedBytes> exchanged() {
        return new TreeMap<>(exchanged);
    }

    @Override
    public void close() {
        global.close();
        sites.forEach(site -> site.training.close());
    }

    private record Site(String name, SegmentationTraining training, float weight) {}
}
