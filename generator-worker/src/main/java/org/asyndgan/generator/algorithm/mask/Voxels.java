package org.asyndgan.generator.algorithm.mask;

import java.util.Arrays;
import java.util.stream.IntStream;
import org.asyndgan.imaging.image.CaseMask;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.mask.Extent;

/** A mutable box of class indices. */
final class Voxels {

    final int depth;
    final int height;
    final int width;
    final byte[] labels;

    Voxels(int depth, int height, int width) {
        this.depth = depth;
        this.height = height;
        this.width = width;
        this.labels = new byte[depth * height * width];
    }

    /** Decodes a mask, at a lower resolution if it has more than about {@code max} voxels. */
    static Voxels of(CaseMask mask, int max) {
        int side = mask.slice(0).width();
        Voxels voxels = limited(mask.depth(), side, side, max);
        int[] source = IntStream.range(0, voxels.width)
                .map(i -> nearest(i, voxels.width, side))
                .toArray();
        int p = 0;
        for (int z = 0; z < voxels.depth; z++) {
            LabelMap slice = mask.slice(nearest(z, voxels.depth, mask.depth()));
            for (int y : source) {
                for (int x : source) {
                    voxels.labels[p++] = (byte) slice.at(y * side + x);
                }
            }
        }
        return voxels;
    }

    /** An empty box of this shape, whose longest sides are shortened until it has at most {@code max} voxels. */
    static Voxels limited(int depth, int height, int width, int max) {
        int side = Math.max(depth, Math.max(height, width));
        while ((long) Math.min(side, depth) * Math.min(side, height) * Math.min(side, width) > max) {
            side--;
        }
        return new Voxels(Math.min(side, depth), Math.min(side, height), Math.min(side, width));
    }

    /** Which of {@code length} voxels lies in the middle of part {@code i} of {@code parts}. */
    static int nearest(int i, int parts, int length) {
        return (int) ((2L * i + 1) * length / (2L * parts));
    }

    int length(int axis) {
        return axis == 0 ? depth : axis == 1 ? height : width;
    }

    int index(int z, int y, int x) {
        return (z * height + y) * width + x;
    }

    boolean contains(int z, int y, int x) {
        return z >= 0 && z < depth && y >= 0 && y < height && x >= 0 && x < width;
    }

    /** The class of a voxel; 0 outside the box. */
    int at(int z, int y, int x) {
        return contains(z, y, x) ? labels[index(z, y, x)] : 0;
    }

    Extent foreground() {
        Extent bounds = new Extent();
        for (int row = 0; row < depth * height; row++) {
            int z = row / height;
            for (int x = 0; x < width; x++) {
                if (labels[row * width + x] > 0) {
                    bounds.add(z, row - z * height, x);
                }
            }
        }
        return bounds;
    }

    CaseMask pack(int classes) {
        return CaseMask.generate(
                depth,
                z -> LabelMap.adopt(
                        height, width, classes, Arrays.copyOfRange(labels, index(z, 0, 0), index(z + 1, 0, 0))));
    }
}
