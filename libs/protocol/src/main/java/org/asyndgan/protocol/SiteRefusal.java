package org.asyndgan.protocol;

/**
 * The answer to a batch that gets no gradient.
 *
 * @param reason a phrase that is printed after "the batch"; truncated to {@value #MAX_REASON} characters
 */
public record SiteRefusal(BatchId batch, String reason) implements SiteAnswer {

    public static final int MAX_REASON = 500;

    public SiteRefusal {
        reason = reason.substring(0, Math.min(reason.length(), MAX_REASON));
    }

    /** Refuses all open batches of a site, for when their ids are unknown because they were deleted or unreadable. */
    public static SiteRefusal ofAll(SiteId site, String reason) {
        return new SiteRefusal(new BatchId(site, Long.MAX_VALUE), reason);
    }
}
