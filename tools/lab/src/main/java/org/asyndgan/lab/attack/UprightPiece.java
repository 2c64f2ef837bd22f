package org.asyndgan.lab.attack;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.apache.commons.math3.linear.EigenDecomposition;
import org.apache.commons.math3.linear.MatrixUtils;
import org.asyndgan.imaging.image.CaseMask;
import org.asyndgan.imaging.image.LabelMap;

/** Undoes the position, rotation and size of a mask's largest connected piece, as an attacker on single lesions would. */
final class UprightPiece {

    private static final int SIDE = 32;
    private static final int DEPTH = 24;

    /** The result covers this many standard deviations along each axis. */
    private static final double EXTENT = 6;

    private final int[] size;
    private final byte[] labels;

    private UprightPiece(CaseMask mask, IntUnaryOperator view) {
        LabelMap first = mask.slice(0);
        this.size = new int[] {mask.depth(), first.height(), first.width()};
        this.labels = new byte[mask.depth() * first.size()];
        for (int z = 0; z < mask.depth(); z++) {
            System.arraycopy(mask.slice(z).mapped(view).toArray(), 0, labels, z * first.size(), first.size());
        }
    }

    /** Resamples the piece of the classes that {@code view} returns along its principal axes; slices are this many pixels apart. */
    static CaseMask of(CaseMask mask, IntUnaryOperator view, double sliceDistance) {
        var all = new UprightPiece(mask, view);
        BitSet piece = all.largest();
        double[] spacing = {mask.depth() == 1 ? 0.01 : sliceDistance, 1, 1};
        double[] centre = new double[3];
        Arrays.setAll(
                centre,
                axis -> piece.stream()
                        .map(p -> all.coordinate(p, axis))
                        .average()
                        .orElse(0));
        double[][] covariance = new double[3][3];
        for (int i = 0; i < 9; i++) {
            int row = i / 3;
            int column = i % 3;
            double moment = piece.stream()
                    .mapToDouble(
                            p -> (all.coordinate(p, row) - centre[row]) * (all.coordinate(p, column) - centre[column]))
                    .average()
                    .orElse(0);
            covariance[row][column] = (moment + (row == column ? 1.0 / 12 : 0)) * (spacing[row] * spacing[column]);
        }
        var principal = new EigenDecomposition(MatrixUtils.createRealMatrix(covariance));
        double[][] axes = IntStream.range(0, 3)
                .mapToObj(i -> principal
                        .getEigenvector(i)
                        .mapMultiply(EXTENT * Math.sqrt(principal.getRealEigenvalue(i)))
                        .toArray())
                .toArray(double[][]::new);
        int depth = mask.depth() == 1 ? 1 : DEPTH;
        int classes = mask.slice(0).classes();
        return CaseMask.generate(
                depth,
                z -> LabelMap.generate(SIDE, SIDE, classes, p -> {
                    int y = p / SIDE;
                    int index = all.index(axis -> (int) Math.round(centre[axis]
                            + (axes[0][axis] * offset(p % SIDE, SIDE)
                                            + axes[1][axis] * offset(y, SIDE)
                                            + axes[2][axis] * offset(z, depth))
                                    / spacing[axis]));
                    return index >= 0 && piece.get(index) ? all.labels[index] : 0;
                }));
    }

    private static double offset(int cell, int cells) {
        return (cell + 0.5) / cells - 0.5;
    }

    /** Voxels are connected through their faces. */
    private BitSet largest() {
        BitSet seen = new BitSet();
        List<Integer> largest = List.of();
        for (int start = 0; start < labels.length; start++) {
            if (labels[start] > 0 && !seen.get(start)) {
                List<Integer> piece = flood(start, seen);
                largest = piece.size() > largest.size() ? piece : largest;
            }
        }
        return largest.stream().collect(BitSet::new, BitSet::set, BitSet::or);
    }

    private List<Integer> flood(int start, BitSet seen) {
        List<Integer> piece = new ArrayList<>(List.of(start));
        seen.set(start);
        for (int i = 0; i < 6 * piece.size(); i++) {
            int from = piece.get(i / 6);
            int face = i % 6;
            int next = index(axis -> coordinate(from, axis) + (axis == face / 2 ? face % 2 * 2 - 1 : 0));
            if (next >= 0 && labels[next] > 0 && !seen.get(next)) {
                seen.set(next);
                piece.add(next);
            }
        }
        return piece;
    }

    private int coordinate(int index, int axis) {
        return index / (axis == 0 ? size[1] * size[2] : axis == 1 ? size[2] : 1) % size[axis];
    }

    /** Returns -1 outside the mask. */
    private int index(IntUnaryOperator coordinate) {
        int index = 0;
        for (int axis = 0; axis < 3; axis++) {
            int at = coordinate.applyAsInt(axis);
            if (at < 0 || at >= size[axis]) {
                return -1;
            }
            index = index * size[axis] + at;
        }
        return index;
    }
}
