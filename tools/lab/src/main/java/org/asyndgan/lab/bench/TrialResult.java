package org.asyndgan.lab.bench;

import java.util.List;
import org.asyndgan.generator.algorithm.RunAudit;

/**
 * The outcome of a {@link Trial}.
 *
 * @param kills the kills of a running process
 * @param missed kills whose target had already exited
 * @param recoveries completed restarts of the generator and the sites
 * @param replayed records replayed during those restarts
 * @param isReplayEqual true if a replay of the journal gave the recorded weights at every step
 * @param network checksum of the final model's weights
 * @param areRoundsComplete true if every site's weights were averaged in every round, and every site has the final model
 */
record TrialResult(
        List<Hit> kills,
        int missed,
        long recoveries,
        long replayed,
        RunAudit audit,
        boolean isReplayEqual,
        long network,
        boolean areRoundsComplete,
        List<String> leaks) {

    boolean hasPassed() {
        return audit.finished()
                && audit.lost() == 0
                && audit.foldedTwice() == 0
                && audit.answers() >= audit.folds()
                && isReplayEqual
                && areRoundsComplete
                && missed == 0
                && leaks.isEmpty();
    }

    String hashes() {
        return String.format("generator %08x, segmentation network %08x", audit.checksum(), network);
    }

    @Override
    public String toString() {
        return audit.steps() + " steps, kills " + kills.size() + ", missed " + missed + ", recoveries " + recoveries
                + " that replayed " + replayed + " records, folds " + audit.folds() + ", dropped " + audit.refused()
                + ", duplicates " + audit.duplicates() + ", folded twice " + audit.foldedTwice() + ", lost "
                + audit.lost()
                + ", leaks " + leaks + ", replay " + (isReplayEqual ? "equal" : "NOT EQUAL") + ", rounds "
                + (areRoundsComplete ? "complete" : "NOT COMPLETE") + ", " + hashes();
    }

    /** A kill, with the phase that the run was really in; see {@link Kill#kind} and {@link Kill#signal}. */
    record Hit(Phase phase, String kind, String signal) {}
}
