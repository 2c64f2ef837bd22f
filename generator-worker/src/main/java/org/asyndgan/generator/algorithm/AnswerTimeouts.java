package org.asyndgan.generator.algorithm;

import java.util.HashMap;
import java.util.Map;
import org.asyndgan.protocol.SiteId;

/**
 * Tells a slow site from an absent one, by how long an async run has to wait for it.
 *
 * <p>A site's timeout is four times its longest recent interval between answers, between 30 seconds and one hour. An
 * interval of t seconds is forgotten over the next t seconds of answers, so a burst of answers does not shorten the
 * timeout. The intervals are not saved; a resumed run starts with timeouts of ten minutes. A discriminator's first answer may also take that long.
 * The run's deadline, if it has
 * one, replaces all of this. Times are in seconds on one monotonic clock. Not thread-safe.
 */
final class AnswerTimeouts {

    private static final double MIN_SECONDS = 30;
    private static final double STARTING_SECONDS = 600;
    private static final double MAX_SECONDS = 3600;
    private static final double INTERVALS = 4;

    private final double deadline;
    private final double start;
    private final double initial;
    private final Map<SiteId, Double> lastAnswers = new HashMap<>();
    private final Map<SiteId, Double> timeouts = new HashMap<>();

    AnswerTimeouts(double deadline, double start, boolean isResumed) {
        this.deadline = deadline;
        this.start = start;
        this.initial = isResumed ? STARTING_SECONDS : MIN_SECONDS;
    }

    void answered(SiteId site, double now) {
        double latest = INTERVALS * (now - lastAnswers.getOrDefault(site, start));
        double timeout = Math.max(latest, timeouts.getOrDefault(site, initial) - latest);
        timeouts.put(site, Math.clamp(timeout, MIN_SECONDS, MAX_SECONDS));
        lastAnswers.put(site, now);
    }

    double of(SiteId site, boolean isWarmingUp) {
        if (deadline > 0) {
            return deadline;
        }
        return Math.max(isWarmingUp ? STARTING_SECONDS : 0, timeouts.getOrDefault(site, initial));
    }
}
