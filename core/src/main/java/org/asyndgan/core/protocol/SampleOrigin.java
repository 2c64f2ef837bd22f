package org.asyndgan.core.protocol;

import java.util.Optional;

/**
 * The provenance of a release, for its data card.
 *
 * @param seed of the run
 * @param sites whose discriminators the generator learnt from, at least 1
 * @param morphed true if all sites shared morphed masks
 * @param privacy the bound that holds for all sites; empty if a site had no differential privacy
 */
public record SampleOrigin(long seed, int sites, boolean morphed, Optional<PrivacyStatement> privacy) {

    public SampleOrigin {
        if (sites < 1) {
            throw new IllegalArgumentException("Samples come from " + sites + " sites; there must be at least 1");
        }
    }
}
