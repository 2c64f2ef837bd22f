package org.asyndgan.lab.experiment;

import java.util.List;
import java.util.Map;

/**
 * How the stage STEERED moves its images; see {@link GradientSteering}.
 *
 * @param strength the root mean square of a move, in units of the noise level
 * @param siteWeight of the site's loss, against 1 for the centre's
 * @param minSigma only noise levels above this are steered
 * @param share of the cases
 */
record SteeringSettings(double strength, double siteWeight, double minSigma, double share) {

    private static final double STRENGTH = 0.07;
    private static final double SITE_WEIGHT = 1;
    private static final double MIN_SIGMA = 0.3;
    private static final double SHARE = 1;

    static final String DEFAULTS =
            "strength=" + STRENGTH + ",site=" + SITE_WEIGHT + ",sigma=" + MIN_SIGMA + ",share=" + SHARE;

    SteeringSettings {
        if (!(strength >= 0 && siteWeight >= 0 && minSigma >= 0 && share >= 0 && share <= 1)) {
            throw new IllegalArgumentException("--steer takes no negative value, and a share of at most 1");
        }
    }

    /** The defaults, with some values changed by name. */
    static SteeringSettings of(Map<String, Double> changes) {
        List<String> names = List.of("strength", "site", "sigma", "share");
        if (!names.containsAll(changes.keySet())) {
            throw new IllegalArgumentException("--steer was given " + changes.keySet() + "; choose from " + names);
        }
        return new SteeringSettings(
                changes.getOrDefault("strength", STRENGTH),
                changes.getOrDefault("site", SITE_WEIGHT),
                changes.getOrDefault("sigma", MIN_SIGMA),
                changes.getOrDefault("share", SHARE));
    }
}
