package org.asyndgan.generator.algorithm;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.asyndgan.protocol.BatchId;
import org.asyndgan.protocol.FoldRecord;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.protocol.port.RunLog;

/**
 * Accounts for every answer of a run, using only the retained part of its log.
 *
 * @param answers answers that the generator has read
 * @param refused answers dropped, each with its reason in the journal
 * @param duplicates additional answers to a batch that was already answered
 * @param foldedTwice batches folded more than once; must be 0
 * @param lost answers that were read and neither folded nor dropped; must be 0
 * @param checksum checksum of the last weights, from the journal
 */
public record RunAudit(
        long steps,
        long answers,
        long folds,
        long refused,
        long duplicates,
        long foldedTwice,
        long lost,
        long checksum,
        boolean finished) {

    public static RunAudit of(RunSettings run, RunLog log) {
        Tally tally = new Tally();
        log.remaining(tally::add);
        List<BatchId> answered = new ArrayList<>();
        tally.positions.forEach(
                (site, end) -> log.answers(site, end, (answer, offset) -> answered.add(answer.batch())));
        return new RunAudit(
                tally.steps,
                answered.size(),
                tally.folded.size(),
                tally.refused,
                answered.size() - answered.stream().distinct().count(),
                tally.foldedTwice,
                answered.stream().filter(tally.open::contains).count(),
                tally.checksum,
                tally.steps >= run.steps());
    }

    private static final class Tally {

        final Map<SiteId, Long> positions = new TreeMap<>();
        final Set<BatchId> open = new HashSet<>();
        final Set<BatchId> folded = new HashSet<>();
        long refused;
        long foldedTwice;
        long steps;
        long checksum;

        void add(FoldRecord record) {
            for (FoldRecord.Fold fold : record.folds()) {
                open.remove(fold.batch());
                foldedTwice += folded.add(fold.batch()) ? 0 : 1;
            }
            for (FoldRecord.Drop drop : record.drops()) {
                open.remove(drop.batch());
                refused += drop.offset() < 0 ? 0 : 1;
            }
            open.addAll(record.batches());
            positions.putAll(record.positions());
            steps = record.made().step();
            checksum = record.checksum();
        }
    }
}
