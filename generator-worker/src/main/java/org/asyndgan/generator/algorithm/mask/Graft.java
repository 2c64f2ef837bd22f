package org.asyndgan.generator.algorithm.mask;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.IntConsumer;
import java.util.function.IntPredicate;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.asyndgan.base.EvenlySpaced;

/**
 * A new vessel tree, whose branches come from different cases.
 *
 * <p>It follows a real tree, but at each fork, and at intervals between forks, it continues with a similar branch of another
 * case, turned into the same direction. It is painted as tubes along connected centre lines, so it neither tears nor changes
 * its width.
 */
final class Graft implements Canvas.Shape {

    /** After this many consecutive points from one case, the branch is exchanged. */
    private static final int MAX_RUN = 6;

    private static final int CANDIDATES = 48;

    /** An exchange that would change the tree's volume by a larger share waits for the next point. */
    private static final double MAX_LOSS = 0.12;

    /** The angles, in radians, by which a branch tries to avoid an obstacle before it ends. */
    private static final double[] DETOURS = {0, 0.4, -0.4, 0.8, -0.8, 1.3, -1.3};

    private final Branch root;
    private final List<Branch> stock;
    private final double[] spacing;
    private final SplittableRandom random;
    private final double angle;
    private final List<double[]> probes = new ArrayList<>();

    /** Starts at the root of a real tree; {@code stock} has the points of all trees by ascending volume. */
    Graft(Branch root, List<Branch> stock, double[] spacing, SplittableRandom random) {
        this.root = root;
        this.stock = stock;
        this.spacing = spacing;
        this.random = random;
        this.angle = 0.2 * Statistics.normal(random);
        List<double[]> points = new ArrayList<>();
        Deque<Tip> tips = new ArrayDeque<>(List.of(firstTip(new double[3])));
        while (!tips.isEmpty()) {
            Tip tip = tips.remove();
            double[] end = tip.end(0);
            points.add(end);
            tip.branch.children.forEach(child -> tips.add(new Tip(child, end, angle, 0)));
        }
        probes.addAll(EvenlySpaced.of(points, Canvas.MAX_PROBES));
    }

    private Tip firstTip(double[] centre) {
        return new Tip(root, moved(centre, root.reach, angle, -1), angle, MAX_RUN);
    }

    @Override
    public List<double[]> probes() {
        return probes;
    }

    /** A tree has only the volume that the image shows, so nearly all of it must lie inside. */
    @Override
    public double inset(Piece old, int axis) {
        return 0.45 * old.extent.length(axis);
    }

    @Override
    public int[] paint(Voxels mask, double[] centre, IntPredicate isFree) {
        Map<Integer, Integer> painted = new TreeMap<>();
        Deque<Tip> tips = new ArrayDeque<>(List.of(firstTip(centre)));
        while (!tips.isEmpty()) {
            Tip tip = tips.remove();
            double[] detours = DoubleStream.of(DETOURS)
                    .filter(detour -> centreLine(tip.start, tip.end(detour))
                            .mapToInt(at -> mask.indexAt(at[0], at[1], at[2]))
                            .allMatch(p -> p >= 0 && isFree.test(p)))
                    .limit(1)
                    .toArray();
            // A root that is not free moves on along its main branch.
            if (detours.length == 0 && painted.isEmpty()) {
                tip.branch.children.stream()
                        .max(Comparator.comparingDouble(child -> child.volume))
                        .ifPresent(child -> tips.add(new Tip(child, tip.end(0), tip.angle, MAX_RUN)));
            }
            for (double detour : detours) {
                double[] end = tip.end(detour);
                forTube(
                        mask,
                        tip.start,
                        end,
                        tip.branch.radius,
                        spacing,
                        p -> painted.putIfAbsent(p, tip.branch.label));
                tip.branch.children.forEach(child -> tips.add(next(tip, child, end, tip.angle + detour)));
            }
        }
        int[] voxels = painted.keySet().stream().mapToInt(p -> p).filter(isFree).toArray();
        IntStream.of(voxels).forEach(p -> mask.labels[p] = painted.get(p).byteValue());
        return voxels;
    }

    /** Continues with the child, or with another case's branch. That is smaller than the parent, so the tree ends. */
    private Tip next(Tip parent, Branch child, double[] start, double turn) {
        if (parent.run < MAX_RUN && parent.branch.children.size() == 1) {
            return new Tip(child, start, turn, parent.run + 1);
        }
        int found = Collections.binarySearch(stock, child, Comparator.comparingDouble(branch -> branch.volume));
        int middle = found < 0 ? -found - 1 : found;
        Branch best = child;
        double lowest = Double.POSITIVE_INFINITY;
        for (Branch other :
                stock.subList(Math.max(0, middle - CANDIDATES), Math.min(stock.size(), middle + CANDIDATES))) {
            double mismatch = mismatch(child, other) + 0.2 * random.nextDouble();
            if (other.index != child.index && other.volume < parent.branch.volume && mismatch < lowest) {
                best = other;
                lowest = mismatch;
            }
        }
        if (best.equals(child) || Math.abs(best.volume - child.volume) > MAX_LOSS * root.volume) {
            return new Tip(child, start, turn, MAX_RUN);
        }
        return new Tip(best, start, turn + direction(child.reach) - direction(best.reach), 1);
    }

    private double mismatch(Branch one, Branch other) {
        double length = StrictMath.hypot(one.reach[1], one.reach[2]);
        double gap = StrictMath.hypot(
                (one.reach[0] - other.reach[0]) * spacing[0],
                length - StrictMath.hypot(other.reach[1], other.reach[2]));
        return 2 * Statistics.logRatio(one.volume, other.volume)
                + Statistics.logRatio(one.radius, other.radius)
                + gap / (1 + StrictMath.hypot(length, one.reach[0] * spacing[0]))
                + (one.label == other.label ? 0 : 2);
    }

    private static double direction(double[] offset) {
        return StrictMath.atan2(offset[2], offset[1]);
    }

    /** Adds an offset to a point, after rotating it within the slices and scaling it. */
    private static double[] moved(double[] point, double[] offset, double angle, double factor) {
        double cosine = factor * StrictMath.cos(angle);
        double sine = factor * StrictMath.sin(angle);
        return new double[] {
            point[0] + factor * offset[0],
            point[1] + cosine * offset[1] - sine * offset[2],
            point[2] + sine * offset[1] + cosine * offset[2]
        };
    }

    /** Points that are at most half a voxel apart along each axis. */
    private static Stream<double[]> centreLine(double[] start, double[] end) {
        double[] offset = {end[0] - start[0], end[1] - start[1], end[2] - start[2]};
        int steps = 1 + (int) (2 * DoubleStream.of(offset).map(Math::abs).max().orElseThrow());
        return IntStream.rangeClosed(0, steps).mapToObj(i -> moved(start, offset, 0, (double) i / steps));
    }

    /** Visits the voxels of a tube with round ends, some repeatedly. They are connected even if it is thinner than a voxel. */
    static void forTube(
            Voxels mask, double[] start, double[] end, double radius, double[] spacing, IntConsumer visitor) {
        int slices = (int) Math.ceil(radius / spacing[0]);
        int pixels = (int) Math.ceil(radius);
        centreLine(start, end).forEach(at -> {
            for (int z = -slices; z <= slices; z++) {
                for (int y = -pixels; y <= pixels; y++) {
                    for (int x = -pixels; x <= pixels; x++) {
                        int p = mask.indexAt(at[0] + z, at[1] + y, at[2] + x);
                        double square = Statistics.square(z * spacing[0])
                                + Statistics.square(y + 0.5 - at[1] % 1)
                                + Statistics.square(x + 0.5 - at[2] % 1);
                        if (p >= 0 && (square <= radius * radius || (z == 0 && y == 0 && x == 0))) {
                            visitor.accept(p);
                        }
                    }
                }
            }
        });
    }

    /** A real point that is to be added at the end of a new branch, as number {@code run} from its case. */
    private static final class Tip {
        private final Branch branch;
        private final double[] start;
        private final double angle;
        private final int run;

        Tip(Branch branch, double[] start, double angle, int run) {
            this.branch = branch;
            this.start = start;
            this.angle = angle;
            this.run = run;
        }

        double[] end(double detour) {
            return moved(start, branch.step, angle + detour, 1);
        }
    }
}
