package org.asyndgan.discriminator.worker;

import java.time.Duration;
import java.time.Instant;
import org.asyndgan.protocol.ParticipationState;

/**
 * A cached review, with the counters of the site's history from before the files were read.
 *
 * @param retries the number of temporary refusals directly before this review
 */
record Reviewed(SiteRuns.Review review, long resumptions, long approvals, Instant at, int retries) {

    private static final Duration MIN_BACKOFF = Duration.ofSeconds(5);
    private static final int MAX_DOUBLINGS = 7;

    boolean isRetryDue(Instant now) {
        return isTemporary() && now.isAfter(at.plus(MIN_BACKOFF.multipliedBy(1L << Math.min(retries, MAX_DOUBLINGS))));
    }

    int nextRetries() {
        return isTemporary() ? retries + 1 : 0;
    }

    /** Whether the site has left only until it can load its data again. */
    boolean isTemporary() {
        return review instanceof SiteRuns.Refusal refusal
                && refusal.participation().is(ParticipationState.LEFT);
    }
}
