package org.asyndgan.generator.algorithm.mask;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.function.IntPredicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import org.asyndgan.imaging.mask.Extent;

/**
 * A point on the centre line of a real vessel, and the tree beyond it. Not modified after {@link #trace}.
 *
 * <p>The vessel is cut into bands of equal geodesic distance from its thickest part. Each connected part of a band is one
 * point, so a loop is opened where its two sides meet.
 */
final class Branch {

    /** The minimum length of a band, in pixels. */
    private static final double BAND = 4;

    private static final int MAX_CELLS = 1 << 18;

    /** The number of its case. */
    final int index;

    final int label;
    final List<Branch> children = new ArrayList<>();

    /** The offset from its parent, in voxels. */
    final double[] step = new double[3];

    /** The offset from its parent to the centroid of the tree that starts here. */
    final double[] reach = new double[3];

    /** The voxels of that tree. */
    double volume;

    /** In pixels. */
    double radius;

    private final Extent extent = new Extent();

    private Branch(int index, int label) {
        this.index = index;
        this.label = label;
    }

    /** Returns the points of a piece, each before its children. */
    static List<Branch> trace(int index, Piece piece, double[] spacing) {
        Voxels crop = piece.crop();
        DistanceMap depth = DistanceMap.of(crop, k -> k > 0, crop.extent(k -> k > 0), spacing, MAX_CELLS)
                .smoothed();
        ToDoubleFunction<Integer> depthAt =
                p -> depth.at(crop.coordinate(p, 0) + 0.5, crop.coordinate(p, 1) + 0.5, crop.coordinate(p, 2) + 0.5);
        int root = IntStream.range(0, crop.labels.length)
                .filter(p -> crop.labels[p] > 0)
                .boxed()
                .min(Comparator.comparingDouble(depthAt))
                .orElseThrow();
        double band = Math.max(Math.max(BAND, spacing[0]), -depthAt.applyAsDouble(root));
        Map<Integer, Visit> visits = geodesics(crop, root, spacing);
        Map<Integer, Branch> owners = new HashMap<>();
        List<Branch> points = new ArrayList<>();
        for (Visit first : visits.values()) {
            if (!owners.containsKey(first.voxel)) {
                Branch point = new Branch(index, crop.labels[first.voxel]);
                point.claim(
                        crop,
                        first.voxel,
                        owners,
                        p -> (int) (visits.get(p).distance / band) == (int) (first.distance / band));
                if (!points.isEmpty()) {
                    Branch parent = owners.get(first.previous);
                    parent.children.add(point);
                    Arrays.setAll(point.step, axis -> point.extent.centre(axis) - parent.extent.centre(axis));
                }
                double section = point.extent.count() / band;
                point.radius = crop.depth == 1 ? section / 2 : Math.sqrt(section * spacing[0] / Math.PI);
                points.add(point);
            }
        }
        for (int i = points.size() - 1; i >= 0; i--) {
            points.get(i).addUp();
        }
        calibrate(points, crop, spacing);
        return points;
    }

    /** Dijkstra's algorithm; the voxels are in the order of their distance. */
    private static Map<Integer, Visit> geodesics(Voxels mask, int root, double[] spacing) {
        Map<Integer, Visit> visits = new LinkedHashMap<>();
        var queue =
                new PriorityQueue<>(Comparator.comparingDouble(Visit::distance).thenComparingInt(Visit::voxel));
        queue.add(new Visit(root, root, 0));
        while (!queue.isEmpty()) {
            Visit visit = queue.remove();
            if (visits.putIfAbsent(visit.voxel, visit) == null) {
                mask.forNeighbours(visit.voxel, p -> {
                    if (mask.labels[p] > 0 && !visits.containsKey(p)) {
                        double square = 0;
                        for (int axis = 0; axis < 3; axis++) {
                            square += Statistics.square(
                                    (mask.coordinate(p, axis) - mask.coordinate(visit.voxel, axis)) * spacing[axis]);
                        }
                        queue.add(new Visit(
                                /* voxel= */ p, /* previous= */ visit.voxel, visit.distance + Math.sqrt(square)));
                    }
                });
            }
        }
        return visits;
    }

    private void claim(Voxels mask, int start, Map<Integer, Branch> owners, IntPredicate isInBand) {
        Deque<Integer> queue = new ArrayDeque<>(List.of(start));
        while (!queue.isEmpty()) {
            mask.forNeighbours(queue.remove(), p -> {
                if (mask.labels[p] > 0 && isInBand.test(p) && owners.putIfAbsent(p, this) == null) {
                    extent.add(mask.coordinate(p, 0), mask.coordinate(p, 1), mask.coordinate(p, 2));
                    queue.add(p);
                }
            });
        }
    }

    /** Sums up the children. The band at a fork covers several vessels, so it gets the radius of the thickest. */
    private void addUp() {
        volume = extent.count()
                + children.stream().mapToDouble(child -> child.volume).reduce(0, Double::sum);
        Arrays.setAll(
                reach,
                axis -> step[axis]
                        + children.stream()
                                        .mapToDouble(child -> child.volume * child.reach[axis])
                                        .reduce(0, Double::sum)
                                / volume);
        double thickest = children.stream()
                .filter(child -> !child.children.isEmpty())
                .mapToDouble(child -> child.radius)
                .max()
                .orElse(radius);
        radius = Math.min(radius, 1.15 * thickest);
    }

    /** Scales the radii until the painted tree has the real volume, and therefore the real width. */
    private static void calibrate(List<Branch> points, Voxels real, double[] spacing) {
        for (int round = 0; round < 3; round++) {
            BitSet painted = new BitSet();
            for (Branch point : points) {
                double[] end = new double[3];
                double[] start = new double[3];
                Arrays.setAll(end, point.extent::centre);
                Arrays.setAll(start, axis -> end[axis] - point.step[axis]);
                Graft.forTube(real, start, end, point.radius, spacing, painted::set);
            }
            double ratio = points.get(0).volume / painted.cardinality();
            points.forEach(point -> point.radius *= real.depth == 1 ? ratio : Math.sqrt(ratio));
        }
    }

    private record Visit(int voxel, int previous, double distance) {}
}
