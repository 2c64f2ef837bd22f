package org.asyndgan.imaging.volume;

import java.util.Arrays;
import java.util.Optional;
import org.asyndgan.base.Selection;

/** The finite values of a scan, in ascending order. Not thread-safe. */
public sealed interface Ranking {

    static Ranking of(float[]... slices) {
        return Counted.of(slices).orElseGet(() -> new Copied(slices));
    }

    int count();

    /** The value with this many before it. */
    float at(int rank);

    int countUpTo(float limit);

    /** A histogram of the small integers that scanners store, which takes one pass and no copy. */
    final class Counted implements Ranking {

        private static final int MIN = -(1 << 16);
        private static final int BINS = 1 << 17;

        /** For each value from {@link #MIN}, the number of those that are at most as large. */
        private final int[] upTo;

        private Counted(int[] counts) {
            this.upTo = counts;
            for (int bin = 1; bin < BINS; bin++) {
                upTo[bin] += upTo[bin - 1];
            }
        }

        /** Empty if a value is not such an integer, or if there are too few to be worth the bins. */
        private static Optional<Ranking> of(float[]... slices) {
            if (Arrays.stream(slices).mapToLong(slice -> slice.length).sum() < BINS) {
                return Optional.empty();
            }
            int[] counts = new int[BINS];
            return Arrays.stream(slices).allMatch(slice -> add(slice, counts))
                    ? Optional.of(new Counted(counts))
                    : Optional.empty();
        }

        private static boolean add(float[] slice, int[] counts) {
            for (float value : slice) {
                if (!Float.isNaN(value)) {
                    int whole = (int) value;
                    if (whole != value || whole < MIN || whole >= MIN + BINS) {
                        return false;
                    }
                    counts[whole - MIN]++;
                }
            }
            return true;
        }

        @Override
        public int count() {
            return upTo[BINS - 1];
        }

        @Override
        public float at(int rank) {
            int bin = 0;
            while (upTo[bin] <= rank) {
                bin++;
            }
            return MIN + bin;
        }

        @Override
        public int countUpTo(float limit) {
            return limit < MIN ? 0 : upTo[(int) Math.min(BINS - 1, Math.floor(limit) - MIN)];
        }
    }

    /** A copy of any values. Those at the minimum, which are often most, are only counted. */
    final class Copied implements Ranking {

        private final float floor;
        private final float ceiling;
        private final int atFloor;
        private final float[] aboveFloor;

        private Copied(float[]... slices) {
            float min = Float.POSITIVE_INFINITY;
            float max = Float.NEGATIVE_INFINITY;
            for (float[] slice : slices) {
                for (float value : slice) {
                    min = value < min && Float.isFinite(value) ? value : min;
                    max = value > max && Float.isFinite(value) ? value : max;
                }
            }
            int equal = 0;
            int above = 0;
            for (float[] slice : slices) {
                for (float value : slice) {
                    equal += value == min && value <= max ? 1 : 0;
                    above += value > min && value <= max ? 1 : 0;
                }
            }
            this.floor = min;
            this.ceiling = max;
            this.atFloor = equal;
            this.aboveFloor = new float[above];
            for (float[] slice : slices) {
                for (float value : slice) {
                    if (value > min && value <= max) {
                        aboveFloor[--above] = value;
                    }
                }
            }
        }

        @Override
        public int count() {
            return atFloor + aboveFloor.length;
        }

        @Override
        public float at(int rank) {
            if (rank < atFloor) {
                return floor;
            }
            return rank == count() - 1 ? ceiling : Selection.kthSmallest(aboveFloor, rank - atFloor);
        }

        @Override
        public int countUpTo(float limit) {
            if (limit <= floor) {
                return limit < floor ? 0 : atFloor;
            }
            int count = atFloor;
            for (float value : aboveFloor) {
                count += value <= limit ? 1 : 0;
            }
            return count;
        }
    }
}
