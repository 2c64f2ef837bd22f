package org.asyndgan.lab.attack;

import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.asyndgan.imaging.image.CaseMask;
import org.asyndgan.imaging.image.LabelMap;

/** A mask on a fixed grid, as one bit set per class, which is fast to compare. Immutable. */
final class MaskSketch {

    private static final int SIDE = 64;
    private static final int DEPTH = 24;

    /** Further classes share these bit sets. */
    private static final int MAX_CLASSES = 8;

    /** An aligned grid covers this many standard deviations along each axis. */
    private static final double EXTENT = 6;

    /** One number per row. */
    private final long[] rows;

    private final int depth;
    private final int count;

    private MaskSketch(long[] rows, int depth) {
        this.depth = depth;
        this.rows = rows;
        this.count = Arrays.stream(rows).mapToInt(Long::bitCount).sum();
    }

    /** Samples the classes that {@code view} returns, over the whole mask or around the centroid of its foreground. */
    static MaskSketch of(CaseMask mask, IntUnaryOperator view, boolean isAligned) {
        int side = mask.slice(0).width();
        int[] seen = IntStream.range(0, LabelMap.MAX_CLASSES).map(view).toArray();
        long[][] profiles = {new long[mask.depth()], new long[side], new long[side]};
        for (int z = 0; isAligned && z < mask.depth(); z++) {
            LabelMap slice = mask.slice(z);
            for (int p = 0; p < slice.size(); p++) {
                if (seen[slice.at(p)] > 0) {
                    profiles[0][z]++;
                    profiles[1][p / side]++;
                    profiles[2][p % side]++;
                }
            }
        }
        int[] slices = grid(profiles[0], mask.depth() == 1 ? 1 : DEPTH);
        int[] rows = grid(profiles[1], SIDE);
        int[] columns = grid(profiles[2], SIDE);
        BitSet bits = new BitSet();
        for (int z = 0; z < slices.length; z++) {
            LabelMap slice = mask.slice(Math.max(0, slices[z]));
            for (int p = 0; p < SIDE * SIDE && slices[z] >= 0; p++) {
                int y = rows[p / SIDE];
                int x = columns[p % SIDE];
                int k = y < 0 || x < 0 ? 0 : seen[slice.at(y * side + x)];
                if (k > 0) {
                    bits.set(((k - 1) % MAX_CLASSES * slices.length + z) * SIDE * SIDE + p);
                }
            }
        }
        return new MaskSketch(
                Arrays.copyOf(bits.toLongArray(), (bits.length() + SIDE * SIDE - 1) / (SIDE * SIDE) * SIDE),
                slices.length);
    }

    /** The voxel of each cell along an axis, or -1 outside the mask. An empty profile stands for the whole axis. */
    private static int[] grid(long[] profile, int cells) {
        double total = 0;
        double sum = 0;
        double squares = 0;
        for (int i = 0; i < profile.length; i++) {
            double weight = (double) profile[i];
            total += weight;
            sum += weight * (i + 0.5);
            squares += weight * (i + 0.5) * (i + 0.5);
        }
        double centre = total == 0 ? profile.length / 2.0 : sum / total;
        double extent = total == 0 ? profile.length : EXTENT * Math.sqrt(squares / total - centre * centre + 1.0 / 12);
        return IntStream.range(0, cells)
                .map(i -> (int) Math.floor(centre + extent * ((i + 0.5) / cells - 0.5)))
                .map(at -> at < 0 || at >= profile.length ? -1 : at)
                .toArray();
    }

    boolean isEmpty() {
        return count == 0;
    }

    /** Its images under the eight symmetries of the square. */
    List<MaskSketch> flips() {
        long[] transposed = new long[rows.length];
        for (int y = 0; y < rows.length; y++) {
            for (long rest = rows[y]; rest != 0; rest &= rest - 1) {
                transposed[y - y % SIDE + Long.numberOfTrailingZeros(rest)] |= 1L << (y % SIDE);
            }
        }
        return IntStream.range(0, 8)
                .mapToObj(i -> mirrored(i < 4 ? rows : transposed, i % 2 == 1, i % 4 > 1))
                .toList();
    }

    private MaskSketch mirrored(long[] source, boolean vertically, boolean horizontally) {
        return new MaskSketch(
                IntStream.range(0, source.length)
                        .mapToLong(y -> source[vertically ? y ^ (SIDE - 1) : y])
                        .map(row -> horizontally ? Long.reverse(row) : row)
                        .toArray(),
                depth);
    }

    /** The number of cells of all its classes, up to the last slice that has any. */
    int cells() {
        return rows.length * SIDE;
    }

    /** The city-block distance of each of the first cells from its class's outline, negative inside, up to {@code max}. */
    byte[] signedDistances(int cells, int max) {
        byte[] distances = new byte[cells];
        long[] inside = Arrays.copyOf(rows, cells / SIDE);
        long[] outside = Arrays.stream(inside).map(row -> ~row).toArray();
        for (int step = 0; step < max; step++) {
            for (int cell = 0; cell < cells; cell++) {
                distances[cell] = (byte) (distances[cell]
                        + ((outside[cell / SIDE] >>> cell) & 1)
                        - ((inside[cell / SIDE] >>> cell) & 1));
            }
            inside = eroded(inside);
            outside = eroded(outside);
        }
        return distances;
    }

    private long[] eroded(long[] bits) {
        long[] eroded = new long[bits.length];
        for (int y = 0; y < bits.length; y++) {
            int z = y / SIDE % depth;
            eroded[y] = bits[y]
                    & (bits[y] >> 1)
                    & ((bits[y] << 1) | 1)
                    & bits[y % SIDE == 0 ? y : y - 1]
                    & bits[y % SIDE == SIDE - 1 ? y : y + 1]
                    & bits[z == 0 ? y : y - SIDE]
                    & bits[z == depth - 1 || y + SIDE >= bits.length ? y : y + SIDE];
        }
        return eroded;
    }

    double bestDice(List<MaskSketch> others) {
        double best = 0;
        for (MaskSketch other : others) {
            int both = 0;
            for (int i = Math.min(rows.length, other.rows.length) - 1; i >= 0; i--) {
                both += Long.bitCount(rows[i] & other.rows[i]);
            }
            best = Math.max(best, 2.0 * both / (count + other.count));
        }
        return best;
    }
}
