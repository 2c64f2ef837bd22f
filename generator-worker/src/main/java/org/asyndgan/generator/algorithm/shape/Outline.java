package org.asyndgan.generator.algorithm.shape;

import java.util.Arrays;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.asyndgan.imaging.image.CaseMask;
import org.asyndgan.imaging.mask.Extent;
import org.asyndgan.protocol.RunSettings;

/** The voxels on the outline of one class within the slices, in pixels from the centroid of the mask's labels. Immutable. */
final class Outline {
    /** The outlines of one mask are thinned to this many points together, but none to fewer than the minimum. */
    private static final int MAX_POINTS_PER_MASK = 1 << 14;

    private static final int MIN_POINTS = 1 << 9;

    /** The number of points over which a distance is averaged. */
    private static final int PROBES = 96;

    /** The coordinates of the points, sorted by row. */
    private final float[] rows;

    private final float[] columns;
    private final float[] slices;
    private final int[] probes;

    private Outline(Voxels mask, int[] voxels, Extent origin, double sliceDistance) {
        this.rows = new float[voxels.length];
        this.columns = new float[voxels.length];
        this.slices = new float[voxels.length];
        for (int i = 0; i < voxels.length; i++) {

            slices[i] = (float) ((mask.coordinate(voxels[i], 0) - origin.centre(0)) * sliceDistance);
            rows[i] = (float) (mask.coordinate(voxels[i], 1) - origin.centre(1));
            columns[i] = (float) (mask.coordinate(voxels[i], 2) - origin.centre(2));
        }
        this.probes = thinned(IntStream.range(0, voxels.length).toArray(), PROBES);
    }

    /** The outline of each labelled class that a mask has. */
    static Map<Integer, Outline> byClass(CaseMask packed, RunSettings run) {
        Voxels mask = Voxels.of(packed);
        int firstLabelled = run.classLayout().firstLabelled();
        Extent labels = mask.extent(k -> k >= firstLabelled);
        Map<Integer, IntStream.Builder> traced = trace(mask, labels, firstLabelled);
        Map<Integer, Outline> outlines = new TreeMap<>();
        traced.forEach((k, voxels) -> {
            int[] kept = thinned(voxels.build().toArray(), Math.max(MIN_POINTS, MAX_POINTS_PER_MASK / traced.size()));
            outlines.put(k, new Outline(mask, kept, labels, run.geometry().sliceDistance()));
        });
        return outlines;
    }

    /** The indices of the voxels on each class's outline, sorted by row. */
    private static Map<Integer, IntStream.Builder> trace(Voxels mask, Extent labels, int firstLabelled) {
        Map<Integer, IntStream.Builder> traced = new TreeMap<>();
        if (labels.count() == 0) {
            return traced;
        }
        for (int y = labels.min(1); y < labels.min(1) + labels.length(1); y++) {
            for (int z = labels.min(0); z < labels.min(0) + labels.length(0); z++) {
                for (int x = labels.min(2); x < labels.min(2) + labels.length(2); x++) {
                    int p = mask.index(z, y, x);
                    int k = mask.labels[p];
                    if (k >= firstLabelled && !isInterior(mask, z, y, x)) {
                        traced.computeIfAbsent(k, _ -> IntStream.builder()).add(p);
                    }
                }
            }
        }
        return traced;
    }

    private static boolean isInterior(Voxels mask, int z, int y, int x) {
        int k = mask.at(z, y, x);
        return mask.at(z, y - 1, x) == k
                && mask.at(z, y + 1, x) == k
                && mask.at(z, y, x - 1) == k
                && mask.at(z, y, x + 1) == k;
    }

    /** Takes a random element of each of {@code max} equal parts. A fixed stride could hit only one side of a shape. */
    private static int[] thinned(int[] all, int max) {
        SplittableRandom random = new SplittableRandom(0);
        return all.length <= max
                ? all
                : IntStream.range(0, max)
                        .map(i -> all[(int) ((i + random.nextDouble()) * all.length / max)])
                        .toArray();
    }

    /** The Chamfer distance in pixels: the mean distance from a point of either outline to the nearest of the other. */
    double distance(Outline other) {
        return (meanDistanceTo(other, Double.MAX_VALUE) + other.meanDistanceTo(this, Double.MAX_VALUE)) / 2;
    }

    /** Whether the {@link #distance} is below a limit. Most outlines are ruled out after a few points. */
    boolean isWithin(double limit, Outline other) {
        return meanDistanceTo(other, 2 * limit) < 2 * limit && distance(other) < limit;
    }

    /** Returns early once the result has reached the bound. */
    private double meanDistanceTo(Outline other, double bound) {
        double mean = 0;
        for (int i = 0; i < probes.length && mean < bound; i++) {
            mean += other.distanceFrom(slices[probes[i]], rows[probes[i]], columns[probes[i]]) / probes.length;
        }
        return mean;
    }

    /** Searches upwards and downwards from the point's row, until the rows alone are too far apart. */
    private double distanceFrom(float z, float y, float x) {
        int found = Arrays.binarySearch(rows, y);
        int start = found < 0 ? -found - 1 : found;
        float best = Float.MAX_VALUE;
        for (int step = -1; step <= 1; step += 2) {
            for (int i = step < 0 ? start - 1 : start;
                    i >= 0 && i < rows.length && square(rows[i] - y) < best;
                    i += step) {
                float candidate = square(slices[i] - z) + square(rows[i] - y) + square(columns[i] - x);
                if (candidate < best) {
                    best = candidate;
                }
            }
        }
        return Math.sqrt(best);
    }

    private static float square(float value) {
        return value * value;
    }
}
