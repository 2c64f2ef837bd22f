package org.asyndgan.core.protocol;

import java.util.Optional;

/**
 * The provenance of a release, for its data card.
 *
 * @param seed of the run
 * @param sites whose discriminators the generator learnt from, at least 1
 * @param morphed true if all sites shared morphed masks
 * @param privacy the bound for all that the generator has learnt, its initial weights included; empty if there is none
 * @param initialWeights their origin; empty if the run began with random weights
 */
public record SampleOrigin(
        long seed,
        int sites,
        boolean morphed,
        Optional<PrivacyStatement> privacy,
        Optional<WeightsOrigin> initialWeights) {

    public SampleOrigin {
        if (sites < 1) {
            throw new IllegalArgumentException("Samples come from " + sites + " sites; there must be at least 1");
        }
        if (privacy.isPresent()
                && initialWeights.filter(origin -> origin.privacy().isEmpty()).isPresent()) {
            throw new IllegalArgumentException("Samples state a privacy bound, but their initial weights have none");
        }
    }
}
