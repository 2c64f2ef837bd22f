package org.asyndgan.core.protocol;

import java.util.Optional;

/**
 * A site's state in a run and, once it has joined, the facts about what it shares. A joining site sends it after its masks.
 *
 * @param session random, new at each start of the site's worker
 * @param images n_j, real training images at the site; 1 … {@code masks}, or 0 in a {@link #stateOnly} manifest
 * @param masks number of masks that it has shared
 * @param morphed true if no shared mask is a patient's own
 * @param copyCheck its status since the site last joined
 * @param privacy the differential privacy of its discriminator, if any
 */
public record SiteManifest(
        SiteId site,
        String session,
        Participation participation,
        int images,
        int masks,
        boolean morphed,
        CopyCheckStatus copyCheck,
        Optional<PrivacyStatement> privacy) {

    public SiteManifest {
        boolean isStateOnly = images == 0 && masks == 0 && !participation.is(ParticipationState.JOINED);
        if (!isStateOnly && (images < 1 || masks < images)) {
            throw new IllegalArgumentException("Site " + site + " claims " + images + " images and " + masks
                    + " masks; it needs at least 1 image, and at least one mask an image");
        }
    }

    /** A manifest that says nothing about the site's data or settings. It is all that a site sends before approval. */
    public static SiteManifest stateOnly(SiteId site, String session, Participation participation) {
        return new SiteManifest(site, session, participation, 0, 0, false, CopyCheckStatus.OFF, Optional.empty());
    }

    /** Whether only {@link #participation} has a meaning, so that the facts of earlier manifests still hold. */
    public boolean isStateOnly() {
        return images == 0;
    }

    public SiteManifest with(Participation newParticipation, Optional<PrivacyStatement> newPrivacy) {
        return new SiteManifest(site, session, newParticipation, images, masks, morphed, copyCheck, newPrivacy);
    }
}
