package org.asyndgan.protocol.port;

import java.util.List;
import org.asyndgan.protocol.FoldRecord;
import org.asyndgan.protocol.Rejection;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.protocol.SyntheticBatch;
import org.asyndgan.protocol.SyntheticSample;

/** The generator's output. */
public interface GeneratorOutbox {

    /**
     * Writes consecutive journal records and their batches in one transaction.
     *
     * @return position after the last record, from which {@link RunLog#replay} continues
     * @throws RuntimeException if the outcome is unknown; the caller must recover, because its state may be ahead of
     *     the log
     */
    long commit(List<FoldRecord> records, List<SyntheticBatch> batches);

    default long commit(FoldRecord record, List<SyntheticBatch> batches) {
        return commit(List.of(record), batches);
    }

    /** Writes a dead letter about a site's record, at least once. The inbox never writes dead letters. */
    void deadLetter(SiteId site, Arrival.Source source, long offset, Rejection why);

    /** Publishes samples with at-least-once delivery and returns when they are stored. */
    void publishSamples(List<SyntheticSample> samples);

    /** Returns the index of the sample that was stored last, or 0 if there is none or it is of another revision. */
    int lastSampleIndex(int revision);
}
