package org.asyndgan.protocol;

import java.util.Comparator;

/**
 * Identifies a batch by its site and sequence number.
 *
 * @param sequence the site's batch number; generator epoch n counts from (n - 1) · 2³², so numbers are never reused
 */
public record BatchId(SiteId site, long sequence) implements Comparable<BatchId> {

    private static final Comparator<BatchId> ORDER =
            Comparator.comparing(BatchId::site).thenComparingLong(BatchId::sequence);

    public BatchId {
        if (sequence < 0) {
            throw new IllegalArgumentException(
                    "Batch " + sequence + " of site " + site + " is invalid: sequence numbers start at 0");
        }
    }

    /** Orders by site, then by sequence number. */
    @Override
    public int compareTo(BatchId other) {
        return ORDER.compare(this, other);
    }

    @Override
    public String toString() {
        return site + "/" + sequence;
    }
}
