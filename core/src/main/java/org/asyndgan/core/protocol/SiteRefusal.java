package org.asyndgan.core.protocol;

/**
 * The answer to a batch that gets no gradient.
 *
 * @param reason completes the sentence "the batch …"; cut to {@value #MAX_REASON} characters
 */
public record SiteRefusal(BatchId batch, String reason) implements SiteAnswer {

    public static final int MAX_REASON = 500;

    public SiteRefusal {
        reason = reason.substring(0, Math.min(reason.length(), MAX_REASON));
    }

    /** Refuses all open batches of a site that cannot know their ids: they were deleted, or cannot be read. */
    public static SiteRefusal ofAll(SiteId site, String reason) {
        return new SiteRefusal(new BatchId(site, Long.MAX_VALUE), reason);
    }
}
