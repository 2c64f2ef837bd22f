package org.asyndgan.protocol;

import java.util.Optional;
import java.util.OptionalLong;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.imaging.intensity.IntensityVerdict;

/**
 * A site's reply to the {@link RoundNetwork} with this round and revision.
 *
 * @param score only for the first and the final network, if the site has enough patients
 * @param update only in a round of fine-tuning, if the site's staff have agreed to send weights
 * @param keptModel the {@link RoundNetwork#checksum} of the final model, once the site has stored it
 * @param sendsWeights whether the site fine-tunes, so that the trainer need not wait for weights that never come
 * @param leaves whether the site leaves the rounds early, so that its pending updates must not be used
 * @param intensities only for the first network: how its medians compare with the site's real images
 */
public record RoundReply(
        int round,
        int revision,
        Optional<SiteScore> score,
        Optional<Update> update,
        OptionalLong keptModel,
        boolean sendsWeights,
        boolean leaves,
        IntensityVerdict intensities) {

    /** Creates a reply that confirms no final model. */
    public RoundReply(int round, int revision, Optional<SiteScore> score, Optional<Update> update) {
        this(
                round,
                revision,
                score,
                update,
                OptionalLong.empty(),
                update.isPresent(),
                /* leaves= */ false,
                IntensityVerdict.UNCHECKED);
    }

    /** Creates a reply that only tells the trainer not to wait. */
    public static RoundReply empty(int round, int revision) {
        return new RoundReply(round, revision, Optional.empty(), Optional.empty());
    }

    /** Creates the reply of a site that has stored the final model. */
    public static RoundReply confirming(RoundNetwork model, Optional<SiteScore> score) {
        return new RoundReply(
                model.round(),
                model.revision(),
                score,
                Optional.empty(),
                OptionalLong.of(model.checksum()),
                /* sendsWeights= */ false,
                /* leaves= */ false,
                IntensityVerdict.UNCHECKED);
    }

    /** Creates the reply of a site that leaves early. It names the final round, so no round waits for the site. */
    public static RoundReply leaving(RunSettings run) {
        return new RoundReply(
                run.finalRound(),
                0,
                Optional.empty(),
                Optional.empty(),
                OptionalLong.empty(),
                /* sendsWeights= */ false,
                /* leaves= */ true,
                IntensityVerdict.UNCHECKED);
    }

    /** Returns a copy that says whether the site fine-tunes. */
    public RoundReply withSendsWeights(boolean sends) {
        return new RoundReply(round, revision, score, update, keptModel, sends, leaves, intensities);
    }

    public RoundReply with(IntensityVerdict verdict) {
        return new RoundReply(round, revision, score, update, keptModel, sendsWeights, leaves, verdict);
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
