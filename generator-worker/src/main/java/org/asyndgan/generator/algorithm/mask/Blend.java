package org.asyndgan.generator.algorithm.mask;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;
import org.asyndgan.base.EvenlySpaced;
import org.asyndgan.base.Seed;
import org.asyndgan.imaging.mask.Extent;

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

    /** Fewer donors are weighted equally, because one would otherwise dominate. */
    private static final int MIN_SIGNED = 4;

    /** The maps extend this many standard deviations from the centroid. */
    private static final double REACH = 3;

    private static final int VOLUME_SIDE = 24;
    private static final int PICTURE_SIDE = 64;

    /** The amplitudes of the noise that are tried, in standard deviations, until an outline has this share of its length. */
    private static final double[] ROUGHNESS = {0, 0.2, 0.35, 0.55, 0.85, 1.3, 2};

    private static final double LONG_ENOUGH = 0.88;

    /** The noise has one random value for each this many pixels. */
    private static final double GRAIN = 2.5;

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
        // The proportions come from two donors only, so that they vary.
        Donor one = donors.get(0);
        Donor other = donors.get(1);
        double scale = StrictMath.pow(volume / Math.sqrt((double) one.volume * other.volume), isVolume ? 1.0 / 3 : 0.5);
        Pose size = new Pose(
                axis -> 0, axis -> scale * Math.sqrt(one.axes.pose.spread(axis) * other.axes.pose.spread(axis)));
        this.axes = Axes.of(size, 2 * Math.PI * random.nextDouble());
        int[] cells = new int[3];
        Arrays.setAll(cells, axis ->
                (int) Math.min(isVolume ? VOLUME_SIDE : PICTURE_SIDE, 2.5 * REACH * size.spread(axis) + 3));
        cells[0] = isVolume ? cells[0] : 1;
        this.grid = new Lattice(new double[] {-REACH, -REACH, -REACH}, new double[] {REACH, REACH, REACH}, cells);
        Seed mirrors = new Seed(random.nextLong());
        int remaining = volume;
        for (Part part : parts) {
            int k = layers.isEmpty() ? Donor.WHOLE : part.k;
            float[] sum = sum(
                    donors.stream().filter(donor -> donor.maps.containsKey(k)).toList(), k, mirrors);
            if (layers.isEmpty()) {
                addProbes(sum);
            }
            layers.add(new Layer(part, remaining, new DistanceMap(grid, sum, new double[] {1, 1, 1})));
            remaining -= part.volume;
        }
    }

    private float[] sum(List<Donor> donors, int layer, Seed mirrors) {
        float[] sum = new float[grid.cells];
        int count = donors.size();
        for (int i = 0; i < count; i++) {
            Donor donor = donors.get(i);
            double sign = count < MIN_SIGNED || (i ^ 1) >= count ? 0 : 1 - 2 * (i % 2);
            double weight = 1.0 / count + sign * GAIN / Math.sqrt(count);
            int[] flips = IntStream.range(0, 3)
                    .map(axis -> mirrors.at(donor.index).at(axis).value() < 0 ? -1 : 1)
                    .toArray();
            DistanceMap map = donor.maps.get(layer);
            grid.forEach((cell, z, y, x) -> {
                double[] at = donor.axes.position(flips[0] * z, flips[1] * y, flips[2] * x);
                sum[cell] += (float) (weight * map.at(at[0], at[1], at[2]));
            });
        }
        return sum;
    }

    /** The probes reach a little beyond the outline, so that a lesion that fits need not be dented. */
    private void addProbes(float[] sum) {
        float[] sorted = sum.clone();
        Arrays.sort(sorted);
        List<double[]> inside = new ArrayList<>();
        grid.forEach((cell, z, y, x) -> {
            if (sum[cell] <= Math.max(sorted[0], 0.1)) {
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
        int[] all = roughened(layers.get(0), mask, centre, rank -> grow(mask, centre, isFree, rank));
        int[] inside = all;
        for (Layer layer : layers) {
            if (layer.volume < volume) {
                int[] around = inside;
                long count = (long) Math.ceil((double) layer.volume * all.length / volume);
                inside = roughened(layer, mask, centre, rank -> IntStream.of(around)
                        .mapToLong(rank)
                        .sorted()
                        .limit(count)
                        .mapToInt(one -> (int) one)
                        .toArray());
            }
            IntStream.of(inside).forEach(p -> mask.labels[p] = (byte) layer.part.k);
        }
        return all;
    }

    /** Selects voxels by their rank, which has a voxel's index in the low half and its noisy distance in the high half. */
    private int[] roughened(Layer layer, Voxels mask, double[] centre, Function<IntToLongFunction, int[]> select) {
        int[] voxels = {};
        for (double roughness : ROUGHNESS) {
            voxels = select.apply(p -> {
                double z = mask.coordinate(p, 0) + 0.5;
                double y = mask.coordinate(p, 1) + 0.5;
                double x = mask.coordinate(p, 2) + 0.5;
                double[] at = axes.offset(z - centre[0], y - centre[1], x - centre[2]);
                double rough = roughness == 0 ? 0 : roughness * noise(layer.part.k, z / 2, y / GRAIN, x / GRAIN);
                return ((long) ((layer.map.at(at[0], at[1], at[2]) + rough) * 65_536) << 32) | p;
            });
            if (layer.part.outline == 0 || outline(voxels, mask.width) >= LONG_ENOUGH * layer.part.outline) {
                break;
            }
        }
        return voxels;
    }

    /** Grows from the deepest free probe, always by the lowest neighbour, so that the lesion is one piece of the wanted volume. */
    private int[] grow(Voxels mask, double[] centre, IntPredicate isFree, IntToLongFunction rank) {
        PriorityQueue<Long> frontier = new PriorityQueue<>();
        probes.stream()
                .mapToInt(probe -> mask.indexAt(centre[0] + probe[0], centre[1] + probe[1], centre[2] + probe[2]))
                .filter(p -> p >= 0 && isFree.test(p))
                .mapToLong(rank)
                .min()
                .ifPresent(frontier::add);
        BitSet seen = new BitSet();
        IntStream.Builder grown = IntStream.builder();
        for (int count = 0; count < volume && !frontier.isEmpty(); count++) {
            int p = frontier.remove().intValue();
            seen.set(p);
            grown.add(p);
            for (int face = 0; face < 6; face++) {
                int next = mask.beyond(p, face);
                if (next >= 0 && !seen.get(next) && isFree.test(next)) {
                    seen.set(next);
                    frontier.add(rank.applyAsLong(next));
                }
            }
        }
        return grown.build().toArray();
    }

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
            sum += weight
                    * (double) noise.at(((long) k << 48) + ((long) slice << 32) + ((long) row << 16) + column)
                            .value()
                    * 0x1p-63;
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

    /** A pose whose second and third axes are rotated within the slices. */
    private record Axes(Pose pose, double cosine, double sine) {

        static Axes of(Pose pose, double angle) {
            return new Axes(pose, StrictMath.cos(angle), StrictMath.sin(angle));
        }

        /** The principal axes of the labelled voxels. */
        static Axes principal(Voxels mask, Extent extent) {
            double covariance = 0;
            for (int p = 0; p < mask.labels.length; p++) {
                if (mask.labels[p] > 0) {
                    covariance += (mask.coordinate(p, 1) + 0.5 - extent.centre(1))
                            * (mask.coordinate(p, 2) + 0.5 - extent.centre(2))
                            / extent.count();
                }
            }
            double mean = (Statistics.square(extent.spread(1)) + Statistics.square(extent.spread(2))) / 2;
            double difference = Statistics.square(extent.spread(1)) - mean;
            double excess = StrictMath.hypot(difference, covariance);
            double[] spreads = {extent.spread(0), Math.sqrt(mean + excess), Math.sqrt(mean - excess)};
            return of(new Pose(extent::centre, axis -> spreads[axis]), StrictMath.atan2(covariance, difference) / 2);
        }

        /** Converts standard deviations along the axes to voxels. */
        double[] position(double deep, double along, double across) {
            double major = along * pose.spread(1);
            double minor = across * pose.spread(2);
            return new double[] {
                pose.position(0, deep),
                pose.centre(1) + cosine * major - sine * minor,
                pose.centre(2) + sine * major + cosine * minor
            };
        }

        /** Converts voxels from the centre to standard deviations along the axes. */
        double[] offset(double z, double y, double x) {
            return new double[] {
                z / pose.spread(0), (cosine * y + sine * x) / pose.spread(1), (cosine * x - sine * y) / pose.spread(2)
            };
        }
    }

    /** The shape of a real lesion, with distances in its standard deviations. Immutable. */
    static final class Donor {

        private static final int WHOLE = 0;
        private static final int MAX_CELLS = 1 << 15;

        /** The number of its case. */
        final int index;

        final int volume;
        final double lobes;
        final boolean isCut;
        private final Axes axes;
        private final Map<Integer, DistanceMap> maps = new TreeMap<>();

        /** Measures a piece whose classes have this order from the outermost to the innermost. */
        Donor(int index, Piece piece, List<Integer> inwards) {
            // A lesion that continued beyond the image would give every blend a spike or a corner.
            Voxels crop = piece.crop(/* isClosed= */ true);
            Extent extent = crop.extent(k -> k > 0);
            this.index = index;
            this.volume = piece.volume();
            this.lobes = piece.lobes();
            this.isCut = !piece.cuts.isEmpty();
            this.axes = Axes.principal(crop, extent);
            double across = 1 / Math.sqrt(axes.pose.spread(1) * axes.pose.spread(2));
            double[] spacing = {1 / extent.spread(0), across, across};
            for (int i = 0; i < inwards.size(); i++) {
                List<Integer> layer = inwards.subList(i, inwards.size());
                maps.put(
                        inwards.get(i),
                        DistanceMap.of(crop, layer::contains, extent, spacing, MAX_CELLS)
                                .smoothed());
            }
            maps.put(WHOLE, maps.get(inwards.get(0)));
        }

        boolean has(int k) {
            return maps.containsKey(k);
        }

        /** Its approximate heap. */
        long bytes() {
            return (maps.size() - 1) * (500 + 4L * maps.get(WHOLE).grid.cells);
        }
    }
}
