package org.asyndgan.protocol.port;

import org.asyndgan.protocol.SharedMask;
import org.asyndgan.protocol.SiteAnswer;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.protocol.SiteManifest;

/** An input to the generator that concerns one site. Offsets are those of the records in their topics. */
public sealed interface Arrival {

    SiteId site();

    /** The three topics that a site writes for the generator. */
    enum Source {
        MANIFESTS,
        MASKS,
        ANSWERS
    }

    /** A manifest received from a site. */
    record Presented(SiteId site, SiteManifest manifest, long offset) implements Arrival {}

    /** A mask with the run's size and classes. An invalid mask arrives as {@link Unreadable} instead. */
    record Shared(SiteId site, SharedMask mask, long offset) implements Arrival {}

    /** A site's answer to a batch: a gradient or a refusal. */
    record Answered(SiteId site, SiteAnswer answer, long offset) implements Arrival {}

    /** An invalid record. {@code reason} is a phrase without a subject, such as "has no key". */
    record Unreadable(SiteId site, Source source, long offset, String reason) implements Arrival {}

    /** Retention has deleted unread answers of the site; reading resumes at offset {@code next}. */
    record Deleted(SiteId site, long next) implements Arrival {}

    /** The operator has revoked the site or, if {@code isRevoked} is false, readmitted it. */
    record Revoked(SiteId site, boolean isRevoked) implements Arrival {}
}
