package org.asyndgan.protocol;

import java.util.Optional;

/**
 * The provenance of a generator's weights, accumulated over a chain of runs in which each started from the weights of
 * the previous one.
 *
 * @param complete true if the chain started from random weights, false if from weights of unknown origin
 * @param runs number of known runs in the chain
 * @param sites largest number of sites in one of these runs
 * @param steps total steps of these runs
 * @param privacyOrNull {@link #privacy} in nullable form, for JSON
 */
public record WeightsOrigin(boolean complete, int runs, int sites, long steps, PrivacyStatement privacyOrNull) {

    /** Weights that may have been trained on any images, without any protection. */
    public static final WeightsOrigin UNKNOWN = new WeightsOrigin(false, 0, 0, 0, null);

    public WeightsOrigin {
        int minimum = complete ? 1 : 0;
        if (runs < minimum || sites < minimum || steps < 0) {
            throw new IllegalArgumentException(
                    "Weights cannot come from " + runs + " runs, " + sites + " sites and " + steps + " steps");
        }
        if (!complete && privacyOrNull != null) {
            throw new IllegalArgumentException("Weights of unknown origin cannot state a privacy bound");
        }
    }

    /** The origin of the weights of one run that started from random weights. */
    public static WeightsOrigin ofRun(int sites, long steps, Optional<PrivacyStatement> privacy) {
        return new WeightsOrigin(true, 1, sites, steps, privacy.orElse(null));
    }

    /** Returns the origin after further training. Privacy bounds add up; see {@link PrivacyStatement#composed}. */
    public WeightsOrigin then(WeightsOrigin later) {
        return new WeightsOrigin(
                complete && later.complete,
                runs + later.runs,
                Math.max(sites, later.sites),
                steps + later.steps,
                PrivacyStatement.composed(privacy(), later.privacy()).orElse(null));
    }

    /** The bound for the whole chain; empty if it is not complete or one of its sites had no differential privacy. */
    public Optional<PrivacyStatement> privacy() {
        return Optional.ofNullable(privacyOrNull);
    }
}
