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
        double[] deviations = deviations(real);
        double ofReal = nearest(real, deviations);
        return ofReal == 0 ? 1 : nearest(synthetic, deviations) / ofReal;
    }

    private static double[] deviations(List<double[]> all) {
        double[] deviations = new double[all.get(0).length];
        Arrays.setAll(deviations, i -> {
            double mean = all.stream().mapToDouble(one -> one[i]).average().orElseThrow();
            return Math.sqrt(all.stream()
                    .mapToDouble(one -> (one[i] - mean) * (one[i] - mean))
                    .average()
                    .orElseThrow());
        });
        return deviations;
    }

    /** The median nearest-neighbour distance. */
    private static double nearest(List<double[]> all, double[] deviations) {
        double[] nearest = new double[all.size()];
        for (int i = 0; i < nearest.length; i++) {
            nearest[i] = Double.POSITIVE_INFINITY;
            for (int j = 0; j < nearest.length; j++) {
                if (i != j) {
                    nearest[i] = Math.min(nearest[i], distance(all.get(i), all.get(j), deviations));
                }
            }
        }
        Arrays.sort(nearest);
        return nearest[nearest.length / 2];
    }

    private static double distance(double[] a, double[] b, double[] deviations) {
        double sum = 0;
        for (int i = 0; i < a.length; i++) {
            double difference = deviations[i] == 0 ? 0 : (a[i] - b[i]) / deviations[i];
            sum += difference * difference;
        }
        return Math.sqrt(sum);
    }
}
