package org.asyndgan.unet.dice;

import java.util.Arrays;
import java.util.IntSummaryStatistics;
import java.util.stream.IntStream;
import org.asyndgan.imaging.image.DistanceTransform;

/**
 * The 95th percentile Hausdorff distance of two masks, in two or three dimensions.
 *
 * <p>HD95(A, B) = max(P₉₅{d(a, ∂B) : a ∈ ∂A}, P₉₅{d(b, ∂A) : b ∈ ∂B}). The boundary ∂A is the foreground pixels with a
 * 4-neighbour (in a volume, a 6-neighbour) in the background or outside the image; d is the Euclidean distance between
 * pixel centres. Percentiles are interpolated linearly.
 *
 * <p>Two empty masks give NaN. One empty mask gives the image diagonal, so an empty prediction is never rewarded.
 */
final class SurfaceDistance {

    private static final double SHARE = 0.95;

    private SurfaceDistance() {}

    /**
     * Computes the distance in the unit of the spacing.
     *
     * @param first [slices, height, width], row-major, as is {@code second}
     * @param spacing the distances between slices, rows and columns
     */
    static double hausdorff95(boolean[] first, boolean[] second, int height, int width, double[] spacing) {
        int[] a = outline(first, height, width);
        int[] b = outline(second, height, width);
        if (a.length == 0 || b.length == 0) {
            int slices = first.length / (height * width);
            double diagonal = Math.hypot(height * spacing[1], width * spacing[2]);
            return a.length == b.length ? Double.NaN : Math.hypot(diagonal, slices == 1 ? 0 : slices * spacing[0]);
        }
        return Math.max(directed(a, b, height, width, spacing), directed(b, a, height, width, spacing));
    }

    /** Returns the positions of the boundary, ascending. */
    private static int[] outline(boolean[] mask, int height, int width) {
        int plane = height * width;
        return IntStream.range(0, mask.length)
                .filter(p -> mask[p]
                        && !(isInner(mask, p, 1, width)
                                && isInner(mask, p, width, height)
                                && (plane == mask.length || isInner(mask, p, plane, mask.length / plane))))
                .toArray();
    }

    /** Whether both neighbours along one axis are foreground. */
    private static boolean isInner(boolean[] mask, int position, int stride, int length) {
        int index = position / stride % length;
        return index > 0 && index < length - 1 && mask[position - stride] && mask[position + stride];
    }

    /** Transforms one slice of the bounding box at a time, so that no distance map of the whole volume is needed. */
    private static double directed(int[] from, int[] to, int height, int width, double[] spacing) {
        int plane = height * width;
        IntSummaryStatistics rows = both(from, to).map(p -> p % plane / width).summaryStatistics();
        IntSummaryStatistics columns = both(from, to).map(p -> p % width).summaryStatistics();
        int boxHeight = rows.getMax() - rows.getMin() + 1;
        int boxWidth = columns.getMax() - columns.getMin() + 1;
        int[] inBox = both(from, to)
                .map(p -> (p % plane / width - rows.getMin()) * boxWidth + p % width - columns.getMin())
                .toArray();
        int[] slices = Arrays.stream(from).map(p -> p / plane).toArray();
        double[] nearest = new double[from.length];
        Arrays.fill(nearest, Double.POSITIVE_INFINITY);
        int next = 0;
        while (next < to.length) {
            int slice = to[next] / plane;
            boolean[] marked = new boolean[boxHeight * boxWidth];
            for (; next < to.length && to[next] / plane == slice; next++) {
                marked[inBox[from.length + next]] = true;
            }
            double[] squared = DistanceTransform.squared(marked, boxHeight, boxWidth, spacing[1], spacing[2]);
            for (int i = 0; i < from.length; i++) {
                double across = (slices[i] - slice) * spacing[0];
                nearest[i] = Math.min(nearest[i], squared[inBox[i]] + across * across);
            }
        }
        double[] distances = Arrays.stream(nearest).map(Math::sqrt).sorted().toArray();
        double place = SHARE * (distances.length - 1);
        int below = (int) place;
        int above = Math.min(distances.length - 1, below + 1);
        return distances[below] + (place - below) * (distances[above] - distances[below]);
    }

    private static IntStream both(int[] first, int[] second) {
        return IntStream.concat(Arrays.stream(first), Arrays.stream(second));
    }
}
