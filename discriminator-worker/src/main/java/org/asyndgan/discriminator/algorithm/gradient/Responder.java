package org.asyndgan.discriminator.algorithm.gradient;

import org.asyndgan.protocol.SiteAnswer;
import org.asyndgan.protocol.SyntheticBatch;

/**
 * A network that answers one kind of batch: the discriminator, or the denoiser.
 *
 * <p>The same batches in the same order must give bit-identical answers, because a site repeats them after a restart.
 */
public interface Responder {

    /** Whether {@link #answer} would give a gradient instead of a refusal. */
    boolean accepts(SyntheticBatch batch);

    /** Returns an accepted batch with the images that the centre knows once it has the answer, for the copy check. */
    SyntheticBatch revealedBy(SyntheticBatch batch);

    /** Precomputes part of the answer to an accepted batch. It leaves no trace unless the batch is answered next. */
    default void prepare(SyntheticBatch batch) {}

    /** Returns a gradient, or a refusal if the batch is invalid. Throws ADG-402 once the run's limit is reached. */
    SiteAnswer answer(SyntheticBatch batch);

    /** Uses the idle time after an answer. */
    default void learnAhead() {}

    /** Returns the number of gradients computed so far. */
    long answers();
}
