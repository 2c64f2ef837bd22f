package org.asyndgan.imaging.volume;

import java.util.List;
import java.util.stream.IntStream;
import org.asyndgan.imaging.space.Vector;

/**
 * A permutation of three axes with optional flips: source axis n maps to target {@link #axis}(n).
 *
 * <p>Immutable.
 */
final class AxisOrder {

    static final AxisOrder IDENTITY = new AxisOrder(new int[] {0, 1, 2}, new boolean[3]);

    private static final List<int[]> PERMUTATIONS = List.of(
            new int[] {0, 1, 2},
            new int[] {0, 2, 1},
            new int[] {1, 0, 2},
            new int[] {1, 2, 0},
            new int[] {2, 0, 1},
            new int[] {2, 1, 0});

    private final int[] axes;
    private final boolean[] isReversed;

    /** Creates an order from a permutation of 0, 1, 2 and one flip flag per axis. */
    AxisOrder(int[] axes, boolean[] isReversed) {
        this.axes = axes.clone();
        this.isReversed = isReversed.clone();
    }

    /**
     * Returns the permutation and flips that best align two sets of directions.
     *
     * @param these [3][3], non-zero directions
     * @param those [3][3], non-zero directions
     */
    static AxisOrder nearest(double[][] these, double[][] those) {
        int[] best = PERMUTATIONS.get(0);
        double max = -1;
        for (int[] axes : PERMUTATIONS) {
            double sum = 0;
            for (int n = 0; n < axes.length; n++) {
                sum += Math.abs(Vector.cosine(these[n], those[axes[n]]));
            }
            // The margin breaks ties, such as at 45 degrees, identically on every machine.
            if (sum > max + 1e-9) {
                max = sum;
                best = axes;
            }
        }
        boolean[] isReversed = new boolean[best.length];
        for (int n = 0; n < best.length; n++) {
            isReversed[n] = Vector.dot(these[n], those[best[n]]) < 0;
        }
        return new AxisOrder(best, isReversed);
    }

    /** Returns the composition that applies this order first and then {@code next}. */
    AxisOrder then(AxisOrder next) {
        int[] through = new int[axes.length];
        boolean[] turned = new boolean[axes.length];
        for (int n = 0; n < axes.length; n++) {
            through[n] = next.axes[axes[n]];
            turned[n] = isReversed[n] != next.isReversed[axes[n]];
        }
        return new AxisOrder(through, turned);
    }

    AxisOrder inverse() {
        int[] back = new int[axes.length];
        boolean[] turned = new boolean[axes.length];
        for (int n = 0; n < axes.length; n++) {
            back[axes[n]] = n;
            turned[axes[n]] = isReversed[n];
        }
        return new AxisOrder(back, turned);
    }

    boolean isIdentity() {
        return IntStream.range(0, axes.length).allMatch(n -> axes[n] == n && !isReversed[n]);
    }

    int axis(int n) {
        return axes[n];
    }

    boolean isReversed(int n) {
        return isReversed[n];
    }
}
