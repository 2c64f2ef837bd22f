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

    private static final SteeringSettings DEFAULT = new SteeringSettings(0.07, 1, 0.3, 1);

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
                changes.getOrDefault("strength", DEFAULT.strength),
                changes.getOrDefault("site", DEFAULT.siteWeight),
                changes.getOrDefault("sigma", DEFAULT.minSigma),
                changes.getOrDefault("share", DEFAULT.share));
    }
}
