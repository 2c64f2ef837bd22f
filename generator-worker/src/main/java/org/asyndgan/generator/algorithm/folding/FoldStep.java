package org.asyndgan.generator.algorithm.folding;

import java.util.Map;
import java.util.TreeMap;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.protocol.BatchId;
import org.asyndgan.protocol.FoldRecord;
import org.asyndgan.protocol.GeneratorVersion;
import org.asyndgan.protocol.LogLostException;
import org.asyndgan.protocol.SiteCorrection;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.protocol.SiteReport;
import org.asyndgan.protocol.port.RunLog;

/**
 * A journal record with the corrections that it folds: the complete input of one generator state transition.
 *
 * @param corrections by batch, one for each fold of the record
 */
public record FoldStep(FoldRecord record, Map<BatchId, SiteCorrection> corrections) {

    /**
     * Reads the corrections of a record that was committed earlier.
     *
     * @param before version of the generator that will replay the record
     * @throws LogLostException if the record is from another generator epoch, or one of its corrections was deleted
     */
    static FoldStep read(FoldRecord record, GeneratorVersion before, RunLog log) {
        if (record.made().epoch() != before.epoch()) {
            throw new LogLostException(
                    "At step " + record.made().step() + " the journal continues with generator epoch "
                            + record.made().epoch() + ", but the preceding state is from epoch "
                            + before.epoch() + ".");
        }
        Map<BatchId, SiteCorrection> corrections = new TreeMap<>();
        for (FoldRecord.Fold fold : record.folds()) {
            corrections.put(fold.batch(), log.read(fold.batch().site(), fold.offset()));
        }
        return new FoldStep(record, corrections);
    }

    /** Returns π_j · s · ∂L_j/∂ŷ for one fold. */
    FloatTensor weighted(FoldRecord.Fold fold) {
        return corrections.get(fold.batch()).values().times(fold.weight());
    }

    public Map<SiteId, SiteReport> reports() {
        Map<SiteId, SiteReport> reports = new TreeMap<>();
        corrections.values().forEach(correction -> reports.put(correction.site(), correction.report()));
        return reports;
    }
}
