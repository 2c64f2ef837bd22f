package org.asyndgan.protocol.port;

import java.util.List;
import org.asyndgan.protocol.SyntheticBatch;

/** Delivers a site's synthetic batches in the order in which they were generated. */
public interface SiteInbox {

    /** Starts reading at this offset; the run's first batch is at 0. */
    void startAt(long offset);

    /**
     * Returns the entries received since the last call, in order. Waits briefly if there are none.
     *
     * @throws RuntimeException ADG-121 if a newer session of this site has published a manifest
     */
    List<Delivery> poll();

    /** One entry of the site's batch log. Reading continues at {@code offset() + 1}. */
    sealed interface Delivery {
        long offset();
    }

    /** A batch of this run for this site. */
    record Received(SyntheticBatch batch, long offset) implements Delivery {}

    /** An invalid record. {@code reason} is a phrase that is printed after "the record". */
    record Invalid(long offset, String reason) implements Delivery {}

    /**
     * Retention has deleted batches before they were read.
     *
     * @param offset the offset of the last deleted batch
     */
    record Missed(long offset) implements Delivery {}
}
