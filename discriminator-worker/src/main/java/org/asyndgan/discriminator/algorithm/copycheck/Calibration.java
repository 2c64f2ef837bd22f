package org.asyndgan.discriminator.algorithm.copycheck;

import java.util.Arrays;

/**
 * How close unrelated patients come to each other at one site, in one channel.
 *
 * <p>Every value is capped, so duplicates under different patient ids can make the check less sensitive, but not blind.
 *
 * @param copyThreshold the correlation from which one whole image is a copy, in [0.65, 0.9]
 * @param resemblanceThreshold the correlation that one in ten images reaches, limited to [0.5, 0.8]
 * @param matchRate p, an upper bound of the fraction of images that reach {@link #MATCH}, in (0, 0.25]
 */
record Calibration(double copyThreshold, double resemblanceThreshold, double matchRate) {

    /** The correlation from which two images match. */
    static final double MATCH = 0.8;

    private static final double MIN_COPY_THRESHOLD = 0.65;

    /** A run has many more images than the calibration, so its closest one comes closer. */
    private static final double MARGIN = 0.1;

    /** Few patients say little about strangers, so this further margin is divided by their number. */
    private static final double SMALL_SITE_MARGIN = 0.7;

    private static final double MIN_RESEMBLANCE = 0.5;
    private static final double MAX_MATCH_RATE = 0.25;

    /** The normal quantile of a one-sided 99 % bound. */
    private static final double Z = 2.326;

    /** Nearly empty end slices of brains exceeded 20 by chance, among 22,320 synthetic ones. It has no effect once a quarter of an image has content. */
    private static final double MAX_CHANCE_DEVIATIONS = 24;

    /** Calibrates on the correlations of one or more real images, each with its nearest one of another patient. */
    static Calibration of(int patients, double... nearest) {
        double margin = MARGIN + SMALL_SITE_MARGIN / patients;
        double[] sorted = Arrays.stream(nearest).sorted().toArray();
        int last = sorted.length - 1;
        long matches = Arrays.stream(sorted).filter(value -> value >= MATCH).count();
        return new Calibration(
                Math.clamp(sorted[last] + margin, MIN_COPY_THRESHOLD, CopyFinder.MAX_THRESHOLD),
                Math.clamp(sorted[last * 9 / 10], MIN_RESEMBLANCE, MATCH),
                Math.min(MAX_MATCH_RATE, wilsonUpperBound((double) matches, sorted.length)));
    }

    private static double wilsonUpperBound(double successes, int trials) {
        double spread = Z * Math.sqrt(successes * (trials - successes) / trials + Z * Z / 4);
        return (successes + Z * Z / 2 + spread) / (trials + Z * Z);
    }

    /**
     * The correlation from which one whole image pauses a run. Images for a patient's own mask come closer than strangers
     * do, and a denoiser that has stayed below the {@link #copyThreshold} in its check then gives thousands of answers.
     */
    double pauseThreshold() {
        return Math.max(MATCH, copyThreshold);
    }

    /**
     * The correlation from which an image of a finished data set is a copy. Among its thousands of images, some match a
     * nearly empty real one by chance, because the error of Fisher's z grows as 1 / √pixels.
     *
     * @param content of the real image; see {@link GreyGrid#content}
     */
    double datasetThreshold(int content) {
        double byChance = Math.tanh(MAX_CHANCE_DEVIATIONS / Math.sqrt(content));
        return Math.max(copyThreshold, byChance);
    }

    /** The log-likelihood ratio of one patch, for a generator that matches at the rate √p against one that matches at p. */
    double evidence(boolean isMatch) {
        double copying = Math.sqrt(matchRate);
        return Math.log(isMatch ? copying / matchRate : (1 - copying) / (1 - matchRate));
    }
}
