package org.asyndgan.imaging.image;

import java.util.Arrays;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;

/**
 * The exact Euclidean distance from pixels to the nearest marked one.
 *
 * <p>Squared distances D(y, x) = min over marked (v, u) of (y - v)² + (x - u)², found as one pass per axis of
 * one-dimensional lower envelopes of parabolas (Felzenszwalb and Huttenlocher, Theory of Computing 8,
 * 2012), in time linear in the number of pixels.
 */
public final class DistanceTransform {

    private DistanceTransform() {}

    /**
     * Transforms one axis of a row-major array in place: d(q) = min over p of spacing² (q - p)² + f(p).
     *
     * @param squares finite squared distances, with any number of axes
     * @param stride the difference between the indices of neighbours on this axis
     * @param length the size of this axis
     */
    public static void alongAxis(double[] squares, int stride, int length, double spacing) {
        if (length == 1) {
            return;
        }
        double weight = spacing * spacing;
        var envelope = new LowerEnvelope(length);
        for (int block = 0; block < squares.length; block += stride * length) {
            for (int start = block; start < block + stride; start++) {
                envelope.clear();
                for (int q = 0; q < length; q++) {
                    envelope.add(q, squares[start + q * stride] / weight);
                }
                for (int q = 0; q < length; q++) {
                    squares[start + q * stride] = weight * envelope.at(q);
                }
            }
        }
    }

    /**
     * Returns the distance from each of some voxels to the nearest marked one.
     *
     * <p>The volume is transformed one plane of constant x at a time, and only along the lines that have a voxel of either
     * set. So the time is at most linear in their bounding box, and the memory is that of the two sets and one plane.
     *
     * @param voxels positions in the grid
     * @param marked at least one position, in increasing order
     */
    public static double[] toNearest(int[] voxels, int[] marked, VoxelCentres grid) {
        int height = grid.rows().length;
        int width = grid.columns().length;
        int[] order = byColumnAndRow(voxels, grid);
        int[] lines = runs(order.length, i -> voxels[order[i]] % (height * width));
        int[] planes = runs(lines.length - 1, line -> voxels[order[lines[line]]] % width);

        var rows = new MarkedRows(marked, grid);
        var envelope = new LowerEnvelope(Math.max(height, rows.slices()));
        double[][] inSlice = new double[rows.slices()][height];
        double[] distances = new double[voxels.length];
        for (int plane = 0; plane + 1 < planes.length; plane++) {
            int x = voxels[order[lines[planes[plane]]]] % width;
            int[] ys = Arrays.stream(lines, planes[plane], planes[plane + 1])
                    .map(first -> voxels[order[first]] / width % height)
                    .toArray();
            for (int slice = 0; slice < rows.slices(); slice++) {
                rows.fill(envelope, slice, x);
                for (int n = 0; n < ys.length; n++) {
                    inSlice[slice][n] = envelope.at(grid.rows()[ys[n]]);
                }
            }
            for (int n = 0; n < ys.length; n++) {
                envelope.clear();
                for (int slice = 0; slice < rows.slices(); slice++) {
                    envelope.add(rows.coordinateOf(slice), inSlice[slice][n]);
                }
                int line = planes[plane] + n;
                for (int i = lines[line]; i < lines[line + 1]; i++) {
                    distances[order[i]] = Math.sqrt(envelope.at(grid.slices()[voxels[order[i]] / (height * width)]));
                }
            }
        }
        return distances;
    }

    /** The indices of the voxels, sorted by x, then y, then z. */
    private static int[] byColumnAndRow(int[] voxels, VoxelCentres grid) {
        int height = grid.rows().length;
        int width = grid.columns().length;
        return IntStream.range(0, voxels.length)
                .mapToLong(i -> {
                    int row = voxels[i] / width;
                    long line = (long) (voxels[i] % width) * height + row % height;
                    return (line * grid.slices().length + row / height) << Integer.SIZE | i;
                })
                .sorted()
                .mapToInt(key -> (int) key)
                .toArray();
    }

    /** The first index of each run of equal keys, followed by the count. */
    private static int[] runs(int count, IntUnaryOperator key) {
        return IntStream.rangeClosed(0, count)
                .filter(i -> i == 0 || i == count || key.applyAsInt(i) != key.applyAsInt(i - 1))
                .toArray();
    }

    /** The pass along x: each row that has marked voxels, with the one that is nearest to the current plane. */
    private static final class MarkedRows {

        private final double[] columns;
        private final double[] markedX;
        private final int[] rowStarts;
        private final double[] rowY;
        private final int[] sliceStarts;
        private final double[] sliceZ;
        private final int[] nearest;

        MarkedRows(int[] marked, VoxelCentres grid) {
            int height = grid.rows().length;
            int width = grid.columns().length;
            columns = grid.columns();
            markedX = Arrays.stream(marked).mapToDouble(p -> columns[p % width]).toArray();
            rowStarts = runs(marked.length, i -> marked[i] / width);
            nearest = Arrays.copyOf(rowStarts, rowStarts.length - 1);
            int[] rows = Arrays.stream(nearest).map(i -> marked[i] / width).toArray();
            rowY = Arrays.stream(rows)
                    .mapToDouble(row -> grid.rows()[row % height])
                    .toArray();
            sliceStarts = runs(rows.length, r -> rows[r] / height);
            sliceZ = Arrays.stream(sliceStarts, 0, sliceStarts.length - 1)
                    .mapToDouble(r -> grid.slices()[rows[r] / height])
                    .toArray();
        }

        /** The number of slices that have marked voxels. */
        int slices() {
            return sliceZ.length;
        }

        double coordinateOf(int slice) {
            return sliceZ[slice];
        }

        /** Replaces the parabolas by one per row of a slice. The column must not decrease between calls. */
        void fill(LowerEnvelope envelope, int slice, int column) {
            double x = columns[column];
            envelope.clear();
            for (int r = sliceStarts[slice]; r < sliceStarts[slice + 1]; r++) {
                while (nearest[r] + 1 < rowStarts[r + 1] && markedX[nearest[r] + 1] - x < x - markedX[nearest[r]]) {
                    nearest[r]++;
                }
                double offset = x - markedX[nearest[r]];
                envelope.add(rowY[r], offset * offset);
            }
        }
    }

    /** The minimum of the parabolas (q - apex)² + height. They are added, and then read, from left to right. */
    private static final class LowerEnvelope {

        private final double[] apex;
        private final double[] height;

        /** Parabola n is the lowest from from[n] on. */
        private final double[] from;

        private int count;
        private int current;

        LowerEnvelope(int capacity) {
            apex = new double[capacity];
            height = new double[capacity];
            from = new double[capacity];
        }

        void clear() {
            count = 0;
            current = 0;
        }

        void add(double q, double value) {
            double start = Double.NEGATIVE_INFINITY;
            for (; count > 0; count--) {
                double p = apex[count - 1];
                start = ((value + q * q) - (height[count - 1] + p * p)) / (2 * (q - p));
                if (start > from[count - 1]) {
                    break;
                }
            }
            apex[count] = q;
            height[count] = value;
            from[count++] = start;
        }

        double at(double q) {
            while (current + 1 < count && from[current + 1] < q) {
                current++;
            }
            double offset = q - apex[current];
            return offset * offset + height[current];
        }
    }
}
