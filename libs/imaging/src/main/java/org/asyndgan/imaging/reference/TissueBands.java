package org.asyndgan.imaging.reference;

import java.util.Arrays;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import org.asyndgan.imaging.dataset.TrainingSample;
import org.asyndgan.imaging.image.BodyMask;
import org.asyndgan.imaging.image.EightBit;
import org.asyndgan.imaging.image.LabelMap;

/**
 * Divides one patient's unlabelled tissue into bands by intensity rank, which is comparable between scanners.
 *
 * <p>The bands follow the K classes of a mask, darkest first. Air inside the body and the pixels next to air stay in
 * the body class: they are dark in every channel, unlike fluid. So does the whole body if the channel is missing.
 */
public final class TissueBands {

    public static final int COUNT = 6;

    /** The ranks between the bands. The dark bands are narrow, because fluid is a small part of a brain. */
    private static final double[] QUANTILES = {0.03, 0.08, 0.2, 0.45, 0.72};

    private static final int LEVELS = 256;
    private static final int MAX_AIR_LEVEL = 2;

    private final int channel;
    private final int[] bandOfLevel = new int[LEVELS];

    /** Ranks the tissue in one channel of all slices of a patient, whose masks have a body class. */
    public TissueBands(Stream<TrainingSample> slices, int channel) {
        this.channel = channel;
        long[] histogram = new long[LEVELS];
        slices.forEachOrdered(slice -> {
            for (int p = 0; p < slice.labels().size(); p++) {
                histogram[level(slice, p)] += isTissue(slice, p) ? 1 : 0;
            }
        });
        double total = (double) Arrays.stream(histogram).sum();
        double darker = 0;
        int band = 0;
        for (int level = 0; level < LEVELS; level++) {
            while (band < COUNT - 1 && darker + histogram[level] / 2.0 > QUANTILES[band] * total) {
                band++;
            }
            bandOfLevel[level] = band;
            darker += (double) histogram[level];
        }
    }

    /** Returns a slice of the patient with K + {@link #COUNT} classes. */
    public TrainingSample divide(TrainingSample slice) {
        LabelMap mask = slice.labels();
        LabelMap divided = LabelMap.generate(
                mask.height(),
                mask.width(),
                mask.classes() + COUNT,
                p -> isTissue(slice, p) ? mask.classes() + bandOfLevel[level(slice, p)] : mask.at(p));
        return new TrainingSample(slice.image(), divided, slice.unlabelled());
    }

    private boolean isTissue(TrainingSample slice, int position) {
        return isInterior(slice.labels(), position)
                && !slice.unlabelled().isUnknown(position)
                && !touches(slice.labels(), position, p -> level(slice, p) <= MAX_AIR_LEVEL);
    }

    /** Whether a pixel is in the body class, and not on the body's rim. */
    static boolean isInterior(LabelMap mask, int position) {
        return mask.at(position) == BodyMask.BODY && !touches(mask, position, p -> mask.at(p) == 0);
    }

    private static boolean touches(LabelMap grid, int p, IntPredicate isAir) {
        int width = grid.width();
        return isAir.test(p)
                || (p % width > 0 && isAir.test(p - 1))
                || (p % width < width - 1 && isAir.test(p + 1))
                || (p >= width && isAir.test(p - width))
                || (p + width < grid.size() && isAir.test(p + width));
    }

    private int level(TrainingSample slice, int position) {
        return EightBit.level(slice.image().at(channel * slice.labels().size() + position));
    }
}
