package org.asyndgan.lab.attack;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.commons.math3.linear.ArrayRealVector;
import org.apache.commons.math3.linear.RealVector;
import org.asyndgan.base.EvenlySpaced;

/**
 * The linear span of the published masks' signed distances, near their mean outlines.
 *
 * <p>New masks that mix the training patients linearly span those patients' deviations from the mean, but not a stranger's.
 */
final class MaskSpan {

    private static final int MAX_MASKS = 150;
    private static final int MAX_CELLS = 20_000;

    /** In cells. */
    private static final int NEAR = 3;

    private final MaskSketch reference;
    private final int length;
    private final int[] cells;
    private final double[] mean;
    private final List<RealVector> basis = new ArrayList<>();

    /** Builds an orthonormal basis by Gram-Schmidt, from one or more sketches. */
    MaskSpan(List<MaskSketch> published) {
        this.reference = published.get(0);
        this.length = published.stream().mapToInt(MaskSketch::cells).max().orElseThrow();
        List<byte[]> maps = EvenlySpaced.of(published, MAX_MASKS).stream()
                .map(this::distances)
                .toList();
        int[] sums = new int[length];
        maps.forEach(map -> Arrays.setAll(sums, cell -> sums[cell] + map[cell]));
        List<Integer> near = IntStream.range(0, length)
                .filter(cell -> Math.abs(sums[cell]) < NEAR * maps.size())
                .boxed()
                .toList();
        this.cells =
                EvenlySpaced.of(near, MAX_CELLS).stream().mapToInt(cell -> cell).toArray();
        this.mean = IntStream.of(cells)
                .mapToDouble(cell -> (double) sums[cell] / maps.size())
                .toArray();
        for (byte[] map : maps) {
            RealVector rest = unexplained(deviation(map));
            double norm = rest.getNorm();
            if (norm > 1e-3) {
                basis.add(rest.mapDivide(norm));
            }
        }
    }

    /** The share of a mask's squared deviation from the mean that lies in the span, 0 … 1. */
    double explained(MaskSketch mask) {
        RealVector deviation = deviation(distances(mask));
        RealVector rest = unexplained(deviation);
        return 1 - rest.dotProduct(rest) / Math.max(1e-9, deviation.dotProduct(deviation));
    }

    /** The data set's masks are flipped at random, so each is first turned like the reference. */
    private byte[] distances(MaskSketch mask) {
        MaskSketch turned =
                Collections.max(mask.flips(), Comparator.comparingDouble(flip -> flip.bestDice(List.of(reference))));
        return turned.signedDistances(length, NEAR + 1);
    }

    private RealVector deviation(byte[] map) {
        return new ArrayRealVector(IntStream.range(0, cells.length)
                .mapToDouble(i -> map[cells[i]] - mean[i])
                .toArray());
    }

    private RealVector unexplained(RealVector vector) {
        RealVector rest = vector.copy();
        for (RealVector direction : basis) {
            rest.combineToSelf(1, -rest.dotProduct(direction), direction);
        }
        return rest;
    }
}
