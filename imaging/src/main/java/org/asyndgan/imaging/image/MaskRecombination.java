package org.asyndgan.imaging.image;

import java.util.SplittableRandom;
import java.util.function.Supplier;

/**
 * Synthesises masks: pastes the lesion of one case into the anatomy of another, then applies a random affine and
 * elastic warp.
 *
 * <p>The lesion is the last class. It keeps its offset from the foreground centroid and is clipped to the new
 * foreground. Masks with two classes are only warped.
 */
public final class MaskRecombination {

    private static final double DEGREES = 10;
    private static final double SCALE = 0.1;
    private static final double SHIFT = 0.05;
    private static final double ELASTIC = 0.03;
    private static final int MIN_CLASSES = 3;

    private MaskRecombination() {}

    /**
     * Combines two masks.
     *
     * @param outline the mask that provides the anatomy
     * @param found supplies the mask with the lesion; called only if there are three or more classes
     */
    public static LabelMap of(LabelMap outline, Supplier<LabelMap> found, SplittableRandom random) {
        LabelMap mask = outline.classes() < MIN_CLASSES ? outline : joined(outline, found.get());
        return warp(mask, random).of(mask);
    }

    /** Pastes the last class of one mask into the foreground of another. */
    static LabelMap joined(LabelMap outline, LabelMap found) {
        int last = outline.classes() - 1;
        byte surrounding = commonest(outline, last);
        int rowShift = middle(outline, true) - middle(found, true);
        int columnShift = middle(outline, false) - middle(found, false);
        byte[] joined = new byte[outline.size()];
        for (int p = 0; p < joined.length; p++) {
            int at = outline.at(p);
            joined[p] = at == last ? surrounding : (byte) at;
        }
        int width = outline.width();
        for (int p = 0; p < joined.length; p++) {
            int row = p / width - rowShift;
            int column = p % width - columnShift;
            boolean isInside = row >= 0 && row < found.height() && column >= 0 && column < width;
            if (isInside && found.at(row * width + column) == last && outline.at(p) > 0) {
                joined[p] = (byte) last;
            }
        }
        return LabelMap.adopt(outline.height(), width, outline.classes(), joined);
    }

    /** The most frequent foreground class other than the last; 0 if there is none. */
    private static byte commonest(LabelMap mask, int last) {
        int[] pixels = mask.histogram();
        int max = 0;
        for (int k = 1; k < last; k++) {
            max = pixels[k] > 0 && (max == 0 || pixels[k] > pixels[max]) ? k : max;
        }
        return (byte) max;
    }

    /** The row or column of the foreground centroid; the image centre for an empty mask. */
    private static int middle(LabelMap mask, boolean ofRows) {
        long sum = 0;
        long count = 0;
        for (int p = 0; p < mask.size(); p++) {
            if (mask.at(p) > 0) {
                sum += ofRows ? p / mask.width() : p % mask.width();
                count++;
            }
        }
        int half = (ofRows ? mask.height() : mask.width()) / 2;
        return count == 0 ? half : (int) (sum / count);
    }

    /** A random warp: up to 10° rotation, about 10 % scaling and 5 % shift, with an elastic σ of 3 % of the width. */
    public static Warp warp(LabelMap mask, SplittableRandom random) {
        Warp warp = new Warp(
                mask.height(),
                mask.width(),
                Math.toRadians(around(DEGREES, random)),
                Math.exp(around(SCALE, random)),
                mask.height() * around(SHIFT, random),
                mask.width() * around(SHIFT, random));
        warp.displace(mask.width() * ELASTIC, random);
        return warp;
    }

    /** Returns a uniform random number in [-max, max). */
    private static double around(double max, SplittableRandom random) {
        return max * (2 * random.nextDouble() - 1);
    }
}
