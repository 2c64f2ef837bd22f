package org.asyndgan.discriminator.approval;

import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;

/** A leaky bucket of new runs: it holds {@link SiteHistory#MAX_UNDECIDED_RUNS}, and loses one per hour. */
final class NewRunLimit {

    private static final double SECONDS_PER_RUN = 3600;

    private double level;
    private Instant updatedAt = Instant.EPOCH;

    void add(AuditEntry seen) {
        Instant at;
        try {
            at = Instant.parse(seen.at());
        } catch (DateTimeParseException e) {
            at = updatedAt;
        }
        level = levelAt(at) + 1;
        updatedAt = at;
    }

    void reset() {
        level = 0;
    }

    boolean isReached(Instant now) {
        return levelAt(now) + 1 > SiteHistory.MAX_UNDECIDED_RUNS;
    }

    /** Uses the absolute difference, so that a clock that was once far ahead does not block the site. */
    private double levelAt(Instant time) {
        return Math.max(0, level - Duration.between(updatedAt, time).abs().toSeconds() / SECONDS_PER_RUN);
    }
}
