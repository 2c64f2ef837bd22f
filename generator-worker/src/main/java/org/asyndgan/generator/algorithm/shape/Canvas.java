package org.asyndgan.generator.algorithm.shape;

import java.util.BitSet;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.asyndgan.imaging.mask.Extent;

/** A new mask with its organs, while lesions are placed in it one by one. They never touch each other. */
final class Canvas {

    static final int MAX_PROBES = 128;

    private static final int PLACEMENTS = 100;

    /** A piece this much smaller than the largest one, and within as many of its standard deviations, is its satellite. */
    private static final double SATELLITE_SHARE = 0.05;

    private static final double SATELLITE_REACH = 3.5;

    /** The distance of a lesion's centre from an edge that cuts it, in its standard deviations. */
    private static final double EDGE_INSET = 0.8;

    private final Voxels mask;
    private final Extent[] hosts;
    private final BitSet taken = new BitSet();
    private final SplittableRandom random;
    private final Piece largest;

    /** The new piece that replaces the template's largest. */
    private final Extent replacement = new Extent();

    Canvas(Voxels mask, int classes, Piece largest, SplittableRandom random) {
        this.mask = mask;
        this.hosts = mask.extents(classes);
        this.largest = largest;
        this.random = random;
    }

    /** The pose to which positions in a host refer: its own, or the image's for the background and a missing host. */
    static Pose reference(Voxels mask, Extent host) {
        return host.count() > 0 ? Pose.of(host) : Pose.ofFrame(mask);
    }

    /**
     * Paints a shape in place of a template's piece, at the first of several random positions where it fits, or the best.
     *
     * @param usual the mean and deviation of the positions of such pieces, as offsets from the {@link #reference}
     * @param isCell whether it is one of many that are spread over the background, and not a lesion
     */
    void place(Shape shape, Piece old, Pose usual, boolean isCell) {
        double[] best = {};
        double lowest = Double.POSITIVE_INFINITY;
        for (int i = 0; i < PLACEMENTS && lowest > tolerance(old, i); i++) {
            double[] centre = position(shape, old, usual, isCell, 1 + Math.max(0, 3.0 * i / PLACEMENTS - 1.5));
            double misfit = misfit(shape, centre, old);
            if (misfit < lowest) {
                lowest = misfit;
                best = centre;
            }
        }
        for (int p :
                shape.paint(mask, best, index -> isFree(index, old) && (!old.isEnclosed || isInterior(index, old)))) {
            mask.forNeighbours(p, taken::set);
            if (old.equals(largest)) {
                replacement.add(mask.coordinate(p, 0), mask.coordinate(p, 1), mask.coordinate(p, 2));
            }
        }
    }

    /** A piece that reached its host's outline may do so again. */
    private static double tolerance(Piece old, int attempt) {
        return (old.isEnclosed ? 0 : 0.05) + 0.05 * attempt / PLACEMENTS;
    }

    private double[] position(Shape shape, Piece old, Pose usual, boolean isCell, double widening) {
        Pose host = reference(mask, hosts[old.host]);
        double[] centre = new double[3];
        for (int axis = 0; axis < 3; axis++) {
            // Cells are spread evenly over the image, whereas lesions thin out towards the ends of their host.
            double noise =
                    widening * (isCell ? Math.sqrt(3) * (2 * random.nextDouble() - 1) : Statistics.normal(random));
            centre[axis] = !isCell && isSatellite(old)
                    ? Pose.of(replacement).position(axis, 1.3 * noise)
                    : host.position(axis, usual.position(axis, noise));
            boolean isAtStart = old.cuts.get(2 * axis);
            boolean isAtEnd = old.cuts.get(2 * axis + 1);
            double inset = EDGE_INSET * old.extent.spread(axis);
            if (mask.length(axis) == 1 || (isAtStart && isAtEnd)) {
                centre[axis] = mask.length(axis) / 2.0;
            } else if ((isAtStart || isAtEnd) && shape.staysAtEdge()) {
                centre[axis] = isAtStart ? inset : mask.length(axis) - inset;
            }
        }
        return centre;
    }

    private boolean isSatellite(Piece old) {
        Pose main = Pose.of(largest.extent);
        return replacement.count() > 0
                && old.volume() < SATELLITE_SHARE * largest.volume()
                && IntStream.range(0, 3)
                        .allMatch(axis -> Math.abs(main.offset(axis, old.extent.centre(axis))) < SATELLITE_REACH);
    }

    /** The share of the probes that are not free, plus a penalty if an attached piece is not on its host's outline. */
    private double misfit(Shape shape, double[] centre, Piece old) {
        int blocked = 0;
        int free = 0;
        int inHost = 0;
        for (double[] probe : shape.probes()) {
            int p = mask.indexAt(centre[0] + probe[0], centre[1] + probe[1], centre[2] + probe[2]);
            if (p >= 0 && isFree(p, old)) {
                free++;
                inHost += mask.labels[p] == old.host ? 1 : 0;
            } else {
                blocked += p < 0 && !old.cuts.isEmpty() && shape.staysAtEdge() ? 0 : 1;
            }
        }
        boolean isDetached = old.host != old.ground && (inHost < 0.1 * free || inHost > 0.6 * free);
        return free == 0 ? 2 : (double) blocked / (blocked + free) + (isDetached ? 0.5 : 0);
    }

    private boolean isFree(int p, Piece old) {
        return !taken.get(p) && (mask.labels[p] == old.host || mask.labels[p] == old.ground);
    }

    private boolean isInterior(int p, Piece old) {
        for (int face = 0; face < 6; face++) {
            int next = mask.beyond(p, face);
            if (next >= 0 && mask.labels[next] != old.ground && old.volume(mask.labels[next]) == 0) {
                return false;
            }
        }
        return true;
    }

    /** A lesion or a clump of cells without a position. */
    interface Shape {

        /** At most {@link #MAX_PROBES} points in it, as offsets from its centre in voxels. */
        List<double[]> probes();

        /** Whether it is placed at the edge of the image if the piece that it replaces touches that edge. */
        default boolean staysAtEdge() {
            return true;
        }

        /** Paints it on free voxels, and returns their indices. */
        int[] paint(Voxels mask, double[] centre, IntPredicate isFree);
    }
}
