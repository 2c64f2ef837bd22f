package org.asyndgan.generator.algorithm.folding;

import java.util.List;
import org.asyndgan.protocol.BatchId;
import org.asyndgan.protocol.FoldRecord.Fold;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteId;

/**
 * Steps when the quorum (by default all joined sites) has answered, or at the optional deadline.
 *
 * <p>Each site has one open batch, whose gradient has weight π_j for each step since the batch was generated. As in the
 * paper, all sites are trusted and nothing is clipped.
 */
record SyncPolicy(RunSettings run) implements FoldPolicy {

    @Override
    public boolean isAbsent(SiteId site, PendingAnswers answers) {
        return answers.hasStaleBatch(site);
    }

    @Override
    public boolean needsHalfOfTheData() {
        // With a quorum or a deadline, the run file says which sites are enough.
        return run.quorum() == 0 && run.deadline() == 0;
    }

    @Override
    public boolean needsQuorum(boolean isDeadlineOver) {
        return !isDeadlineOver;
    }

    @Override
    public int maxFolds() {
        return Integer.MAX_VALUE;
    }

    @Override
    public double weight(double share, long staleness) {
        return share * (1 + staleness);
    }

    @Override
    public List<Fold> clipped(List<Fold> folds, RunState state) {
        return folds;
    }

    @Override
    public List<BatchId> newBatches(RunState state, long max) {
        return state.batchesForIdleSites(max);
    }
}
