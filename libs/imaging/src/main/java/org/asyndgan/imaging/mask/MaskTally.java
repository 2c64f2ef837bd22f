package org.asyndgan.imaging.mask;

import org.asyndgan.imaging.mask.MaskComparison.Summary;

/** Sums the measures of a set of masks, for the data card. Not thread-safe. */
public final class MaskTally {
    private final int[] present;
    private final long[] pieces;
    private final double[] logSizes;
    private final double[] thicknesses;
    private int cases;

    /** Creates an empty tally for masks with this many classes, including the background. */
    public MaskTally(int classes) {
        this.present = new int[classes];
        this.pieces = new long[classes];
        this.logSizes = new double[classes];
        this.thicknesses = new double[classes];
    }

    public void add(MaskMeasures mask) {
        cases++;
        for (int k = 1; k < present.length; k++) {
            present[k] += mask.has(k) ? 1 : 0;
            pieces[k] += mask.pieces(k).count();
            logSizes[k] += mask.pieces(k).mapToDouble(StrictMath::log).sum();
            thicknesses[k] += mask.thickness(k);
        }
    }

    /** The number of masks that have a foreground class. */
    public int count(int k) {
        return present[k];
    }

    /** The means of a foreground class, rounded to two digits; all 0 if no mask has it. */
    public Summary summary(int k) {
        if (present[k] == 0) {
            return new Summary(0, 0, 0, 0);
        }
        return new Summary(
                        (double) present[k] / cases,
                        (double) pieces[k] / present[k],
                        StrictMath.exp(logSizes[k] / pieces[k]),
                        thicknesses[k] / present[k])
                .rounded();
    }
}
