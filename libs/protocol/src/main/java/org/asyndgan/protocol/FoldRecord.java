package org.asyndgan.protocol;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A journal record with every decision of one step. Together with the gradients that it references, it determines the
 * generator's next state, during training and replay.
 *
 * @param made version after the record; the step advances if anything was folded, and may skip ahead at the
 *     {@linkplain DraftLength end of the draft}
 * @param folds the applied gradients, in the order of backpropagation
 * @param drops batches that are closed without a gradient
 * @param members sites whose status, copy check or denoiser changes
 * @param batches the batches generated with the new weights, in order
 * @param positions next offset to read in the gradient topic of each site for which it has changed
 * @param checksum the checksum of the weights after the step
 * @param engine the fingerprint of the engine that computes the following steps, in a run's first record and in a
 *     {@linkplain #isHandover handover}; otherwise empty
 */
public record FoldRecord(
        GeneratorVersion made,
        List<Fold> folds,
        List<Drop> drops,
        List<MemberChange> members,
        List<BatchId> batches,
        Map<SiteId, Long> positions,
        long checksum,
        String engine) {

    public FoldRecord {
        folds = List.copyOf(folds);
        drops = List.copyOf(drops);
        members = List.copyOf(members);
        batches = List.copyOf(batches);
        positions = Collections.unmodifiableMap(new TreeMap<>(positions));
    }

    /** Creates a record that does not change the engine. */
    public FoldRecord(
            GeneratorVersion made,
            List<Fold> folds,
            List<Drop> drops,
            List<MemberChange> members,
            List<BatchId> batches,
            Map<SiteId, Long> positions,
            long checksum) {
        this(made, folds, drops, members, batches, positions, checksum, "");
    }

    /** Whether another engine took over here, so that the weights may differ by rounding from those recorded before. */
    public boolean isHandover() {
        return !engine.isEmpty() && made.step() > 0;
    }

    public FoldRecord withEngine(String fingerprint) {
        return new FoldRecord(made, folds, drops, members, batches, positions, checksum, fingerprint);
    }

    public FoldRecord withChecksum(long weights) {
        return new FoldRecord(made, folds, drops, members, batches, positions, weights, engine);
    }

    /**
     * A gradient that is applied in this step.
     *
     * @param generatedAt step of the weights that generated the batch
     * @param staleness steps that the generator has taken since the batch was generated
     * @param weight factor of the gradient: π_j (1 + staleness) in sync mode; in async mode 1, or more if it is raised and less if it is clipped;
     *     0 for a denoiser's answer that is all NaN
     * @param offset the offset of the gradient in its site's topic
     * @param norm Euclidean norm of the gradient before weighting; 0 for the answer of a denoiser
     */
    public record Fold(BatchId batch, long generatedAt, long staleness, double weight, long offset, double norm) {

        public Fold times(double factor) {
            return new Fold(batch, generatedAt, staleness, weight * factor, offset, norm);
        }
    }

    /**
     * One batch that is closed without a gradient.
     *
     * @param offset the offset of the answer in its site's topic; -1 if none arrived
     */
    public record Drop(BatchId batch, long offset, Rejection why) {}

    /**
     * A site's new status, copy check or denoiser.
     *
     * @param images n_j, real images at the site
     * @param copyCheck all statuses that the site has reported in this run, {@linkplain CopyCheckStatus#and combined}
     * @param masksEnd offset after the last mask in use, in the site's mask topic
     * @param hasDenoiser whether the site answers draft batches
     * @param keptSteps of that denoiser; see {@link DraftLength}
     */
    public record MemberChange(
            SiteId site,
            Status status,
            int images,
            CopyCheckStatus copyCheck,
            long masksEnd,
            boolean hasDenoiser,
            int keptSteps) {}

    /** Status of a site. */
    public enum Status {
        /** The site receives batches and has a share π of the objective. */
        JOINED,
        /** The site has been silent for too long. It rejoins with its next answer. */
        ABSENT,
        /** The site has paused, left, or been excluded by the centre. It may rejoin. */
        LEFT,
        /** The centre has revoked the site's access. It rejoins if it is admitted again. */
        REVOKED,
        /** The site sent too many faulty records and is excluded for the rest of the run. */
        SUSPENDED,
        /** The site has declined the run after joining it. It may approve the run again and rejoin. */
        WITHDRAWN,
        /** The site has stopped with an unresolved copy alarm. It rejoins when someone at the site acknowledges it. */
        QUARANTINED;

        /** Whether the site's masks and style may be used for the draft and the data set. */
        public boolean allowsUse() {
            return this == JOINED || this == ABSENT || this == LEFT;
        }

        /** Whether the site itself has stopped the use of its masks and style. */
        public boolean lacksConsent() {
            return this == WITHDRAWN || this == QUARANTINED;
        }
    }
}
