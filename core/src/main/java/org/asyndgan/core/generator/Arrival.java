package org.asyndgan.core.generator;

import org.asyndgan.core.protocol.SharedMask;
import org.asyndgan.core.protocol.SiteAnswer;
import org.asyndgan.core.protocol.SiteId;
import org.asyndgan.core.protocol.SiteManifest;

/** What the generator reads about a site. Each offset is that of the record in its topic. */
public sealed interface Arrival {

    SiteId site();

    /** The three topics that a site writes for the generator. */
    enum Source {
        MANIFESTS,
        MASKS,
        ANSWERS
    }

    /** A manifest. */
    record Presented(SiteId site, SiteManifest manifest, long offset) implements Arrival {}

    /** A mask of the run's size and classes; any other is {@link Unreadable}. */
    record Shared(SiteId site, SharedMask mask, long offset) implements Arrival {}

    /** A gradient or a refusal. */
    record Answered(SiteId site, SiteAnswer answer, long offset) implements Arrival {}

    /** @param reason completes the sentence "the record …" */
    record Unreadable(SiteId site, Source source, long offset, String reason) implements Arrival {}

    /** @param next offset at which the site's answers go on; retention has deleted unread ones before it */
    record Deleted(SiteId site, long next) implements Arrival {}

    /** @param isRevoked false if the operator has admitted the site again */
    record Revoked(SiteId site, boolean isRevoked) implements Arrival {}
}
