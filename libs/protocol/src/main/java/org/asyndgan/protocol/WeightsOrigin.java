package org.asyndgan.protocol;

/**
 * The provenance of a generator's weights, accumulated over a chain of runs in which each started from the weights of
 * the previous one.
 *
 * @param complete true if the chain started from random weights, false if from weights of unknown origin
 * @param runs number of known runs in the chain
 * @param sites largest number of sites in one of these runs
 * @param steps total steps of these runs
 */
public record WeightsOrigin(boolean complete, int runs, int sites, long steps) {

    /** Weights that may have been trained on any images. */
    public static final WeightsOrigin UNKNOWN = new WeightsOrigin(false, 0, 0, 0);

    public WeightsOrigin {
        int minimum = complete ? 1 : 0;
        if (runs < minimum || sites < minimum || steps < 0) {
            throw new IllegalArgumentException(
                    "Weights cannot come from " + runs + " runs, " + sites + " sites and " + steps + " steps");
        }
    }

    /** The origin of the weights of one run that started from random weights. */
    public static WeightsOrigin ofRun(int sites, long steps) {
        return new WeightsOrigin(true, 1, sites, steps);
    }

    /** Returns the origin after further training. */
    public WeightsOrigin then(WeightsOrigin later) {
        return new WeightsOrigin(
                complete && later.complete, runs + later.runs, Math.max(sites, later.sites), steps + later.steps);
    }
}
