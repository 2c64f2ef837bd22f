package org.asyndgan.core.site;

import java.util.List;
import org.asyndgan.core.protocol.SyntheticBatch;

/** Where a site's synthetic batches come in, in the order in which they were drawn. */
public interface SiteInbox {

    /** Reads on from this offset; 0 is the first of the run. */
    void startAt(long offset);

    /**
     * What has arrived since the last call, in order; empty if nothing has. Waits a moment, far less than a training step.
     *
     * @throws RuntimeException ADG-121 if another session of this site has presented itself after this one
     */
    List<Delivery> poll();

    /** One entry of the site's log of batches. Reading goes on at {@code offset() + 1}. */
    sealed interface Delivery {
        long offset();
    }

    /** A batch of this run for this site. */
    record Received(SyntheticBatch batch, long offset) implements Delivery {}

    /** @param reason completes the sentence "the record …" */
    record Invalid(long offset, String reason) implements Delivery {}

    /**
     * Retention has deleted batches before they were read.
     *
     * @param offset the last one that was deleted
     */
    record Missed(long offset) implements Delivery {}
}
