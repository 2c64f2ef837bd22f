package org.asyndgan.generator.algorithm.folding;

import java.util.Map;
import java.util.TreeMap;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.protocol.BatchId;
import org.asyndgan.protocol.FoldRecord;
import org.asyndgan.protocol.GeneratorVersion;
import org.asyndgan.protocol.LogLostException;
import org.asyndgan.protocol.SiteGradient;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.protocol.SiteReport;
import org.asyndgan.protocol.port.RunLog;

/**
 * A journal record with the gradients that it folds: the complete input of one generator state transition.
 *
 * @param gradients by batch, one for each fold of the record
 */
public record FoldStep(FoldRecord record, Map<BatchId, SiteGradient> gradients) {

    /**
     * Reads the gradients of a record that was committed earlier.
     *
     * @param before version of the generator that will replay the record
     * @throws LogLostException if the record is from another generator epoch, or one of its gradients was deleted
     */
    static FoldStep read(FoldRecord record, GeneratorVersion before, RunLog log) {
        if (record.made().epoch() != before.epoch()) {
            throw new LogLostException(
                    "At step " + record.made().step() + " the journal continues with generator epoch "
                            + record.made().epoch() + ", but the preceding state is from epoch "
                            + before.epoch() + ".");
        }
        Map<BatchId, SiteGradient> gradients = new TreeMap<>();
        for (FoldRecord.Fold fold : record.folds()) {
            gradients.put(fold.batch(), log.read(fold.batch().site(), fold.offset()));
        }
        return new FoldStep(record, gradients);
    }

    /** Returns π_j · s · ∂L_j/∂ŷ for one fold. */
    FloatTensor weighted(FoldRecord.Fold fold) {
        return gradients.get(fold.batch()).gradient().times(fold.weight());
    }

    public Map<SiteId, SiteReport> reports() {
        Map<SiteId, SiteReport> reports = new TreeMap<>();
        gradients.values().forEach(gradient -> reports.put(gradient.site(), gradient.report()));
        return reports;
    }
}
