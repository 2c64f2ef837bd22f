package org.asyndgan.generator.algorithm.folding;

import java.util.List;
import org.asyndgan.base.method.GeneratorKind;
import org.asyndgan.protocol.BatchId;
import org.asyndgan.protocol.FoldRecord.Fold;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.RunStage;
import org.asyndgan.protocol.SiteId;

/**
 * Steps as soon as there is a gradient.
 *
 * <p>The {@link FairScheduler} assigns a site π_j of the batches, and each gradient has weight 1 before it is scaled and clipped.
 * A silent site halts the scheduler within the staleness limit, so the others cannot use up the run before it
 * {@linkplain AnswerTimeouts times out}. Not thread-safe.
 */
final class AsyncPolicy implements FoldPolicy {

    private final FairScheduler scheduler;
    private final RunSettings run;

    AsyncPolicy(RunSettings run) {
        this.scheduler = new FairScheduler(run);
        this.run = run;
    }

    @Override
    public boolean isAbsent(SiteId site, PendingAnswers answers) {
        return answers.hasTimedOut(site);
    }

    @Override
    public boolean needsHalfOfTheData() {
        return true;
    }

    @Override
    public boolean needsQuorum(boolean isDeadlineOver) {
        return false;
    }

    /**
     * Each answer of a denoiser costs the centre a full training step, and Muon moves the refiner as far for one gradient
     * as for a sum of several. The number of steps should therefore count the answers. Only the generator TRANSPOSED, which
     * uses Adam, folds all that have arrived.
     */
    @Override
    public int maxFolds() {
        return run.generator().kind() == GeneratorKind.TRANSPOSED ? Integer.MAX_VALUE : 1;
    }

    @Override
    public double weight(double share, long staleness) {
        return 1;
    }

    @Override
    public List<Fold> clipped(List<Fold> folds, RunState state) {
        var clipper = MedianNormClipper.of(state);
        return folds.stream()
                .map(fold -> fold.times(clipper.factor(
                        fold.norm(),
                        state.members().get(fold.batch().site()).contribution().norms())))
                .toList();
    }

    @Override
    public List<BatchId> newBatches(RunState state, long max) {
        if (state.version().step() == 0) {
            return state.batchesForIdleSites(max);
        }
        return scheduler.assign(
                state, state.stage() == RunStage.DRAFTING ? Math.min(max, missingDraftBatches(state)) : max);
    }

    /** The draft batches that are needed beyond the open ones, given that each step folds one. */
    private long missingDraftBatches(RunState state) {
        long open = state.members().keySet().stream()
                .filter(state::isActive)
                .mapToLong(site -> state.openOf(site).size())
                .sum();
        return state.draftLength(run) - state.version().step() - open;
    }
}
