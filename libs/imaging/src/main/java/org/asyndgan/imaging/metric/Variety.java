package org.asyndgan.imaging.metric;

import java.util.Arrays;
import java.util.List;

/**
 * The diversity of synthetic images relative to real ones; it detects mode collapse.
 *
 * <p>Diversity is the median nearest-neighbour distance of {@link RandomFeatures}, each divided by its standard
 * deviation over the real images. It falls with sample size, so compare sets of equal size.
 */
public final class Variety {

    private Variety() {}

    /**
     * The ratio of synthetic to real diversity.
     *
     * @param real features of at least two images
     * @param synthetic features of at least two images
     * @return 0 if synthetic images are duplicates, about 1 if they vary like real ones; 1 if the real diversity is 0
     */
    public static double of(List<double[]> real, List<double[]> synthetic) {

        double ofReal = nearest(KernelDistance.standardised(real, real));
        return ofReal == 0 ? 1 : nearest(KernelDistance.standardised(synthetic, real)) / ofReal;
    }

    /** The median nearest-neighbour distance. */
    private static double nearest(List<double[]> all) {
        double[] nearest = new double[all.size()];
        for (int i = 0; i < nearest.length; i++) {
            nearest[i] = Double.POSITIVE_INFINITY;
            for (int j = 0; j < nearest.length; j++) {
                if (i != j) {
                    nearest[i] = Math.min(nearest[i], distance(all.get(i), all.get(j)));
                }
            }
        }
        Arrays.sort(nearest);
        return nearest[nearest.length / 2];
    }

    private static double distance(double[] a, double[] b) {
        double sum = 0;
        for (int i = 0; i < a.length; i++) {
            sum += (a[i] - b[i]) * (a[i] - b[i]);
        }
        return Math.sqrt(sum);
    }
}
