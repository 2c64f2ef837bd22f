package org.asyndgan.discriminator.stage;

import java.util.Optional;
import org.asyndgan.base.ErrorCode;

/** Everything that determines a site's {@linkplain SiteStage#next next stage} in one run. */
public record Facts(Recorded recorded, Observed observed) {

    /**
     * What the site's audit log says.
     *
     * @param isApproved whether an approval covers the run file and the site's current settings and files
     * @param isInRounds whether the data set is published, and the site takes part in the rounds
     */
    public record Recorded(
            boolean isOpen,
            boolean isDeclined,
            Optional<Pause> pause,
            boolean isApproved,
            Commitment commitment,
            boolean isInRounds) {}

    /**
     * What only the worker sees.
     *
     * @param wasPaused whether a pause has begun and ended while the site held its images. Files may have been deleted in it
     */
    public record Observed(
            Optional<Obstacle> obstacle,
            Optional<ErrorCode> failure,
            boolean wasPaused,
            Optional<OtherWork> otherWork,
            DenoiserState denoiser) {

        public static final Observed NOTHING = new Observed(
                Optional.empty(), Optional.empty(), /* wasPaused= */ false, Optional.empty(), DenoiserState.UNKNOWN);

        public Observed with(Obstacle found) {
            return new Observed(Optional.of(found), failure, wasPaused, otherWork, denoiser);
        }

        public Observed with(ErrorCode error) {
            return new Observed(obstacle, Optional.of(error), wasPaused, otherWork, denoiser);
        }

        public Observed with(OtherWork work) {
            return new Observed(obstacle, failure, wasPaused, Optional.of(work), denoiser);
        }

        public Observed with(DenoiserState state) {
            return new Observed(obstacle, failure, wasPaused, otherWork, state);
        }

        public Observed afterPause() {
            return new Observed(obstacle, failure, /* wasPaused= */ true, otherWork, denoiser);
        }
    }

    /** What the work on the run has just found. */
    public enum DenoiserState {
        UNKNOWN,
        IN_TRAINING,
        /** Its training is over, or the site uses none. */
        READY
    }
}
