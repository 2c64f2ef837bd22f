package org.asyndgan.generator.algorithm.folding;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.asyndgan.protocol.BatchId;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteId;

/**
 * Assigns the batches of an async run so that site j receives the share π_j of them, whatever its speed.
 *
 * <p>Batches are assigned in the order of a smooth weighted round robin. With S the staleness limit, scheduling pauses while
 *
 * <ul>
 *   <li>the next site already has its part π_j of S / 3 open batches (at least one), or
 *   <li>another batch could age an open one beyond S, so that no gradient of a joined site is dropped.
 * </ul>
 *
 * The site that is slowest relative to its share therefore sets the pace. A site that has had less than its share of
 * the run, because it joined late or was away, gets twice as many turns until it has caught up. That also evens out the
 * position in the round, which is not saved. Not thread-safe.
 */
final class FairScheduler {

    private static final double CATCH_UP = 2;

    private final RunSettings run;
    private final Map<SiteId, Double> credits = new HashMap<>();

    FairScheduler(RunSettings run) {
        this.run = run;
    }

    /** Returns up to {@code max} new batches for the active sites. The caller must open all of them. */
    List<BatchId> assign(RunState state, long max) {
        Map<SiteId, Double> shares = state.shares(run.weighting());
        int staleness = run.allowedStaleness(state.members().size());
        long room = shares.isEmpty() ? 0 : Math.min(max, room(state, shares, staleness));
        credits.keySet().retainAll(shares.keySet());
        Map<SiteId, Integer> added = new HashMap<>();
        List<BatchId> batches = new ArrayList<>();
        while (batches.size() < room) {
            Map<SiteId, Double> rates = rates(state, shares, added);
            SiteId site = Collections.max(
                    rates.keySet(), Comparator.comparingDouble(s -> credits.getOrDefault(s, 0.0) + rates.get(s)));
            int before = added.getOrDefault(site, 0);
            long maxOpen = Math.max(1, Math.round(shares.get(site) * staleness / RunSettings.STALENESS_PER_OPEN_BATCH));
            if (state.openOf(site).size() + before >= maxOpen) {
                break;
            }
            rates.forEach((other, rate) -> {
                credits.merge(other, rate, Double::sum);
                credits.merge(site, -rate, Double::sum);
            });
            added.put(site, before + 1);
            batches.add(new BatchId(site, state.nextSequence(site) + before));
        }
        return batches;
    }

    /** The number of batches that may be added so that the oldest open one is in time even if it is answered last. */
    private static long room(RunState state, Map<SiteId, Double> shares, int staleness) {
        var ages = state.foldable(staleness).stream()
                .filter(batch -> shares.containsKey(batch.site()))
                .mapToLong(batch -> state.version().step() - state.generatedAt(batch))
                .summaryStatistics();
        return staleness + 1 - Math.max(0, ages.getMax()) - ages.getCount();
    }

    /** Each site's turns per round: its share, or more if it is over one batch behind. */
    private static Map<SiteId, Double> rates(RunState state, Map<SiteId, Double> shares, Map<SiteId, Integer> added) {
        Map<SiteId, Double> rates = new TreeMap<>();
        Map<SiteId, Long> counts = new HashMap<>();
        for (SiteId site : shares.keySet()) {
            Member member = state.members().get(site);
            counts.put(
                    site, state.contribution(member).gradients() + member.open().size() + added.getOrDefault(site, 0));
        }
        long total = counts.values().stream().mapToLong(Long::longValue).sum();
        shares.forEach(
                (site, share) -> rates.put(site, counts.get(site) + 1 < share * total ? CATCH_UP * share : share));
        return rates;
    }
}
