package org.asyndgan.segmentation.algorithm.dice;

import java.util.HashMap;
import java.util.Map;
import java.util.stream.IntStream;
import org.asyndgan.imaging.image.ConnectedComponents;
import org.asyndgan.imaging.image.LabelMap;

/**
 * Object-level segmentation metrics.
 *
 * <p>Objects are 8-connected components; touching nuclei count as one, because the labels do not separate them. With S
 * the predicted objects and G the ground-truth objects:
 *
 * <ul>
 *   <li>object Dice = ½ [Σ_S ω_s Dice(s, G(s)) + Σ_G ω_g Dice(g, S(g))], where G(s) overlaps s most and ω is an
 *       object's share of its mask's foreground (Sirinukunwattana et al., GlaS, 2017). An unmatched object scores 0.
 *   <li>AJI, the aggregated Jaccard index: Σ_g |g ∩ S(g)| / (Σ_g |g ∪ S(g)| + Σ unused |s|), where S(g)
 *       has the largest Jaccard index with g (Kumar et al., IEEE TMI 2017).
 * </ul>
 *
 * Both are in [0, 1], and NaN if neither mask has an object.
 */
public record ObjectMetrics(double objectDice, double aggregatedJaccard) {

    /** Compares the objects of two masks. */
    static ObjectMetrics of(boolean[] truth, boolean[] prediction, int height, int width) {
        ConnectedComponents actual = objects(truth, height, width);
        ConnectedComponents found = objects(prediction, height, width);
        if (actual.count() == 0 && found.count() == 0) {
            return new ObjectMetrics(Double.NaN, Double.NaN);
        }
        Map<Long, Integer> overlaps = new HashMap<>();
        for (int p = 0; p < truth.length; p++) {
            if (actual.at(p) > 0 && found.at(p) > 0) {
                overlaps.merge(key(actual.at(p), found.at(p)), 1, Integer::sum);
            }
        }
        double dice = (weightedDice(actual, found, overlaps, true) + weightedDice(found, actual, overlaps, false)) / 2;
        return new ObjectMetrics(dice, aggregatedJaccard(actual, found, overlaps));
    }

    private static double weightedDice(
            ConnectedComponents from, ConnectedComponents to, Map<Long, Integer> overlaps, boolean isFromTruth) {
        double total = IntStream.rangeClosed(1, from.count()).map(from::area).sum();
        double sum = 0;
        for (int a = 1; a <= from.count(); a++) {
            int bestOverlap = 0;
            int bestArea = 0;
            for (int b = 1; b <= to.count(); b++) {
                int overlap = overlaps.getOrDefault(isFromTruth ? key(a, b) : key(b, a), 0);
                if (overlap > bestOverlap) {
                    bestOverlap = overlap;
                    bestArea = to.area(b);
                }
            }
            double dice = 2.0 * bestOverlap / (from.area(a) + bestArea);
            sum += dice * from.area(a) / total;
        }
        return sum;
    }

    private static double aggregatedJaccard(
            ConnectedComponents actual, ConnectedComponents found, Map<Long, Integer> overlaps) {
        boolean[] isUsed = new boolean[found.count() + 1];
        long intersection = 0;
        long union = 0;
        for (int g = 1; g <= actual.count(); g++) {
            int best = 0;
            double bestIndex = 0;
            for (int s = 1; s <= found.count(); s++) {
                int overlap = overlaps.getOrDefault(key(g, s), 0);
                double index = (double) overlap / (actual.area(g) + found.area(s) - overlap);
                if (index > bestIndex) {
                    bestIndex = index;
                    best = s;
                }
            }
            int overlap = best == 0 ? 0 : overlaps.get(key(g, best));
            intersection += overlap;
            union += actual.area(g) + (best == 0 ? 0 : found.area(best)) - overlap;
            isUsed[best] = true;
        }
        for (int s = 1; s <= found.count(); s++) {
            union += isUsed[s] ? 0 : found.area(s);
        }
        return (double) intersection / union;
    }

    private static long key(int actual, int found) {
        return ((long) actual << 32) | found;
    }

    private static ConnectedComponents objects(boolean[] mask, int height, int width) {
        return new ConnectedComponents(LabelMap.generate(height, width, 2, p -> mask[p] ? 1 : 0));
    }
}
