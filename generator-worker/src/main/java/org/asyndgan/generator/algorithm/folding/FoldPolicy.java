package org.asyndgan.generator.algorithm.folding;

import java.util.List;
import org.asyndgan.protocol.BatchId;
import org.asyndgan.protocol.FoldRecord.Fold;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteId;

/**
 * The rules in which sync and async mode differ. Both give each joined site the share π_j of the summed weight,
 * whatever its speed, before gradients are scaled, clipped or dropped.
 */
sealed interface FoldPolicy permits SyncPolicy, AsyncPolicy {

    static FoldPolicy of(RunSettings run) {
        return switch (run.mode()) {
            case SYNC -> new SyncPolicy(run);
            case ASYNC -> new AsyncPolicy(run);
        };
    }

    /** Whether a site is too late to count as joined. */
    boolean isAbsent(SiteId site, PendingAnswers answers);

    /** Whether the run waits while less than half of the data is present. */
    boolean needsHalfOfTheData();

    /** Whether a step other than the first needs gradients from a quorum of sites. */
    boolean needsQuorum(boolean isDeadlineOver);

    /** The most gradients that the next step may fold. */
    int maxFolds();

    /** Returns the weight, before clipping, of a gradient from a site with this share π_j. */
    double weight(double share, long staleness);

    /** Scales and clips the weights of a step's folds. {@code state} already includes their norms. */
    List<Fold> clipped(List<Fold> folds, RunState state);

    /** Returns up to {@code max} new batches. The caller must open all of them. */
    List<BatchId> newBatches(RunState state, long max);
}
