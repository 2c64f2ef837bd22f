package org.asyndgan.generator.algorithm.shape;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.SplittableRandom;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.asyndgan.base.EvenlySpaced;
import org.asyndgan.base.Seed;

/**
 * A new lesion: a weighted sum of the signed distance maps of lesions from several cases.
 *
 * <p>The donors are aligned by their principal axes within the slices, and mirrored at random. The n donors are weighted by
 * 1/n ± g/√n: a gain g of 0 would give their smooth mean, and 1 keeps the variance of their outlines. There is one map per
 * layer. A layer is a class and all classes further in, so that a core stays within its rim. Blending smooths, so noise is
 * added to a layer until its outline is about as long as wanted.
 */
final class Blend implements Canvas.Shape {

    private static final double GAIN = 0.9;

    /** The largest angle between a blend's direction and that of its last donor, in radians. */
    private static final double MAX_TURN = 0.3;

    /** Fewer donors are weighted equally, because one would otherwise dominate. */
    private static final int MIN_SIGNED = 4;

    /** The maps extend this many standard deviations from the centroid. */
    private static final double REACH = 3;

    private static final int VOLUME_SIDE = 24;
    private static final int PICTURE_SIDE = 64;

    /** The amplitudes of the noise that are tried, in standard deviations, until an outline has this share of its length. */
    private static final double[] ROUGHNESS = {0, 0.2, 0.35, 0.55, 0.85, 1.3, 2};

    private static final double LONG_ENOUGH = 0.88;

    /** The noise has one random value for each this many pixels, and slices. */
    private static final double GRAIN = 2.5;

    private static final double SLICE_GRAIN = 2;

    /** The maps have about this many cells per voxel along each axis, plus a border. */
    private static final double CELLS_PER_VOXEL = 1.25;

    private static final int BORDER_CELLS = 3;

    /** The probes reach this many standard deviations beyond the outline, so that a lesion that fits need not be dented. */
    private static final double CLEARANCE = 0.1;

    private final Seed noise;
    private final List<Layer> layers = new ArrayList<>();
    private final int volume;
    private final Axes axes;
    private final Lattice grid;
    private final List<double[]> probes = new ArrayList<>();

    /**
     * Blends two or more donors.
     *
     * @param parts its classes from the outermost to the innermost; two donors must have each inner one
     */
    Blend(List<Donor> donors, List<Part> parts, boolean isVolume, SplittableRandom random) {
        this.noise = new Seed(random.nextLong());
        this.volume = parts.stream().mapToInt(Part::volume).sum();
        Pose size = proportions(donors.get(0), donors.get(1), isVolume);
        // Lesions follow the anatomy, so their directions are not uniform.
        double angle = donors.getLast().axes.angle();
        this.axes = Axes.of(size, angle + random.nextDouble(-MAX_TURN, MAX_TURN));
        this.grid = gridFor(size, isVolume);
        Seed mirrors = new Seed(random.nextLong());
        int remaining = volume;
        for (Part part : parts) {
            int k = layers.isEmpty() ? Donor.WHOLE : part.k;
            float[] sum = sum(donors.stream().filter(donor -> donor.has(k)).toList(), k, mirrors);
            if (layers.isEmpty()) {
                addProbes(sum);
            }
            layers.add(new Layer(part, remaining, new DistanceMap(grid, sum, new double[] {1, 1, 1})));
            remaining -= part.volume;
        }
    }

    /** The spreads of two donors, averaged and scaled to the wanted volume. With more donors they would hardly vary. */
    private Pose proportions(Donor one, Donor other, boolean isVolume) {
        double scale = StrictMath.pow(volume / Math.sqrt((double) one.volume * other.volume), isVolume ? 1.0 / 3 : 0.5);
        return new Pose(
                axis -> 0,
                axis -> scale
                        * Math.sqrt(
                                one.axes.pose().spread(axis) * other.axes.pose().spread(axis)));
    }

    /** A grid whose coordinates are standard deviations along the lesion's axes. */
    private static Lattice gridFor(Pose size, boolean isVolume) {
        int[] cells = {1, 1, 1};
        for (int axis = isVolume ? 0 : 1; axis < 3; axis++) {
            double voxels = 2 * REACH * size.spread(axis);
            cells[axis] =
                    (int) Math.min(isVolume ? VOLUME_SIDE : PICTURE_SIDE, CELLS_PER_VOXEL * voxels + BORDER_CELLS);
        }
        return new Lattice(new double[] {-REACH, -REACH, -REACH}, new double[] {REACH, REACH, REACH}, cells);
    }

    /** Donors form pairs, of which the first counts more than the mean and the second as much less. */
    private static double weight(int donor, int count) {
        boolean isUnpaired = count % 2 == 1 && donor == count - 1;
        double excess = count < MIN_SIGNED || isUnpaired ? 0 : GAIN / Math.sqrt(count);
        return 1.0 / count + (donor % 2 == 0 ? excess : -excess);
    }

    /** The weighted sum of the donors' distances from one layer, at each cell of the grid. */
    private float[] sum(List<Donor> donors, int layer, Seed mirrors) {
        float[] sum = new float[grid.cells];
        for (int i = 0; i < donors.size(); i++) {
            Donor donor = donors.get(i);
            double weight = weight(i, donors.size());
            int[] flips = IntStream.range(0, 3)
                    .map(axis -> mirrors.at(donor.index).at(axis).value() < 0 ? -1 : 1)
                    .toArray();
            DistanceMap map = donor.layer(layer);
            grid.forEach((cell, z, y, x) -> {
                double[] at = donor.axes.position(flips[0] * z, flips[1] * y, flips[2] * x);
                sum[cell] += (float) (weight * map.at(at[0], at[1], at[2]));
            });
        }
        return sum;
    }

    private void addProbes(float[] sum) {
        float[] sorted = sum.clone();
        Arrays.sort(sorted);
        List<double[]> inside = new ArrayList<>();
        grid.forEach((cell, z, y, x) -> {
            if (sum[cell] <= Math.max(sorted[0], CLEARANCE)) {
                inside.add(axes.position(z, y, x));
            }
        });
        probes.addAll(EvenlySpaced.of(inside, Canvas.MAX_PROBES));
    }

    @Override
    public List<double[]> probes() {
        return probes;
    }

    @Override
    public int[] paint(Voxels mask, double[] centre, IntPredicate isFree) {
        int[] whole = {};
        int[] outer = {};
        for (Layer layer : layers) {
            boolean isOutermost = layer.volume == volume;
            // If there was no room for the whole lesion, its inner layers shrink with it.
            int count = (int) Math.ceil((double) layer.volume * whole.length / volume);
            int[] voxels = {};
            for (double roughness : ROUGHNESS) {
                var placed = new PlacedLayer(layer, mask, centre, roughness);
                voxels = isOutermost ? placed.grow(isFree) : placed.deepest(outer, count);
                if (layer.part.outline == 0 || outline(voxels, mask.width) >= LONG_ENOUGH * layer.part.outline) {
                    break;
                }
            }
            IntStream.of(voxels).forEach(p -> mask.labels[p] = (byte) layer.part.k);
            whole = isOutermost ? voxels : whole;
            outer = voxels;
        }
        return whole;
    }

    /** The length of an outline within the slices, in pixel edges. There are as many left and upper edges as right and lower ones. */
    private static long outline(int[] voxels, int width) {
        BitSet inside = IntStream.of(voxels).collect(BitSet::new, BitSet::set, BitSet::or);
        return 2
                * IntStream.of(voxels)
                        .mapToLong(p -> (inside.get(p + 1) ? 0 : 1) + (inside.get(p + width) ? 0 : 1))
                        .sum();
    }

    /** Interpolates random values between -1 and 1 at the integer points. */
    private double noise(int k, double z, double y, double x) {
        double sum = 0;
        for (int corner = 0; corner < 8; corner++) {
            int slice = (int) z + corner / 4;
            int row = (int) y + corner / 2 % 2;
            int column = (int) x + corner % 2;
            double weight = (1 - Math.abs(z - slice)) * (1 - Math.abs(y - row)) * (1 - Math.abs(x - column));
            long point = ((long) k << 48) + ((long) slice << 32) + ((long) row << 16) + column;
            sum += weight * (double) noise.at(point).value() / (double) Long.MAX_VALUE;
        }
        return sum;
    }

    /**
     * One class of a lesion.
     *
     * @param volume in voxels
     * @param outline the wanted length of its layer's outline within the slices, in pixel edges; 0 keeps it smooth
     */
    record Part(int k, int volume, double outline) {}

    /** A part and all further in, which together have this volume. */
    private record Layer(Part part, int volume, DistanceMap map) {}

    /** A voxel of the mask and its signed distance from a layer's outline. The deepest comes first. */
    private record Voxel(int index, double distance) implements Comparable<Voxel> {
        @Override
        public int compareTo(Voxel other) {
            int order = Double.compare(distance, other.distance);
            return order != 0 ? order : Integer.compare(index, other.index);
        }
    }

    /** A layer at its place in a mask, with noise of one amplitude. */
    private final class PlacedLayer {
        private final Layer layer;
        private final Voxels mask;
        private final double[] centre;
        private final double roughness;

        PlacedLayer(Layer layer, Voxels mask, double[] centre, double roughness) {
            this.layer = layer;
            this.mask = mask;
            this.centre = centre;
            this.roughness = roughness;
        }

        /** Grows from the deepest free probe, always by the deepest neighbour, so that it is one piece of the wanted volume. */
        int[] grow(IntPredicate isFree) {
            PriorityQueue<Voxel> frontier = new PriorityQueue<>();
            probes.stream()
                    .mapToInt(probe -> mask.indexAt(centre[0] + probe[0], centre[1] + probe[1], centre[2] + probe[2]))
                    .filter(p -> p >= 0 && isFree.test(p))
                    .mapToObj(this::voxel)
                    .min(Comparator.naturalOrder())
                    .ifPresent(frontier::add);
            BitSet seen = new BitSet();
            IntStream.Builder grown = IntStream.builder();
            for (int count = 0; count < volume && !frontier.isEmpty(); count++) {
                int p = frontier.remove().index;
                seen.set(p);
                grown.add(p);
                for (int face = 0; face < 6; face++) {
                    int next = mask.beyond(p, face);
                    if (next >= 0 && !seen.get(next) && isFree.test(next)) {
                        seen.set(next);
                        frontier.add(voxel(next));
                    }
                }
            }
            return grown.build().toArray();
        }

        /** Selects the deepest of some voxels, which may form several pieces. */
        int[] deepest(int[] voxels, int count) {
            return IntStream.of(voxels)
                    .mapToObj(this::voxel)
                    .sorted()
                    .limit(count)
                    .mapToInt(Voxel::index)
                    .toArray();
        }

        private Voxel voxel(int index) {
            double z = mask.coordinate(index, 0) + 0.5;
            double y = mask.coordinate(index, 1) + 0.5;
            double x = mask.coordinate(index, 2) + 0.5;
            double[] at = axes.offset(z - centre[0], y - centre[1], x - centre[2]);
            double rough = roughness == 0 ? 0 : roughness * noise(layer.part.k, z / SLICE_GRAIN, y / GRAIN, x / GRAIN);
            return new Voxel(index, layer.map.at(at[0], at[1], at[2]) + rough);
        }
    }
}
