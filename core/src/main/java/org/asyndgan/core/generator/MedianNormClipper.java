package org.asyndgan.core.generator;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.asyndgan.core.protocol.SiteId;

/**
 * Clips each gradient to a multiple of the sites' median norm, which limits a hostile site's influence.
 *
 * <p>A site's level is the median norm of its recent gradients. With m the median level of n sites, a gradient of norm
 * g is multiplied by min(1, c · m / g), c = min(2, (n - 1) / 2), so one opposing site has at most half the combined
 * weight of the others. A minority of sites cannot move m. With fewer than three sites nothing is clipped.
 *
 * <p>The norms are not saved, because the journal records the resulting weights. Not thread-safe.
 */
final class MedianNormClipper {

    /** Number of recent norms over which each site's median is taken. */
    private static final int WINDOW = 15;

    private static final int MIN_SITES = 3;
    private static final double MAX_CAP = 2;

    private final Map<SiteId, List<Double>> norms = new TreeMap<>();

    /**
     * Records the norm of a gradient that is about to be folded and returns its clipping factor.
     *
     * @param members the sites whose levels count; the history of other sites is discarded
     * @return a factor in [0, 1]; 0 only if most sites' gradients are 0
     */
    double factor(SiteId site, double norm, Set<SiteId> members) {
        List<Double> kept = norms.computeIfAbsent(site, first -> new ArrayList<>());
        kept.add(norm);
        if (kept.size() > WINDOW) {
            kept.remove(0);
        }
        norms.keySet().retainAll(members);
        if (norms.size() < MIN_SITES) {
            return 1;
        }
        double cap = Math.min(MAX_CAP, (norms.size() - 1) / 2.0);
        double maxNorm = cap
                * median(norms.values().stream().map(MedianNormClipper::median).toList());
        return norm > maxNorm ? maxNorm / norm : 1;
    }

    /** Returns the lower median. */
    private static double median(Collection<Double> values) {
        List<Double> sorted = new ArrayList<>(values);
        Collections.sort(sorted);
        return sorted.get((sorted.size() - 1) / 2);
    }
}
