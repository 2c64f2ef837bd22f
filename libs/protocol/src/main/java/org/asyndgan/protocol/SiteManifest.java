package org.asyndgan.protocol;

/**
 * A site's state in a run and, once it has joined, a summary of its data. A joining site sends it after its masks.
 *
 * @param session a random id, regenerated whenever the site's worker starts
 * @param images n_j, real training images at the site; 1 … {@code masks}, or 0 in a {@link #stateOnly} manifest
 * @param copyCheck the status of the copy check since the site last joined
 * @param hasDenoiser whether the site answers draft batches
 * @param keptSteps how long that denoiser's weights were trained, as {@link DraftLength#reported}; 0 without one
 */
public record SiteManifest(
        SiteId site,
        String session,
        Participation participation,
        int images,
        int masks,
        CopyCheckStatus copyCheck,
        boolean hasDenoiser,
        int keptSteps) {

    public SiteManifest {
        boolean isStateOnly = images == 0 && masks == 0 && !participation.is(ParticipationState.JOINED);
        if (!isStateOnly && (images < 1 || masks < images)) {
            throw new IllegalArgumentException("Site " + site + " claims " + images + " images and " + masks
                    + " masks; it needs at least 1 image, and at least one mask per image");
        }
    }

    /** Creates a manifest that omits the site's data and settings. Before approval, a site sends only this kind. */
    public static SiteManifest stateOnly(SiteId site, String session, Participation participation) {
        return new SiteManifest(site, session, participation, 0, 0, CopyCheckStatus.OFF, /* hasDenoiser= */ false, 0);
    }

    /** Whether only {@link #participation} is meaningful; the other values of earlier manifests then still apply. */
    public boolean isStateOnly() {
        return images == 0;
    }
}
