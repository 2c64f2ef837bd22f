package org.asyndgan.core.generator;

import java.util.HashMap;
import java.util.Map;
import org.asyndgan.core.protocol.SiteId;

/**
 * Tells a slow site from an absent one, by how long an async run has to wait for it.
 *
 * <p>A site's timeout is four times the interval between its last two answers, between 30 seconds and one hour. The
 * run's deadline, if it has one, replaces it. All times are in seconds on one monotonic clock. Not thread-safe.
 */
final class AnswerTimeouts {

    private static final double MIN_SECONDS = 30;
    private static final double MAX_SECONDS = 3600;
    private static final double INTERVALS = 4;

    private final double deadline;
    private final double start;
    private final Map<SiteId, Double> lastAnswers = new HashMap<>();
    private final Map<SiteId, Double> intervals = new HashMap<>();

    AnswerTimeouts(double deadline, double start) {
        this.deadline = deadline;
        this.start = start;
    }

    void answered(SiteId site, double now) {
        intervals.put(site, now - lastAnswers.getOrDefault(site, start));
        lastAnswers.put(site, now);
    }

    double of(SiteId site) {
        double usual = INTERVALS * intervals.getOrDefault(site, 0.0);
        return deadline > 0 ? deadline : Math.max(MIN_SECONDS, Math.min(MAX_SECONDS, usual));
    }
}
