package org.asyndgan.protocol;

/** A site's single answer to a batch. It closes that batch and all of the site's earlier batches. */
public sealed interface SiteAnswer permits SiteCorrection, SiteRefusal {

    BatchId batch();

    default SiteId site() {
        return batch().site();
    }
}
