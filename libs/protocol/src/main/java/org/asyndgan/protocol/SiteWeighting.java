package org.asyndgan.protocol;

import java.util.Map;
import java.util.TreeMap;

/** The weighting of sites: the mixture weights π in the paper's objective. */
public enum SiteWeighting {
    /** π_j = n_j / N, the site's share of all real images, as in the paper. */
    IMAGES,
    /** π_j = 1 / number of sites, as in the paper's reference implementation. */
    EQUAL;

    /**
     * The weights of sites with these image counts; they sum to 1.
     *
     * @param images n_j, each at least 1
     */
    public Map<SiteId, Double> weigh(Map<SiteId, Integer> images) {
        double total = images.values().stream().mapToLong(Integer::longValue).sum();
        Map<SiteId, Double> weights = new TreeMap<>();
        images.forEach((site, count) -> weights.put(site, this == EQUAL ? 1.0 / images.size() : count / total));
        return weights;
    }
}
