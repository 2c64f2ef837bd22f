package org.asyndgan.protocol;

import java.util.Optional;
import org.asyndgan.base.FloatTensor;

/**
 * A site's reply to the {@link RoundNetwork} with this round and revision.
 *
 * @param score only for the first and the final network, if the site has enough patients
 * @param update only in a round of fine-tuning, if the site's staff have agreed to send weights
 * @param keptModel the {@link RoundNetwork#checksum} of the final model. With {@link #NO_MODEL} in the last round, the site has left early
 * @param sendsWeights whether the site fine-tunes, so that the trainer need not wait for weights that never come
 */
public record RoundReply(
        int round,
        int revision,
        Optional<SiteScore> score,
        Optional<Update> update,
        long keptModel,
        boolean sendsWeights) {

    public static final long NO_MODEL = -1;

    /** Creates a reply that confirms no final model. */
    public RoundReply(int round, int revision, Optional<SiteScore> score, Optional<Update> update) {
        this(round, revision, score, update, NO_MODEL, update.isPresent());
    }

    /** Creates a reply that only tells the trainer not to wait. */
    public static RoundReply empty(int round, int revision) {
        return new RoundReply(round, revision, Optional.empty(), Optional.empty());
    }

    /** Returns a copy that says whether the site fine-tunes. */
    public RoundReply withSendsWeights(boolean sends) {
        return new RoundReply(round, revision, score, update, keptModel, sends);
    }

    /**
     * A site's fine-tuned U-Net.
     *
     * @param patients the number of its training patients, at least 1
     * @param weights all parameters, [P]; the trainer must check their values
     */
    public record Update(int patients, FloatTensor weights) {
        public Update {
            if (patients < 1) {
                throw new IllegalArgumentException("An update claims " + patients + " patients, but needs at least 1");
            }
        }
    }
}
