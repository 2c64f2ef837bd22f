package org.asyndgan.core.protocol;

import java.util.Optional;

/**
 * A site's statement that it takes part in a run, or no longer does. It is sent after the site's masks.
 *
 * @param session random, new at each start of the site's worker
 * @param images n_j, real training images at the site; 1 … {@code masks}
 * @param masks number of masks that it has shared
 * @param morphed true if no shared mask is a patient's own
 * @param privacy the differential privacy of its discriminator, if any
 */
public record SiteManifest(
        SiteId site,
        String session,
        Presence presence,
        int images,
        int masks,
        boolean morphed,
        Optional<PrivacyStatement> privacy) {

    public SiteManifest {
        if (images < 1 || masks < images) {
            throw new IllegalArgumentException("Site " + site + " claims " + images + " images and " + masks
                    + " masks; it needs at least 1 image, and at least one mask an image");
        }
    }

    public SiteManifest with(Presence newPresence, Optional<PrivacyStatement> newPrivacy) {
        return new SiteManifest(site, session, newPresence, images, masks, morphed, newPrivacy);
    }

    /** Whether the site takes part. */
    public enum Presence {
        JOINED,
        LEFT
    }
}
