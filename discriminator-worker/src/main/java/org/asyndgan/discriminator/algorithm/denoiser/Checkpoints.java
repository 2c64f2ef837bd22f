package org.asyndgan.discriminator.algorithm.denoiser;

import java.util.Set;
import java.util.TreeSet;
import java.util.function.ObjLongConsumer;
import org.asyndgan.discriminator.algorithm.copycheck.CopyFinder;

/** The stages of a denoiser's training, for measurements. The guard has not checked these weights, so no site may answer from them. */
public final class Checkpoints {

    private Checkpoints() {}

    /**
     * Trains as a site does, but only up to the last of these steps, and passes on the denoiser of each.
     *
     * @param visitor must not keep or close the denoiser
     * @throws IllegalArgumentException if the training has no checkpoint at one of the steps
     */
    public static void visit(DenoiserPlan plan, Set<Long> steps, ObjLongConsumer<SliceDenoiser> visitor) {
        try (var trainer = new GuardedTrainer(plan, CopyFinder.forDrafts(plan.run(), plan.masks()))) {
            for (long step : new TreeSet<>(steps)) {
                while (trainer.steps() < step && !trainer.isStopped()) {
                    trainer.train();
                }
                visitor.accept(trainer.load(step), step);
            }
        }
    }
}
