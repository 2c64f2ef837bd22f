package org.asyndgan.generator.algorithm.shape;

import java.util.Arrays;

/** A regular grid over a box, in voxel coordinates. A field on it is an array with one value per cell. Immutable. */
final class Lattice {

    final int cells;
    private final int[] size;
    private final double[] min;
    private final double[] step = new double[3];
    private final double[] density = new double[3];

    Lattice(double[] min, double[] max, int[] size) {
        this.min = min.clone();
        this.size = size.clone();
        this.cells = size[0] * size[1] * size[2];
        Arrays.setAll(step, axis -> (max[axis] - min[axis]) / size[axis]);
        Arrays.setAll(density, axis -> 1 / step[axis]);
    }

    /** The finest grid of at most {@code maxCells} cells that are near cubes at this spacing, or else single voxels. */
    static Lattice over(double[] min, double[] max, double[] spacing, int maxCells) {
        int[] size = new int[3];
        double side = Math.min(spacing[0], spacing[1]);
        do {
            for (int axis = 0; axis < 3; axis++) {
                size[axis] = (int) Math.max(1, Math.round((max[axis] - min[axis]) / Math.max(1, side / spacing[axis])));
            }
            side *= 1.05;
        } while ((long) size[0] * size[1] * size[2] > maxCells);
        return new Lattice(min, max, size);
    }

    /** A grid over the same box with fewer cells, but at least three per axis if this one has them. */
    Lattice coarsened(double factor) {
        int[] fewer = new int[3];
        double[] max = new double[3];
        Arrays.setAll(fewer, axis -> Math.min(size[axis], Math.max(3, (int) Math.round(size[axis] / factor))));
        Arrays.setAll(max, this::max);
        return new Lattice(min, max, fewer);
    }

    int size(int axis) {
        return size[axis];
    }

    double step(int axis) {
        return step[axis];
    }

    double min(int axis) {
        return min[axis];
    }

    double max(int axis) {
        return min[axis] + step[axis] * size[axis];
    }

    /** Reflects a position beyond the grid at its face. */
    double mirrored(int axis, double position) {
        return position < min[axis]
                ? 2 * min[axis] - position
                : position > max(axis) ? 2 * max(axis) - position : position;
    }

    /** The difference between the indices of neighbouring cells. */
    int stride(int axis) {
        return axis == 0 ? size[1] * size[2] : axis == 1 ? size[2] : 1;
    }

    int coordinate(int cell, int axis) {
        return cell / stride(axis) % size[axis];
    }

    /** Visits the centre of each cell, in the order of their indices. */
    void forEach(Visitor visitor) {
        int cell = 0;
        for (int z = 0; z < size[0]; z++) {
            for (int y = 0; y < size[1]; y++) {
                for (int x = 0; x < size[2]; x++) {
                    visitor.visit(
                            cell++,
                            min[0] + (z + 0.5) * step[0],
                            min[1] + (y + 0.5) * step[1],
                            min[2] + (x + 0.5) * step[2]);
                }
            }
        }
    }

    /** Interpolates several fields linearly. Their edges continue outwards. */
    void sample(float[][] fields, double z, double y, double x, float[] values) {
        float slice = clamped(0, z);
        float row = clamped(1, y);
        float column = clamped(2, x);
        int cell = (((int) slice) * size[1] + (int) row) * size[2] + (int) column;
        float deep = slice - (int) slice;
        float down = row - (int) row;
        float right = column - (int) column;
        for (int i = 0; i < fields.length; i++) {
            values[i] = interpolate(fields[i], cell, deep, down, right);
        }
    }

    float sample(float[] field, double z, double y, double x) {
        float slice = clamped(0, z);
        float row = clamped(1, y);
        float column = clamped(2, x);
        int cell = (((int) slice) * size[1] + (int) row) * size[2] + (int) column;
        return interpolate(field, cell, slice - (int) slice, row - (int) row, column - (int) column);
    }

    private float clamped(int axis, double position) {
        float index = (float) ((position - min[axis]) * density[axis] - 0.5);
        return index < 0 ? 0 : index > size[axis] - 1 ? size[axis] - 1 : index;
    }

    private float interpolate(float[] field, int cell, float deep, float down, float right) {
        float near = bilinear(field, cell, down, right);
        return deep > 0 ? near + (bilinear(field, cell + size[1] * size[2], down, right) - near) * deep : near;
    }

    private float bilinear(float[] field, int cell, float down, float right) {
        int next = right > 0 ? 1 : 0;
        int below = down > 0 ? cell + size[2] : cell;
        float top = field[cell] + (field[cell + next] - field[cell]) * right;
        float bottom = field[below] + (field[below + next] - field[below]) * right;
        return top + (bottom - top) * down;
    }

    /** Smooths a field in place by three-point filters that add up to this variance, in cells², along each axis. */
    void smooth(float[] field, double variance) {
        int passes = (int) Math.ceil(variance / 0.67);
        float weight = (float) (variance / passes / 2);
        float[] old = new float[cells];
        for (int pass = 0; pass < 3 * passes; pass++) {
            int stride = stride(pass % 3);
            int block = stride * size[pass % 3];
            System.arraycopy(field, 0, old, 0, cells);
            for (int start = 0; start < cells && block > stride; start += block) {
                int last = start + block - stride;
                for (int i = 0; i < stride; i++) {
                    field[start + i] += weight * (old[start + i + stride] - old[start + i]);
                    field[last + i] += weight * (old[last + i - stride] - old[last + i]);
                }
                for (int cell = start + stride; cell < last; cell++) {
                    field[cell] += weight * (old[cell - stride] + old[cell + stride] - 2 * old[cell]);
                }
            }
        }
    }

    /** Receives a cell's index and position. */
    interface Visitor {
        void visit(int cell, double z, double y, double x);
    }
}
