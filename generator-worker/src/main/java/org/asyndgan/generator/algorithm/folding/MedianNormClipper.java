package org.asyndgan.generator.algorithm.folding;

import java.util.List;
import java.util.stream.Stream;

/**
 * Clips each gradient to a multiple of the sites' median norm. Since the {@link FairScheduler} limits the number of a
 * site's gradients, this limits a hostile site's summed influence.
 *
 * <p>A site's level is the median norm of its recent nonzero gradients. With m the median level of n sites, a gradient of
 * norm g is multiplied by min(1, c · m / g), c = min(2, (n - 1) / 2). Among equal shares, one opposing site thus has
 * at most half the combined weight of the others. A minority of sites cannot move m. With fewer than three sites
 * nothing is clipped. The norms come from the journal, so a restart changes nothing.
 *
 * @param median m, or 0 if no gradient has been folded
 * @param sites n, the sites with a folded gradient, also those that are away, but not suspended or revoked ones
 */
record MedianNormClipper(double median, int sites) {

    private static final int MIN_SITES = 3;
    private static final double MAX_CAP = 2;

    static MedianNormClipper of(RunState state) {
        List<Double> levels = state.members().values().stream()
                .filter(Member::isTrusted)
                .map(member -> member.contribution().norms())
                .filter(norms -> !norms.isEmpty())
                // A patch without annotated pixels has no gradient.
                .map(norms -> lowerMedian(norms.stream().filter(norm -> norm > 0)))
                .toList();
        return new MedianNormClipper(lowerMedian(levels.stream()), levels.size());
    }

    /** Returns the clipping factor in [0, 1]; 0 only if most sites' gradients are 0. */
    double factor(double norm) {
        double maxNorm = Math.min(MAX_CAP, (sites - 1) / 2.0) * median;
        return sites >= MIN_SITES && norm > maxNorm ? maxNorm / norm : 1;
    }

    private static double lowerMedian(Stream<Double> values) {
        List<Double> sorted = values.sorted().toList();
        return sorted.isEmpty() ? 0 : sorted.get((sorted.size() - 1) / 2);
    }
}
