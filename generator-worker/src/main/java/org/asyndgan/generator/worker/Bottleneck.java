package org.asyndgan.generator.worker;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.asyndgan.protocol.SiteId;

/**
 * Measures how much each site slows the run down, and names the site that limits it. Not thread-safe.
 *
 * <p>In a window of length T, the generator is idle for a time w_j while it awaits site j. With m as the lower median
 * of w, the site's slowdown is T / (T − max(0, w_j − m)). This estimates the most that the run could gain if the site
 * kept up with the median site; the gain is smaller if a second site is also slow.
 */
final class Bottleneck {

    private static final long MIN_WINDOW_NANOS = 10_000_000_000L;
    private static final int MIN_FOLDS_PER_SITE = 4;
    private static final double MIN_SLOWDOWN_TO_NAME = 1.5;

    /** The named site's slowdown counts this many times, so that noise does not change the verdict in each window. */
    private static final double HYSTERESIS = 1.2;

    private Map<SiteId, Long> idleNanos = new HashMap<>();
    private Optional<SiteId> limiting = Optional.empty();
    private long windowNanos;
    private int folds;

    /** Adds elapsed time, of which the generator spent {@code idle} waiting. */
    void elapsed(long nanos, long idle, Set<SiteId> awaited) {
        windowNanos += nanos;
        awaited.forEach(site -> idleNanos.computeIfPresent(site, (same, sum) -> sum + idle));
    }

    /** Counts a step's gradients. Returns each joined site's slowdown (1 or more) if the step ends a window. */
    Map<SiteId, Double> stepped(int gradients, Set<SiteId> sites) {
        Map<SiteId, Double> slowdowns = new TreeMap<>();
        folds += gradients;
        if (sites.equals(idleNanos.keySet())) {
            if (windowNanos < MIN_WINDOW_NANOS || folds < MIN_FOLDS_PER_SITE * sites.size()) {
                return slowdowns;
            }
            long[] sorted = sites.stream().mapToLong(idleNanos::get).sorted().toArray();
            for (SiteId site : sites) {
                long excess = Math.max(0, idleNanos.get(site) - sorted[(sorted.length - 1) / 2]);
                slowdowns.put(site, (double) windowNanos / Math.max(1, windowNanos - excess));
            }
            Map<SiteId, Double> scores = new TreeMap<>(slowdowns);
            limiting.ifPresent(site -> scores.computeIfPresent(site, (same, score) -> score * HYSTERESIS));
            limiting = scores.entrySet().stream()
                    .filter(score -> score.getValue() >= MIN_SLOWDOWN_TO_NAME)
                    .max(Map.Entry.comparingByValue())
                    .map(Map.Entry::getKey);
        }
        // The first step and a change of membership also start a window, so that the sites' times are comparable.
        idleNanos = sites.stream().collect(Collectors.toMap(site -> site, site -> 0L));
        windowNanos = 0;
        folds = 0;
        return slowdowns;
    }

    /** The site that limited the run in the latest complete window. */
    Optional<SiteId> limiting() {
        return limiting;
    }
}
