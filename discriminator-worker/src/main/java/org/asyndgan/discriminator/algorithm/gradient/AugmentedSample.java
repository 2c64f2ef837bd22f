package org.asyndgan.discriminator.algorithm.gradient;

import java.util.List;
import java.util.SplittableRandom;
import org.asyndgan.base.Seed;
import org.asyndgan.imaging.image.TrainingSample;
import org.asyndgan.nn.device.DeviceSample;
import org.asyndgan.protocol.RunSettings;

/** A sample with the augmentation that is still to be applied to it, in Java or on the engine's device. */
public record AugmentedSample(TrainingSample original, DiscriminatorAugmentation augmentation) {

    public static AugmentedSample unchanged(TrainingSample sample) {
        return new AugmentedSample(sample, DiscriminatorAugmentation.NONE);
    }

    /** Chooses the augmentation at random, if the run has any. */
    static AugmentedSample of(RunSettings run, TrainingSample sample, SplittableRandom random) {
        return run.discriminator().augmented()
                ? new AugmentedSample(
                        sample,
                        DiscriminatorAugmentation.sample(random, run.geometry().patchSize()))
                : unchanged(sample);
    }

    /** Chooses the augmentation of synthetic samples. It depends only on D's step, so replays match. */
    static List<AugmentedSample> synthetic(RunSettings run, List<TrainingSample> samples, long step) {
        SplittableRandom random = new Seed(step).at("synthetic").random();
        return samples.stream().map(sample -> of(run, sample, random)).toList();
    }

    TrainingSample applied() {
        return augmentation.apply(original);
    }

    DeviceSample forDevice() {
        return new DeviceSample(
                original.image(), original.knownLabels(), original.labels().classes(), augmentation::applyOn);
    }
}
