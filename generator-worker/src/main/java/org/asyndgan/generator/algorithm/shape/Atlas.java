package org.asyndgan.generator.algorithm.shape;

import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.IntToDoubleFunction;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.asyndgan.base.Seed;
import org.asyndgan.imaging.image.LabelMap;

/**
 * The mean shape of some organs in n cases, and how each case differs from it. Immutable.
 *
 * <p>The cases are aligned by the centroid and spread of these organs, and then {@linkplain Registration registered}.
 * Averaging their distance maps gives the mean shape. For a new one, each case gets a weight of about ±1/√n. The weights mix
 * a position and size ({@link PoseModel}) and one smooth deformation of all organs ({@link Deformations}), so that these
 * keep their neighbours. Each voxel of the new mask is then traced back to the mean shape, and takes the class there.
 */
final class Atlas {

    /** The key of the map of all organs together. */
    static final int UNION = 0;

    /** The maps of one case have at most as many cells as this many single maps. */
    private static final int MAX_MAPS = 8;

    /** A grid extends beyond the typical member by this share of its length on each side, to hold the others too. */
    private static final double MARGIN = 1.0 / 12;

    /** A point that lies this many pixels inside the union, but in no organ, is in a gap that averaging has opened. */
    private static final double GAP_DEPTH = 0.25;

    /** For bodies, and in masks of more voxels, only every fourth voxel of a row is evaluated, and those between if they differ. */
    private static final int MAX_DENSE_VOXELS = 1 << 22;

    private static final int SPARSE_STRIDE = 4;

    final PoseModel poses;

    private final double[] spacing;
    private final Detail detail;
    private final boolean isVolume;

    private final Pose mean;
    private final Deformations deformations;

    /** The organs that at least two members have, smallest first. */
    private final int[] classes;

    private final DistanceMap[] maps;
    private final DistanceMap union;

    /** Learns from two or more members; {@code spacing} is the size of a voxel in pixels. */
    Atlas(List<AtlasMember> members, double[] spacing, Detail detail) {
        this.detail = detail;
        this.spacing = spacing;
        this.isVolume = members.stream().anyMatch(member -> member.frame().spread(0) > 0.5);
        this.poses = new PoseModel(members);
        this.mean = poses.mean;
        int[] shared = IntStream.range(1, LabelMap.MAX_CLASSES)
                .filter(k -> having(members, k).size() > 1)
                .toArray();
        Lattice grid = gridAround(members, UNION, isVolume ? detail.volumeCells : detail.pictureCells);
        List<VectorField> velocities = Registration.velocities(grid, spacing, members, mean, shared);
        this.deformations = new Deformations(grid, mean, isVolume, velocities);
        List<VectorField> moves = velocities.stream().map(VectorField::flow).toList();
        this.classes = IntStream.of(shared)
                .boxed()
                .sorted(Comparator.comparingDouble(k -> Statistics.mean(
                        having(members, k), member -> member.volumes().get(k))))
                .mapToInt(k -> k)
                .toArray();
        this.maps =
                IntStream.of(classes).mapToObj(k -> average(members, moves, k)).toArray(DistanceMap[]::new);
        this.union = classes.length == 1 ? maps[0] : average(members, moves, UNION);
    }

    private static List<AtlasMember> having(List<AtlasMember> members, int k) {
        return members.stream().filter(member -> member.maps().containsKey(k)).toList();
    }

    /** A grid that holds the middle member's map on each side, with a margin. */
    private Lattice gridAround(List<AtlasMember> members, int k, int maxCells) {
        double[] min = {0, 0, 0};
        double[] max = {1, 0, 0};
        IntStream.range(isVolume ? 0 : 1, 3).forEach(axis -> {
            double start = Statistics.median(
                    having(members, k),
                    one -> one.pose().moved(axis, one.maps().get(k).grid.min(axis), mean));
            double end = Statistics.median(
                    having(members, k),
                    one -> one.pose().moved(axis, one.maps().get(k).grid.max(axis), mean));
            min[axis] = Math.floor(start - MARGIN * (end - start));
            max[axis] = Math.ceil(end + MARGIN * (end - start));
        });
        return Lattice.over(min, max, spacing, maxCells);
    }

    /** Averages the registered maps of a class. The outline is moved to the mean volume, because averaging shrinks it. */
    private DistanceMap average(List<AtlasMember> members, List<VectorField> moves, int k) {
        Lattice box = gridAround(members, k, detail.mapCells(classes.length));
        float[] values = new float[box.cells];
        float[] totalTrust = new float[box.cells];
        float[] trustInside = new float[box.cells];
        float[] move = new float[3];
        for (AtlasMember member : having(members, k)) {
            VectorField toMember = moves.get(members.indexOf(member));
            DistanceMap map = member.maps().get(k);
            box.forEach((cell, z, y, x) -> {
                toMember.sample(z, y, x, move);
                float trust = member.trust(mean, z + move[0], y + move[1], x + move[2]);
                float distance = (float) member.distance(map, mean, z + move[0], y + move[1], x + move[2]);
                totalTrust[cell] += trust;
                values[cell] += (distance - values[cell]) * trust / totalTrust[cell];
                trustInside[cell] += distance < 0 ? trust : 0;
            });
        }
        // The true volumes are more exact than those on the grid, but do not include what lies beyond the image.
        boolean areWhole = k != UNION
                && having(members, k).stream()
                        .noneMatch(member -> member.maps().get(k).isCut());
        double cells = areWhole
                ? meanVolume(having(members, k), k) / (box.step(0) * box.step(1) * box.step(2))
                : IntStream.range(0, box.cells)
                        .mapToDouble(cell -> trustInside[cell] / totalTrust[cell])
                        .reduce(0, Double::sum);
        return withVolume(box, values, (int) Math.max(1, Math.round(cells)));
    }

    /** The geometric mean of an organ's volume in voxels, with each member scaled to the mean pose. */
    private double meanVolume(List<AtlasMember> members, int k) {
        return StrictMath.exp(Statistics.mean(
                members,
                member -> StrictMath.log(
                        member.volumes().get(k) * mean.size() / member.pose().size())));
    }

    /** Shifts distances so that this many cells are inside. They are sampled between the centres too, as in a new mask. */
    private DistanceMap withVolume(Lattice box, float[] values, int cells) {
        float[] sorted = new float[box.cells];
        SplittableRandom random = new SplittableRandom(0);
        IntToDoubleFunction jitter = axis -> (random.nextDouble() - 0.5) * box.step(axis);
        box.forEach((cell, z, y, x) -> sorted[cell] = box.sample(
                values, z + jitter.applyAsDouble(0), y + jitter.applyAsDouble(1), x + jitter.applyAsDouble(2)));
        Arrays.sort(sorted);
        float level =
                cells >= box.cells ? Math.max(0, sorted[box.cells - 1] + 1) : (sorted[cells - 1] + sorted[cells]) / 2;
        for (int cell = 0; cell < values.length; cell++) {
            values[cell] -= level;
        }
        return new DistanceMap(box, values, spacing);
    }

    boolean has(int k) {
        return IntStream.of(classes).anyMatch(own -> own == k);
    }

    /**
     * Paints new organs over a mask.
     *
     * @param becomes the class to paint for each organ; 0 leaves it out
     */
    void paint(Voxels mask, IntUnaryOperator becomes, Seed signs, SplittableRandom random) {
        double[] weights = poses.weights(signs);
        Pose pose = poses.sample(Pose.ofFrame(mask), weights);
        VectorField toMean = deformations.sample(weights, random);
        double maxSlices = toMean.max(0);
        double maxRows = toMean.max(1);
        BitSet columns = columnsNearOrgans(mask.width, pose, toMean.max(2));
        int[] painted = IntStream.of(classes).map(becomes).toArray();
        int stride = detail == Detail.BODY || mask.labels.length > MAX_DENSE_VOXELS ? SPARSE_STRIDE : 1;
        float[] move = new float[3];
        for (int row = 0; row < mask.depth * mask.height; row++) {
            int slice = row / mask.height;
            double z = pose.moved(0, slice + 0.5, mean);
            double y = pose.moved(1, row % mask.height + 0.5, mean);
            if (Arrays.stream(maps).noneMatch(map -> map.isNear(0, z, maxSlices) && map.isNear(1, y, maxRows))) {
                continue;
            }
            paintRow(mask, row * mask.width, stride, column -> {
                if (!columns.get(column)) {
                    return 0;
                }
                double x = pose.moved(2, column + 0.5, mean);
                toMean.sample(z, y, x, move);
                int organ = organAt(z + move[0], y + move[1], x + move[2]);
                return organ < 0 ? 0 : painted[organ];
            });
        }
    }

    private BitSet columnsNearOrgans(int width, Pose pose, double maxMove) {
        var columns = new BitSet();
        for (int column = 0; column < width; column++) {
            double x = pose.moved(2, column + 0.5, mean);
            columns.set(column, Arrays.stream(maps).anyMatch(map -> map.isNear(2, x, maxMove)));
        }
        return columns;
    }

    private static void paintRow(Voxels mask, int start, int stride, IntUnaryOperator classAt) {
        int previous = -1;
        for (int first = 0; first < mask.width; first += stride) {
            int last = Math.min(mask.width, first + stride) - 1;
            int next = classAt.applyAsInt(last);
            for (int x = first; x <= last; x++) {
                int k = x == last || next == previous ? next : classAt.applyAsInt(x);
                if (k > 0) {
                    mask.labels[start + x] = (byte) k;
                }
            }
            previous = next;
        }
    }

    /** The index of the smallest organ at a point, or -1. A gap between organs that touch goes to the nearest. */
    private int organAt(double z, double y, double x) {
        int nearest = -1;
        double shortest = Double.POSITIVE_INFINITY;
        for (int i = 0; i < maps.length; i++) {
            double distance = maps[i].covers(z, y, x) ? maps[i].at(z, y, x) : shortest;
            if (distance < 0) {
                return i;
            }
            if (distance < shortest) {
                nearest = i;
                shortest = distance;
            }
        }
        return nearest >= 0 && maps.length > 1 && union.at(z, y, x) < -GAP_DEPTH ? nearest : -1;
    }

    /** The number of cells of the registration's grid, and of each distance map. */
    enum Detail {
        /** The fine details of a body's outline identify a patient, and matter little. */
        BODY(2000, 1024, 1 << 14),
        ORGANS(10_000, 4096, 1 << 17);

        private final int volumeCells;
        private final int pictureCells;
        private final int mapCells;

        Detail(int volumeCells, int pictureCells, int mapCells) {
            this.volumeCells = volumeCells;
            this.pictureCells = pictureCells;
            this.mapCells = mapCells;
        }

        int mapCells(int classes) {
            return mapCells / Math.max(MAX_MAPS, classes) * MAX_MAPS;
        }
    }
}
