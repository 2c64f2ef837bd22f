package org.asyndgan.protocol;

/**
 * One site's part in a run. All shares are in [0, 1].
 *
 * @param planned π_j among all sites that have ever joined
 * @param actual its share of the summed weight of all folded gradients, before clipping
 * @param clipped in async mode, its share of the gradients' summed norms after scaling and clipping; otherwise {@code actual}
 * @param dataset its share of the synthetic data set's masks; 0 if its status forbids their use or it was never learnt
 */
public record SiteShare(double planned, double actual, double clipped, double dataset) {

    public SiteShare {
        for (double share : new double[] {planned, actual, clipped, dataset}) {
            if (!(share >= 0 && share <= 1)) {
                throw new IllegalArgumentException("A site's share " + share + " is outside [0, 1]");
            }
        }
    }
}
