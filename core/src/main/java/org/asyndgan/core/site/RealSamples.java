package org.asyndgan.core.site;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import org.asyndgan.core.privacy.KeyedRandom;
import org.asyndgan.core.protocol.MaskUse;
import org.asyndgan.core.protocol.RunSettings;
import org.asyndgan.imaging.dataset.TrainingSample;

/** Chooses the real pairs that D learns from. The generator has no say in it. */
@FunctionalInterface
public interface RealSamples {

    /** The pairs of D's step with this number, from 0; the same ones each time. */
    List<TrainingSample> at(long step);

    /**
     * Draws {@code batchSize} pairs a step, each as likely as another, and none twice while others are left.
     *
     * @param keyedRandom the site's secret stream for this run, so that nobody else can tell which pairs a step has
     */
    static RealSamples of(RunSettings run, SharedMasks masks, KeyedRandom keyedRandom) {
        List<String> ids = masks.ids();
        return step -> {
            RandomGenerator random = keyedRandom.at("real pairs", step);
            List<TrainingSample> pairs = new ArrayList<>();
            Set<Integer> drawn = new HashSet<>();
            while (pairs.size() < run.batchSize()) {
                int index = random.nextInt(ids.size());
                if (drawn.add(index) || drawn.size() == ids.size()) {
                    pairs.add(turned(run, masks, ids.get(index), new SplittableRandom(random.nextLong())));
                }
            }
            return pairs;
        };
    }

    /** The real pair behind a mask, in a random one of the run's symmetries, and augmented if the run says so. */
    static TrainingSample turned(RunSettings run, SharedMasks masks, String mask, SplittableRandom random) {
        TrainingSample pair = masks.pair(
                new MaskUse(mask, run.image().symmetry().sample(random).element()));
        return run.discriminator().augmented()
                ? DiscriminatorAugmentation.sample(random, run.image().size()).pair(pair)
                : pair;
    }
}
