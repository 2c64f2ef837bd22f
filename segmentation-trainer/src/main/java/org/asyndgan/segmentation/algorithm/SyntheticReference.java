package org.asyndgan.segmentation.algorithm;

import java.util.List;
import org.asyndgan.base.EvenlySpaced;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.LazyList;
import org.asyndgan.imaging.dataset.TrainingSample;
import org.asyndgan.protocol.RoundNetwork;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.unet.FineTuning;
import org.asyndgan.unet.SegmentationTraining;

/** The synthetic data set as the reference of the rounds, because the centre has no other images. */
public record SyntheticReference(RunSettings run, List<TrainingSample> samples) implements RoundCoordinator.Reference {

    private static final int SCORED_BATCHES = 16;

    @Override
    public double dice(FloatTensor weights) {
        List<Integer> indices = EvenlySpaced.of(
                new LazyList<>(samples.size(), i -> i),
                SCORED_BATCHES * run.segmentation().batchSize());
        // Averaging over flips would cost up to four times as much.
        RunSettings withoutFlips = run.with("image.symmetry", "NONE");
        try (var uNet = SegmentationTraining.finished(withoutFlips, weights, samples)) {
            return uNet.diceOf(new LazyList<>(indices.size(), i -> samples.get(indices.get(i))));
        }
    }

    @Override
    public FloatTensor fineTuned(RoundNetwork network) {
        try (var tuning = FineTuning.atSite(run, samples, run.seed())) {
            tuning.begin(network.round(), network.weights());
            return tuning.finishRound();
        }
    }
}
