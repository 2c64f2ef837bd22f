package org.asyndgan.generator.algorithm.shape;

import java.util.Arrays;
import java.util.function.IntConsumer;
import java.util.function.IntPredicate;
import java.util.function.IntToDoubleFunction;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.asyndgan.imaging.image.CaseMask;
import org.asyndgan.imaging.image.Frame;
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
        this.labels = new byte[Math.multiplyExact(depth, height * width)];
    }

    /** Decodes a mask without its padding. */
    static Voxels of(CaseMask mask) {
        Frame frame = mask.frame();
        Voxels voxels = new Voxels(mask.depth(), frame.height(), frame.width());
        for (int z = 0; z < voxels.depth; z++) {
            byte[] slice = frame.inside(mask.slice(z)).toArray();
            System.arraycopy(slice, 0, voxels.labels, z * slice.length, slice.length);
        }
        return voxels;
    }

    int length(int axis) {
        return axis == 0 ? depth : axis == 1 ? height : width;
    }

    int index(int z, int y, int x) {
        return (z * height + y) * width + x;
    }

    /** The slice, row or column of an index. */
    int coordinate(int index, int axis) {
        return axis == 0 ? index / (height * width) : axis == 1 ? index / width % height : index % width;
    }

    /** The index of the voxel that contains a point, or -1 outside the box. */
    int indexAt(double z, double y, double x) {
        boolean isInside = z >= 0 && z < depth && y >= 0 && y < height && x >= 0 && x < width;
        return isInside ? index((int) z, (int) y, (int) x) : -1;
    }

    /** The class at a point; 0 outside the box. */
    int at(double z, double y, double x) {
        int index = indexAt(z, y, x);
        return index < 0 ? 0 : labels[index];
    }

    /** Visits a voxel and those that share a face, an edge or a corner with it. */
    void forNeighbours(int index, IntConsumer visitor) {
        int z = coordinate(index, 0);
        int y = coordinate(index, 1);
        int x = coordinate(index, 2);
        for (int slice = Math.max(0, z - 1); slice <= Math.min(depth - 1, z + 1); slice++) {
            for (int row = Math.max(0, y - 1); row <= Math.min(height - 1, y + 1); row++) {
                int last = index(slice, row, Math.min(width - 1, x + 1));
                for (int p = index(slice, row, Math.max(0, x - 1)); p <= last; p++) {
                    visitor.accept(p);
                }
            }
        }
    }

    /** The voxel beyond face 0 … 5 (2a for the start of axis a, 2a + 1 for its end), or -1 outside the box. */
    int beyond(int index, int face) {
        int axis = face / 2;
        int step = face % 2 == 0 ? -1 : 1;
        int next = coordinate(index, axis) + step;
        int stride = axis == 0 ? height * width : axis == 1 ? width : 1;
        return next < 0 || next >= length(axis) ? -1 : index + step * stride;
    }

    /** The number of voxels whose class is above k. */
    int countAbove(int k) {
        int count = 0;
        for (byte label : labels) {
            count += label > k ? 1 : 0;
        }
        return count;
    }

    /** The extent of each class. That of the background is empty. */
    Extent[] extents(int classes) {
        return extents(classes, k -> k == 0 ? -1 : k);
    }

    /** The joint extent of some classes. */
    Extent extent(IntPredicate isIncluded) {
        return extents(1, k -> isIncluded.test(k) ? 0 : -1)[0];
    }

    /** The extents of groups 0 … count - 1; {@code target} gives the group of a class, or -1. */
    Extent[] extents(int count, IntUnaryOperator target) {
        int[] targets = IntStream.range(0, LabelMap.MAX_CLASSES).map(target).toArray();
        Extent[] extents = new Extent[count];
        Arrays.setAll(extents, k -> new Extent());
        for (int row = 0; row < depth * height; row++) {
            int z = row / height;
            for (int x = 0; x < width; ) {
                int end = endOfRun(row * width + x, (row + 1) * width) - row * width;
                int k = targets[labels[row * width + x]];
                if (k >= 0) {
                    extents[k].addRun(z, row - z * height, x, end);
                }
                x = end;
            }
        }
        return extents;
    }

    /** The classes on a small grid that extends 2.5 standard deviations from the centre of a pose. */
    Voxels sketch(Pose pose, boolean isVolume) {
        int side = isVolume ? 16 : 32;
        Voxels sketch = new Voxels(isVolume ? side : 1, side, side);
        IntToDoubleFunction offset = i -> 5 * ((i % side + 0.5) / side - 0.5);
        for (int p = 0; p < sketch.labels.length; p++) {
            sketch.labels[p] = (byte) at(
                    isVolume ? pose.position(0, offset.applyAsDouble(p / side / side)) : 0,
                    pose.position(1, offset.applyAsDouble(p / side)),
                    pose.position(2, offset.applyAsDouble(p)));
        }
        return sketch;
    }

    /** Encodes it with the padded size, field of view and class count of another mask. */
    CaseMask packLike(CaseMask other) {
        int classes = other.slice(0).classes();
        CaseMask padded = CaseMask.generate(
                depth,
                z -> other.frame()
                        .around(LabelMap.adopt(
                                height,
                                width,
                                classes,
                                Arrays.copyOfRange(labels, index(z, 0, 0), index(z + 1, 0, 0)))));
        return new CaseMask(padded.packed(), other.fieldOfView());
    }

    /** The first index after {@code from} that has another label, but at most {@code limit}. */
    int endOfRun(int from, int limit) {
        int differs = Arrays.mismatch(labels, from, limit - 1, labels, from + 1, limit);
        return differs < 0 ? limit : from + differs + 1;
    }
}
