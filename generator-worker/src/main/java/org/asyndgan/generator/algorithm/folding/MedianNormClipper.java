package org.asyndgan.generator.algorithm.folding;

import java.util.List;
import java.util.stream.Stream;

/**
 * Raises small gradients to the sites' common scale, and clips large ones to a multiple of it. Since the {@link FairScheduler} limits
 * the number of a site's gradients, an honest site gets its share of the influence, and a hostile one not much more.
 *
 * <p>A site's level is the median norm of its recent nonzero gradients. With m the median level of n sites, a gradient of
 * norm g at level l is multiplied by min(4, max(1, m / l), c · m / g), c = min(2, (n - 1) / 2).
 * A high level is only clipped, because it usually belongs to a site whose images are still poor.
 * Among equal shares, one opposing site thus has
 * at most half the combined weight of the others. A minority of sites cannot move m. With fewer than three sites
 * nothing is changed. The norms come from the journal, so a restart changes nothing.
 *
 * @param median m, or 0 if no gradient has been folded
 * @param sites n, the sites with a folded gradient, also those that are away, but not suspended or revoked ones
 */
record MedianNormClipper(double median, int sites) {

    private static final int MIN_SITES = 3;
    private static final double MAX_CAP = 2;

    /** A site's tiny gradients may be mere noise, which must not be raised to the others' scale. */
    private static final double MAX_FACTOR = 4;

    static MedianNormClipper of(RunState state) {
        List<Double> levels = state.members().values().stream()
                .filter(Member::isTrusted)
                .map(member -> member.contribution().norms())
                .filter(norms -> !norms.isEmpty())
                .map(MedianNormClipper::level)
                .toList();
        return new MedianNormClipper(lowerMedian(levels.stream()), levels.size());
    }

    /**
     * Returns the factor of a gradient, in [0, 4]; 0 only if most sites' gradients are 0.
     *
     * @param recentNorms those of the gradient's site
     */
    double factor(double norm, List<Double> recentNorms) {
        if (sites < MIN_SITES || norm == 0) {
            return 1;
        }
        double maxNorm = Math.min(MAX_CAP, (sites - 1) / 2.0) * median;
        double level = level(recentNorms);
        return Math.min(maxNorm / norm, level == 0 ? 1 : Math.clamp(median / level, 1, MAX_FACTOR));
    }

    /** A patch without annotated pixels has no gradient, and does not count. */
    private static double level(List<Double> norms) {
        return lowerMedian(norms.stream().filter(norm -> norm > 0));
    }

    private static double lowerMedian(Stream<Double> values) {
        List<Double> sorted = values.sorted().toList();
        return sorted.isEmpty() ? 0 : sorted.get((sorted.size() - 1) / 2);
    }
}
