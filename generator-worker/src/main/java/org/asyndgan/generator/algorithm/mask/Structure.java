package org.asyndgan.generator.algorithm.mask;

import java.util.Arrays;
import java.util.BitSet;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.asyndgan.imaging.mask.Extent;

/** A body, or a connected group of labelled voxels: a nucleus, a heart, or a tumour with all its classes. Immutable. */
final class Structure {

    /** Larger structures are stored at a lower resolution. Thin ones get 16 times as many voxels. */
    private static final int MAX_VOXELS = 1 << 17;

    final Parts.Source source;
    final BitSet classes = new BitSet();
    final Pose pose;
    final double volume;

    /** Whether it fills little of the space over which it spreads, like a vessel. */
    final boolean isThin;

    /** The faces of the image that cut it: bit 2a for the start of axis a, and bit 2a + 1 for its end. */
    final int cuts;

    private final Voxels crop;

    /** The pose in the voxels of {@link #crop}. */
    private final Pose local;

    /** Copies a structure from a mask; {@code classAt} gives its class at an index of the mask, or 0. */
    Structure(Parts.Source source, Voxels mask, Extent box, IntUnaryOperator classAt) {
        double across = (double) source.side() / mask.width;
        double[] scale = {(double) source.depth() / mask.depth, across, across};
        this.source = source;
        this.pose = new Pose(axis -> box.centre(axis) * scale[axis], axis -> box.spread(axis) * scale[axis]);
        this.volume = box.count() * scale[0] * across * across;
        // The factor is 47 for a ball, and 44 for a disc.
        this.isThin = box.count() < (mask.depth == 1 ? 14 : 8) * box.spread(0) * box.spread(1) * box.spread(2);
        this.crop = Voxels.limited(box.length(0), box.length(1), box.length(2), MAX_VOXELS * (isThin ? 16 : 1));
        this.local = new Pose(
                axis -> (box.centre(axis) - box.min(axis)) * crop.length(axis) / box.length(axis),
                axis -> box.spread(axis) * crop.length(axis) / box.length(axis));
        int[][] at = new int[3][];
        Arrays.setAll(at, axis -> IntStream.range(0, crop.length(axis))
                .map(i -> box.min(axis) + Voxels.nearest(i, crop.length(axis), box.length(axis)))
                .toArray());
        int[][] sections = {new int[crop.depth], new int[crop.height], new int[crop.width]};
        for (int row = 0; row < crop.depth * crop.height; row++) {
            int z = row / crop.height;
            int y = row % crop.height;
            for (int x = 0; x < crop.width; x++) {
                int k = classAt.applyAsInt(mask.index(at[0][z], at[1][y], at[2][x]));
                if (k > 0) {
                    crop.labels[row * crop.width + x] = (byte) k;
                    classes.set(k);
                    sections[0][z]++;
                    sections[1][y]++;
                    sections[2][x]++;
                }
            }
        }
        this.cuts = cuts(sections, mask, box);
    }

    /** A face cuts a structure if it touches a third of its largest cross-section. */
    private static int cuts(int[][] sections, Voxels mask, Extent box) {
        int cuts = 0;
        for (int axis = 0; axis < 3; axis++) {
            int[] areas = sections[axis];
            int largest = IntStream.of(areas).max().orElseThrow();
            boolean start = box.min(axis) == 0 && 3 * areas[0] >= largest;
            boolean end =
                    box.min(axis) + box.length(axis) == mask.length(axis) && 3 * areas[areas.length - 1] >= largest;
            cuts |= ((start ? 1 : 0) + (end ? 2 : 0)) << (2 * axis);
        }
        return cuts;
    }

    boolean isLeft() {
        return pose.centre(2) < source.frame().centre(2);
    }

    /** Its approximate heap. */
    int bytes() {
        return 400 + crop.labels.length;
    }

    /** Resamples it to a cube, or a square, that extends {@link Blend#REACH} standard deviations from the centroid. */
    Voxels aligned(int side, boolean continues) {
        Voxels grid = new Voxels(source.isVolume() ? side : 1, side, side);
        int[][] at = new int[3][];
        Arrays.setAll(at, axis -> IntStream.range(0, grid.length(axis))
                .map(i -> (int)
                        Math.round(position(axis, Blend.REACH * ((2.0 * i + 1) / grid.length(axis) - 1), continues)))
                .toArray());
        int p = 0;
        for (int z : at[0]) {
            for (int y : at[1]) {
                for (int x : at[2]) {
                    grid.labels[p++] = (byte) crop.at(z, y, x);
                }
            }
        }
        return grid;
    }

    /** Converts standard deviations from the centroid to an index. A structure may continue beyond its cuts. */
    private double position(int axis, double offset, boolean continues) {
        int cut = continues ? cuts >> (2 * axis) : 0;
        double at = local.centre(axis) - 0.5 + offset * local.spread(axis);
        at = (cut & 1) == 0 ? at : Math.max(0, at);
        return (cut & 2) == 0 ? at : Math.min(crop.length(axis) - 1, at);
    }

    /** Its own {@link Deformation.Shape}. The outline is interpolated linearly, to keep it smooth. */
    int classAt(double deep, double down, double right) {
        double slice = position(0, deep, true);
        double row = position(1, down, true);
        double column = position(2, right, true);
        double inside = 0;
        double maxWeight = 0;
        int nearest = 0;
        for (int corner = 0; corner < (source.isVolume() ? 8 : 4); corner++) {
            int z = (int) Math.floor(slice) + corner / 4;
            int y = (int) Math.floor(row) + corner / 2 % 2;
            int x = (int) Math.floor(column) + corner % 2;
            int k = crop.at(z, y, x);
            if (k > 0) {
                double weight = (1 - Math.abs(slice - z)) * (1 - Math.abs(row - y)) * (1 - Math.abs(column - x));
                inside += weight;
                nearest = weight > maxWeight ? k : nearest;
                maxWeight = Math.max(maxWeight, weight);
            }
        }
        return inside >= (isThin || volume < 8 ? 0.3 : 0.5) ? nearest : 0;
    }
}
