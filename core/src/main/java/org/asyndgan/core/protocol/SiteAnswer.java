package org.asyndgan.core.protocol;

/** A site's one answer to a batch. It closes that batch and all earlier ones of the site. */
public sealed interface SiteAnswer permits SiteGradient, SiteRefusal {

    BatchId batch();

    default SiteId site() {
        return batch().site();
    }
}
