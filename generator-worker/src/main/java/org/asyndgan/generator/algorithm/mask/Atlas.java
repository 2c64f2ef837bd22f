package org.asyndgan.generator.algorithm.mask;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.IntToDoubleFunction;
import java.util.function.IntUnaryOperator;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.asyndgan.base.Seed;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.mask.Extent;

/**
 * The mean shape of some organs in n cases, and how each case differs from it. Immutable.
 *
 * <p>The cases are aligned by the centroid and spread of these organs, and then {@linkplain Registration registered}.
 * A new shape is the mean, deformed by a multiple of Σ wᵢvᵢ plus smooth noise, in the pose Σ wᵢpᵢ. With weights wᵢ = ±1/√(n − 1), every
 * case counts equally little and the covariance is the real one. One smooth map moves all organs, so that they keep their
 * neighbours.
 */
final class Atlas {

    /** The key of the map of all organs together. */
    private static final int UNION = 0;

    /** The maps of one case have at most as many cells as this many single maps. */
    private static final int MAX_MAPS = 8;

    /** The share of the mixed velocity that is kept. Noise replaces the rest, which makes members harder to recognise. */
    private static final double GAIN = 0.7;

    /** The random velocity, relative to the real ones and, for cases that are all alike, to the organs' spread. */
    private static final double NOISE = 0.55;

    private static final double MIN_NOISE = 0.015;

    /** In masks of more voxels, only every fourth voxel of a row is evaluated, and those between if they differ. */
    private static final int MAX_DENSE_VOXELS = 1 << 22;

    private final double[] spacing;
    private final Detail detail;
    private final boolean isVolume;
    private final int[] cases;
    private final Pose mean;
    private final List<Trend> centres = new ArrayList<>();
    private final List<Trend> spreads = new ArrayList<>();
    private final Lattice grid;
    private final float[][][] velocities;

    /** The organs that at least two members have, smallest first. */
    private final int[] classes;

    private final DistanceMap[] maps;
    private final DistanceMap union;

    /** Learns from two or more members; {@code spacing} is the size of a voxel in pixels. */
    Atlas(List<Member> members, double[] spacing, Detail detail) {
        this.detail = detail;
        this.spacing = spacing;
        this.isVolume = members.stream().anyMatch(member -> member.frame.spread(0) > 0.5);
        this.cases = members.stream().mapToInt(Member::index).toArray();
        this.mean = new Pose(
                axis -> Statistics.mean(members, member -> member.pose.centre(axis)),
                axis -> Statistics.mean(members, member -> member.pose.spread(axis)));
        IntStream.range(0, 3).forEach(axis -> {
            centres.add(new Trend(members, axis, member -> member.frame.offset(axis, member.pose.centre(axis))));
            spreads.add(new Trend(members, axis, member -> StrictMath.log(member.pose.spread(axis))));
        });
        int[] shared = IntStream.range(1, LabelMap.MAX_CLASSES)
                .filter(k -> having(members, k).size() > 1)
                .toArray();
        this.grid = gridAround(members, UNION, isVolume ? detail.volumeCells : detail.pictureCells);
        this.velocities = Registration.velocities(grid, spacing, members, mean, shared);
        float[][][] moves =
                Arrays.stream(velocities).map(v -> Registration.flow(grid, v)).toArray(float[][][]::new);
        this.classes = IntStream.of(shared)
                .boxed()
                .sorted(Comparator.comparingDouble(
                        k -> Statistics.mean(having(members, k), member -> member.volumes.get(k))))
                .mapToInt(k -> k)
                .toArray();
        this.maps =
                IntStream.of(classes).mapToObj(k -> average(members, moves, k)).toArray(DistanceMap[]::new);
        this.union = classes.length == 1 ? maps[0] : average(members, moves, UNION);
    }

    private static List<Member> having(List<Member> members, int k) {
        return members.stream().filter(member -> member.maps.containsKey(k)).toList();
    }

    /** A grid that holds the middle member's map on each side, with a margin. */
    private Lattice gridAround(List<Member> members, int k, int maxCells) {
        double[] min = {0, 0, 0};
        double[] max = {1, 0, 0};
        IntStream.range(isVolume ? 0 : 1, 3).forEach(axis -> {
            double start = Statistics.median(
                    having(members, k),
                    one -> one.pose.moved(axis, one.maps.get(k).grid.min(axis), mean));
            double end = Statistics.median(
                    having(members, k),
                    one -> one.pose.moved(axis, one.maps.get(k).grid.max(axis), mean));
            min[axis] = Math.floor(start - (end - start) / 12);
            max[axis] = Math.ceil(end + (end - start) / 12);
        });
        return Lattice.over(min, max, spacing, maxCells);
    }

    /** Averages the registered maps of a class. The outline is moved to the mean volume, because averaging shrinks it. */
    private DistanceMap average(List<Member> members, float[][][] moves, int k) {
        Lattice box = gridAround(members, k, detail.mapCells(classes.length));
        float[] values = new float[box.cells];
        float[] total = new float[box.cells];
        float[] inside = new float[box.cells];
        float[] move = new float[3];
        for (Member member : having(members, k)) {
            float[][] own = moves[members.indexOf(member)];
            DistanceMap map = member.maps.get(k);
            box.forEach((cell, z, y, x) -> {
                grid.sample(own, z, y, x, move);
                float trust = member.trust(mean, z + move[0], y + move[1], x + move[2]);
                float distance = (float) member.distance(map, mean, z + move[0], y + move[1], x + move[2]);
                total[cell] += trust;
                values[cell] += (distance - values[cell]) * trust / total[cell];
                inside[cell] += distance < 0 ? trust : 0;
            });
        }
        List<Member> whole = having(members, k).stream()
                .filter(member -> k != UNION && !member.maps.get(k).isCut())
                .toList();
        // The true volumes are more exact than those on the grid, but do not include what lies beyond the image.
        double cells = whole.size() == having(members, k).size()
                ? StrictMath.exp(Statistics.mean(
                                whole,
                                member -> StrictMath.log(member.volumes.get(k) * mean.size() / member.pose.size())))
                        / (box.step(0) * box.step(1) * box.step(2))
                : IntStream.range(0, box.cells)
                        .mapToDouble(cell -> inside[cell] / total[cell])
                        .reduce(0, Double::sum);
        return withVolume(box, values, (int) Math.max(1, Math.round(cells)));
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

    /** The number of parameters of the pose with these signs that lie outside the members' range. */
    long outliers(Seed signs) {
        double[] weights = weights(signs);
        return Stream.concat(centres.stream(), spreads.stream())
                .filter(trend -> trend.isOutlier(weights))
                .count();
    }

    /** A case has the same sign in every atlas, so that a large body gets large organs. */
    private double[] weights(Seed signs) {
        return IntStream.of(cases)
                .mapToDouble(index -> (signs.at(index).value() < 0 ? -1 : 1) / Math.sqrt(cases.length - 1.0))
                .toArray();
    }

    /**
     * Paints new organs over a mask.
     *
     * @param becomes the class to paint for each organ; 0 leaves it out
     */
    void paint(Voxels mask, IntUnaryOperator becomes, Seed signs, SplittableRandom random) {
        double[] weights = weights(signs);
        Pose frame = Pose.ofFrame(mask);
        Pose pose = new Pose(
                axis -> frame.position(axis, centres.get(axis).sample(frame.spread(axis), weights)),
                axis -> StrictMath.exp(spreads.get(axis).sample(frame.spread(axis), weights)));
        float[][] inverse = Registration.flow(grid, inverseVelocity(weights, random));
        int[] painted = IntStream.of(classes).map(becomes).toArray();
        int stride = mask.labels.length > MAX_DENSE_VOXELS ? 4 : 1;
        float[] move = new float[3];
        for (int row = 0; row < mask.depth * mask.height; row++) {
            int slice = row / mask.height;
            double z = pose.moved(0, slice + 0.5, mean);
            double y = pose.moved(1, row % mask.height + 0.5, mean);
            paintRow(mask, row * mask.width, stride, column -> {
                double x = pose.moved(2, column + 0.5, mean);
                grid.sample(inverse, z, y, x, move);
                int organ = organAt(z + move[0], y + move[1], x + move[2]);
                return organ < 0 ? 0 : painted[organ];
            });
        }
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

    private float[][] inverseVelocity(double[] weights, SplittableRandom random) {
        Lattice coarse = grid.coarsened(Math.max(grid.size(1), grid.size(2)) / 6.0);
        float[][] knots = new float[3][coarse.cells];
        for (int i = 0; i < 3 * coarse.cells; i++) {
            knots[i % 3][i / 3] = (float) Statistics.normal(random);
        }
        float[][] noise = grid.resampled(knots, coarse);
        float[][] velocity = new float[3][grid.cells];
        for (int axis = isVolume ? 0 : 1; axis < 3; axis++) {
            grid.smooth(noise[axis], 1);
            removeTrend(noise[axis], axis);
            for (int cell = 0; cell < grid.cells; cell++) {
                double sum = 0;
                double squares = 0;
                for (int i = 0; i < weights.length; i++) {
                    double term = weights[i] * velocities[i][axis][cell];
                    sum += term;
                    squares += term * term;
                }
                // Interpolation has halved the noise.
                double amplitude = 2 * Math.max(NOISE * Math.sqrt(squares), MIN_NOISE * mean.spread(axis));
                velocity[axis][cell] = (float) (amplitude * noise[axis][cell] - GAIN * sum);
            }
        }
        return velocity;
    }

    /** Removes the shift and the stretch along an axis from a field, because the pose already varies as in the real cases. */
    private void removeTrend(float[] field, int axis) {
        double[] offsets = new double[grid.cells];
        double[] sums = new double[4];
        grid.forEach((cell, z, y, x) -> {
            offsets[cell] = mean.offset(axis, axis == 0 ? z : axis == 1 ? y : x);
            double square = Statistics.square(mean.offset(0, z))
                    + Statistics.square(mean.offset(1, y))
                    + Statistics.square(mean.offset(2, x));
            double weight = Math.max(1e-6, 1 - square / 9);
            sums[0] += weight * field[cell];
            sums[1] += weight;
            sums[2] += weight * field[cell] * offsets[cell];
            sums[3] += weight * Math.max(1e-6, offsets[cell] * offsets[cell]);
        });
        for (int cell = 0; cell < field.length; cell++) {
            field[cell] -= (float) (sums[0] / sums[1] + offsets[cell] * sums[2] / sums[3]);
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
        return nearest >= 0 && maps.length > 1 && union.at(z, y, x) < -0.25 ? nearest : -1;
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

    /**
     * The organs of one real case.
     *
     * @param index the number of the case
     * @param pose that of all these organs together
     * @param maps by class, in the voxels of the case
     * @param volumes by class, in voxels
     */
    record Member(int index, Pose pose, Pose frame, Map<Integer, DistanceMap> maps, Map<Integer, Integer> volumes) {

        /** Measures a mask's organs, to which {@code organOf} maps its classes; empty if it maps all to 0. */
        static Optional<Member> of(int index, Voxels mask, IntUnaryOperator organOf, double[] spacing, Detail detail) {
            int[] organs = IntStream.range(0, LabelMap.MAX_CLASSES).map(organOf).toArray();
            Extent all = mask.extent(k -> organs[k] > 0);
            if (all.count() == 0) {
                return Optional.empty();
            }
            Extent[] extents = mask.extents(organs.length, k -> organs[k] > 0 ? organs[k] : -1);
            int[] present = IntStream.range(1, extents.length)
                    .filter(k -> extents[k].count() > 0)
                    .toArray();
            int cells = detail.mapCells(present.length);
            Map<Integer, DistanceMap> maps = new TreeMap<>();
            Map<Integer, Integer> volumes = new TreeMap<>();
            for (int organ : present) {
                maps.put(organ, DistanceMap.of(mask, k -> organs[k] == organ, extents[organ], spacing, cells));
                volumes.put(organ, extents[organ].count());
            }
            maps.put(
                    UNION,
                    present.length == 1
                            ? maps.get(present[0])
                            : DistanceMap.of(mask, k -> organs[k] > 0, all, spacing, cells));
            return Optional.of(new Member(index, Pose.of(all), Pose.ofFrame(mask), maps, volumes));
        }

        /** The value of one of its maps at a point that is given in another pose. */
        double distance(DistanceMap map, Pose from, double z, double y, double x) {
            return map.at(from.moved(0, z, pose), from.moved(1, y, pose), from.moved(2, x, pose));
        }

        /** 1 if such a point is inside its image, and little otherwise. */
        float trust(Pose from, double z, double y, double x) {
            return sees(0, from, z) && sees(1, from, y) && sees(2, from, x) ? 1 : 0.05f;
        }

        private boolean sees(int axis, Pose from, double position) {
            return Math.abs(from.moved(axis, position, pose) - frame.centre(axis)) <= frame.centre(axis);
        }
    }

    /** A parameter of the pose as a linear function of the logarithm of the image's length, and each member's residual. */
    private static final class Trend {

        private final double meanLength;
        private final double meanValue;
        private final double slope;
        private final double[] residuals;

        Trend(List<Member> members, int axis, ToDoubleFunction<Member> value) {
            ToDoubleFunction<Member> length = member -> StrictMath.log(member.frame.spread(axis));
            this.meanLength = Statistics.mean(members, length);
            this.meanValue = Statistics.mean(members, value);
            double covariance = Statistics.mean(
                    members, one -> (length.applyAsDouble(one) - meanLength) * (value.applyAsDouble(one) - meanValue));
            this.slope = covariance / (Statistics.square(Statistics.deviation(members, length)) + 1e-3);
            this.residuals = members.stream()
                    .mapToDouble(member -> value.applyAsDouble(member) - expected(member.frame.spread(axis)))
                    .toArray();
        }

        private double expected(double length) {
            return meanValue + slope * (StrictMath.log(length) - meanLength);
        }

        double sample(double length, double[] weights) {
            return expected(length) + mix(weights);
        }

        boolean isOutlier(double[] weights) {
            double mix = mix(weights);
            return Arrays.stream(residuals).allMatch(one -> one < mix - 1e-6)
                    || Arrays.stream(residuals).allMatch(one -> one > mix + 1e-6);
        }

        private double mix(double[] weights) {
            return IntStream.range(0, weights.length)
                    .mapToDouble(i -> weights[i] * residuals[i])
                    .reduce(0, Double::sum);
        }
    }
}
