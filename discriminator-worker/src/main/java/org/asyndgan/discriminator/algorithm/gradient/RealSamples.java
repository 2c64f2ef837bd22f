package org.asyndgan.discriminator.algorithm.gradient;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import org.asyndgan.base.Prefetcher;
import org.asyndgan.discriminator.algorithm.outgoing.SharedMasks;
import org.asyndgan.discriminator.algorithm.secret.KeyedRandom;
import org.asyndgan.imaging.image.TrainingSample;
import org.asyndgan.protocol.RunSettings;

/** Selects the real samples that D is trained on. The generator cannot influence the selection. */
@FunctionalInterface
public interface RealSamples {

    /** Returns the samples for a step of D, counted from 0. The result is deterministic. */
    List<AugmentedSample> at(long step);

    /**
     * Selects {@code batchSize} samples per step, uniformly and without replacement until all have been used.
     * Those of the next step are read on another thread.
     *
     * @param keyedRandom the site's secret generator for this run, so that no one else can predict the selection
     */
    static RealSamples of(RunSettings run, SharedMasks masks, KeyedRandom keyedRandom) {
        List<String> ids = masks.ids();
        RealSamples direct = step -> {
            RandomGenerator random = keyedRandom.at("real pairs", step);
            List<AugmentedSample> samples = new ArrayList<>();
            Set<Integer> used = new HashSet<>();
            while (samples.size() < run.batchSize()) {
                int index = random.nextInt(ids.size());
                if (used.add(index) || used.size() == ids.size()) {
                    samples.add(augmented(run, masks, ids.get(index), new SplittableRandom(random.nextLong())));
                }
            }
            return samples;
        };
        return new Prefetcher<>(direct::at, 1)::get;
    }

    /** Returns a random patch of a mask's real sample, in a random orientation that the run allows, augmented if enabled. */
    private static AugmentedSample augmented(RunSettings run, SharedMasks masks, String mask, SplittableRandom random) {
        TrainingSample sample =
                masks.sample(masks.randomUse(mask, run.image().symmetry().sample(random), random));
        return AugmentedSample.of(run, sample, random);
    }
}
