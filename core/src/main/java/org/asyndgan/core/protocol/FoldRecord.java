package org.asyndgan.core.protocol;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * One record of the journal: every decision of one step. With the gradients that it names, it takes the generator from one
 * state to the next, live and in every replay.
 *
 * @param made version after the record; its step is one more than before if anything was folded
 * @param folds in the order of backpropagation
 * @param drops batches that are closed without a gradient
 * @param members sites whose status, copy check or privacy statement changes
 * @param batches drawn with the new weights, in order
 * @param positions next offset to read in the gradient topic of each site for which it has changed
 * @param checksum of the weights after the step, {@link org.asyndgan.nn.backend.StoredVector#checksum}
 */
public record FoldRecord(
        GeneratorVersion made,
        List<Fold> folds,
        List<Drop> drops,
        List<MemberChange> members,
        List<BatchId> batches,
        Map<SiteId, Long> positions,
        long checksum) {

    public FoldRecord {
        folds = List.copyOf(folds);
        drops = List.copyOf(drops);
        members = List.copyOf(members);
        batches = List.copyOf(batches);
        positions = Collections.unmodifiableMap(new TreeMap<>(positions));
    }

    public FoldRecord withChecksum(long weights) {
        return new FoldRecord(made, folds, drops, members, batches, positions, weights);
    }

    /**
     * One gradient that is folded in.
     *
     * @param generatedAt step of the weights that drew the batch
     * @param staleness steps that the generator has taken since
     * @param weight factor of the gradient: π_j / √(1 + staleness), less if the site cap shortens it
     * @param offset of the gradient in its site's topic
     * @param norm Euclidean norm of the gradient before weighting
     */
    public record Fold(BatchId batch, long generatedAt, long staleness, double weight, long offset, double norm) {}

    /**
     * One batch that is closed without a gradient.
     *
     * @param offset of the answer in its site's topic; -1 if none came
     */
    public record Drop(BatchId batch, long offset, Rejection why) {}

    /**
     * A site's new status, copy check or privacy statement.
     *
     * @param images n_j, real images at the site
     * @param morphed true if it has joined with morphed masks
     * @param copyCheck all that it has stated in this run, {@linkplain CopyCheckStatus#and combined}
     * @param privacy the weakest differential privacy that it has stated in this run; empty if it ever stated none
     * @param masksEnd offset after the last mask that counts, in the site's topic of masks
     */
    public record MemberChange(
            SiteId site,
            Status status,
            int images,
            boolean morphed,
            CopyCheckStatus copyCheck,
            Optional<PrivacyStatement> privacy,
            long masksEnd) {}

    /** Status of a site. */
    public enum Status {
        /** Gets batches and has a share π of the objective. */
        JOINED,
        /** Has paused or left, or the centre goes on without it. It may join again. */
        LEFT,
        /** Sent too many faulty records. It is out for the rest of the run. */
        SUSPENDED
    }
}
