package org.asyndgan.imaging.patients;

import java.util.Arrays;
import java.util.List;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.imaging.image.Dihedral;

/**
 * Records which pixels of a thumbnail are brighter or darker than their surroundings. Every place counts alike, so a
 * strong edge that all patients share, such as a skull, does not decide a comparison. Immutable.
 */
final class PictureSketch {

    /** A pixel counts as flat up to this fraction of the root mean square contrast. */
    private static final double DEAD_ZONE = 0.03;

    /** One word per row, with one bit per column. */
    private final long[] differs;

    private final long[] isBrighter;
    private final int content;

    /** Takes −1, 0 or 1 for each pixel, as [1, N, N]. */
    private PictureSketch(FloatTensor signs) {
        int side = signs.dim(2);
        differs = new long[side];
        isBrighter = new long[side];
        for (int p = 0; p < signs.size(); p++) {
            long column = 1L << (p % side);
            differs[p / side] |= signs.at(p) != 0 ? column : 0;
            isBrighter[p / side] |= signs.at(p) > 0 ? column : 0;
        }
        content = Arrays.stream(differs).mapToInt(Long::bitCount).sum();
    }

    /** Sketches a grey thumbnail [1, N, N] with N ≤ 64. */
    static PictureSketch of(FloatTensor thumbnail) {
        FloatTensor smooth = blurred(thumbnail, 1);
        FloatTensor contrast = smooth.plus(-1, blurred(smooth, 2));
        double deadZone = DEAD_ZONE * contrast.norm() / Math.sqrt(contrast.size());
        return new PictureSketch(FloatTensor.generate(
                p -> Math.abs(contrast.at(p)) > deadZone ? Math.signum(contrast.at(p)) : 0, contrast.shape()));
    }

    private static FloatTensor blurred(FloatTensor image, int radius) {
        return FloatTensor.generate(p -> meanAround(image, p / image.dim(2), p % image.dim(2), radius), image.shape());
    }

    private static double meanAround(FloatTensor image, int row, int column, int radius) {
        int width = image.dim(2);
        double sum = 0;
        int count = 0;
        for (int y = Math.max(0, row - radius); y <= Math.min(image.dim(1) - 1, row + radius); y++) {
            for (int x = Math.max(0, column - radius); x <= Math.min(width - 1, column + radius); x++) {
                sum += image.at(y * width + x);
                count++;
            }
        }
        return sum / count;
    }

    PictureSketch transformed(Dihedral symmetry) {
        int side = differs.length;
        return new PictureSketch(symmetry.of(FloatTensor.generate(p -> sign(p / side, p % side), 1, side, side)));
    }

    private int sign(int row, int column) {
        long bit = 1L << column;
        if ((differs[row] & bit) == 0) {
            return 0;
        }
        return (isBrighter[row] & bit) == 0 ? -1 : 1;
    }

    /** The number of pixels that are not flat. */
    int content() {
        return content;
    }

    /** The highest cosine similarity over all shifts up to this many pixels, for values of −1, 0 and 1. In [0, 1]. */
    double similarity(PictureSketch other, int maxShift) {
        int best = 0;
        for (int down = -maxShift; down <= maxShift; down++) {
            for (int right = -maxShift; right <= maxShift; right++) {
                best = Math.max(best, dot(other, down, right));
            }
        }
        return best / Math.sqrt(Math.max(1, content * other.content));
    }

    private int dot(PictureSketch other, int down, int right) {
        int sum = 0;
        for (int y = Math.max(0, down); y < Math.min(differs.length, other.differs.length + down); y++) {
            long both = differs[y] & Long.rotateLeft(other.differs[y - down], right);
            long opposite = isBrighter[y] ^ Long.rotateLeft(other.isBrighter[y - down], right);
            sum += Long.bitCount(both) - 2 * Long.bitCount(both & opposite);
        }
        return sum;
    }

    /** Small sketches, packed so that one can be compared with all of them quickly. Not thread-safe. */
    static final class Table {

        static final int SIDE = 16;
        private static final int ROWS_PER_WORD = Long.SIZE / SIDE;
        private static final int WORDS = SIDE / ROWS_PER_WORD;

        private final long[] differs;
        private final long[] isBrighter;
        private final double[] scales;
        private final double[] similarities;

        Table(List<PictureSketch> sketches) {
            differs = new long[WORDS * sketches.size()];
            isBrighter = new long[differs.length];
            for (int row = 0; row < SIDE * sketches.size(); row++) {
                PictureSketch sketch = sketches.get(row / SIDE);
                differs[row / ROWS_PER_WORD] |= sketch.differs[row % SIDE] << (row % ROWS_PER_WORD * SIDE);
                isBrighter[row / ROWS_PER_WORD] |= sketch.isBrighter[row % SIDE] << (row % ROWS_PER_WORD * SIDE);
            }
            scales = sketches.stream()
                    .mapToDouble(sketch -> 1 / Math.sqrt(Math.max(1, sketch.content)))
                    .toArray();
            similarities = new double[scales.length];
        }

        /** The {@link PictureSketch#similarity} of a sketch with each one, without shifts. The next call overwrites the array. */
        double[] similarities(PictureSketch sketch) {
            var own = new Table(List.of(sketch));
            for (int i = 0; i < similarities.length; i++) {
                int sum = 0;
                for (int word = 0; word < WORDS; word++) {
                    long both = own.differs[word] & differs[WORDS * i + word];
                    sum += Long.bitCount(both)
                            - 2 * Long.bitCount(both & (own.isBrighter[word] ^ isBrighter[WORDS * i + word]));
                }
                similarities[i] = Math.max(0, sum) * own.scales[0] * scales[i];
            }
            return similarities;
        }
    }
}
