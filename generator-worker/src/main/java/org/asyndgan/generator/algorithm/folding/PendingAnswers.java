package org.asyndgan.generator.algorithm.folding;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.protocol.BatchId;
import org.asyndgan.protocol.FoldRecord.Drop;
import org.asyndgan.protocol.FoldRecord.Status;
import org.asyndgan.protocol.GeneratorVersion;
import org.asyndgan.protocol.Rejection;
import org.asyndgan.protocol.Rejection.Kind;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteAnswer;
import org.asyndgan.protocol.SiteCorrection;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.protocol.SiteRefusal;
import org.asyndgan.protocol.port.Arrival;
import org.asyndgan.protocol.port.Arrival.Source;

/**
 * Validates the sites' answers and holds them until a journal record folds or drops their batches.
 *
 * <p>A batch gets one answer, which closes it and the site's earlier batches. Not thread-safe.
 */
final class PendingAnswers {

    /** Maximum Euclidean norm of a gradient; legitimate gradients stay far below it. */
    private static final int MAX_NORM = 100;

    /** A denoised pixel's maximum magnitude, with room for rounding. */
    private static final float MAX_PIXEL = 1.001f;

    private static final Rejection AFTER_DRAFT =
            new Rejection(Kind.STALE, "is not needed, because the draft is finished");

    private static final long NO_ANSWER = -1;

    private final RunSettings run;
    private final CentralGenerator generator;
    private final TopicBudgets budgets;
    private final Map<BatchId, Waiting> waiting = new TreeMap<>();
    private final Map<BatchId, Drop> drops = new TreeMap<>();
    private final Map<SiteId, Long> readUpTo = new TreeMap<>();

    /** Whether a site is absent, for the sites that have answered or timed out since the last record. */
    private final Map<SiteId, Boolean> absences = new TreeMap<>();

    PendingAnswers(CentralGenerator generator, TopicBudgets budgets) {
        this.run = generator.run();
        this.generator = generator;
        this.budgets = budgets;
    }

    void takeAnswer(SiteAnswer answer, long offset) {
        SiteId site = answer.site();
        readUpTo.put(site, offset + 1);
        List<BatchId> closed = unanswered(site).stream()
                .filter(batch -> batch.compareTo(answer.batch()) <= 0)
                .toList();
        switch (answer) {
            case SiteCorrection correction
            when closed.contains(answer.batch()) -> {
                giveUp(closed.subList(0, closed.size() - 1), "never arrived: the site answered " + answer.batch());
                absences.put(site, false);
                takeCorrection(correction, offset);
            }
            case SiteRefusal refusal
            when !closed.isEmpty() -> {
                Rejection why = new Rejection(Kind.REFUSED, "is a refusal: the batch " + refusal.reason());
                closed.forEach(batch -> drop(batch, offset, why));
                if (closed.stream().allMatch(generator.state()::isDraft)) {
                    // A site that has given up its denoiser refuses all open draft batches in a row.
                    budgets.reject(site, Source.ANSWERS, offset, why);
                    budgets.count(site, Source.ANSWERS, offset);
                } else {
                    budgets.fault(site, Source.ANSWERS, offset, why);
                }
            }
            case SiteCorrection _, SiteRefusal _ -> {
                budgets.reject(
                        site, Source.ANSWERS, offset, new Rejection(Kind.NOT_OPEN, "does not answer an open batch"));
                budgets.count(site, Source.ANSWERS, offset);
            }
        }
    }

    private void takeCorrection(SiteCorrection correction, long offset) {
        boolean isDraft = generator.state().isDraft(correction.batch());
        double norm = isDraft ? 0 : correction.values().norm();
        Optional<Rejection> fault =
                faultOf(correction, isDraft, norm).map(reason -> new Rejection(Kind.FAULTY, reason));
        if (fault.isPresent()) {
            drop(correction.batch(), offset, fault.get());
            budgets.fault(correction.site(), Source.ANSWERS, offset, fault.get());
            return;
        }
        budgets.clearFaults(correction.site(), Source.ANSWERS);
        if (generator.canFold(correction.batch())) {
            waiting.put(correction.batch(), new Waiting(correction, offset, norm));
        } else if (isDraft) {
            drop(correction.batch(), offset, AFTER_DRAFT);
        } else {
            long staleness = generator.version().stepsSince(correction.generatedBy());
            drop(correction.batch(), offset, new Rejection(Kind.STALE, "is " + staleness + " generator steps old"));
        }
    }

    private Optional<String> faultOf(SiteCorrection correction, boolean isDraft, double norm) {
        RunState state = generator.state();
        var generatedBy = new GeneratorVersion(state.version().epoch(), state.generatedAt(correction.batch()));
        if (!correction.generatedBy().equals(generatedBy)) {
            return Optional.of("names " + correction.generatedBy() + ", but the batch was generated by " + generatedBy);
        }
        int[] shape = correction.values().shape();
        int[] expected =
                isDraft ? run.geometry().draftBatchShape() : run.geometry().batchShape();
        if (!Arrays.equals(shape, expected)) {
            return Optional.of("has shape " + Arrays.toString(shape) + ", not " + Arrays.toString(expected));
        }
        if (isDraft && exceedsPixelRange(correction.values())) {
            return Optional.of("has a denoised pixel outside [-1, 1]");
        }
        return norm <= MAX_NORM ? Optional.empty() : Optional.of("has norm " + norm + "; the limit is " + MAX_NORM);
    }

    /** NaN passes, because it marks what a denoiser does not know. */
    private static boolean exceedsPixelRange(FloatTensor denoised) {
        for (int i = 0; i < denoised.size(); i++) {
            if (Math.abs(denoised.at(i)) > MAX_PIXEL) {
                return true;
            }
        }
        return false;
    }

    /** A site answers in order, so an unreadable answer belongs to its oldest batch. */
    void takeUnreadable(Arrival.Unreadable record) {
        Rejection why = new Rejection(Kind.INVALID, record.reason());
        budgets.fault(record.site(), record.source(), record.offset(), why);
        if (record.source() == Source.ANSWERS) {
            readUpTo.put(record.site(), record.offset() + 1);
            unanswered(record.site()).stream().limit(1).forEach(batch -> drop(batch, record.offset(), why));
        }
    }

    void takeDeleted(Arrival.Deleted deleted) {
        readUpTo.put(deleted.site(), deleted.next());
        giveUp(unanswered(deleted.site()), "was deleted by retention before it was read");
    }

    List<BatchId> unanswered(SiteId site) {
        return generator.openOf(site).stream()
                .filter(batch -> !waiting.containsKey(batch) && !drops.containsKey(batch))
                .toList();
    }

    void giveUp(List<BatchId> batches, String reason) {
        batches.forEach(batch -> drop(batch, NO_ANSWER, new Rejection(Kind.GIVEN_UP, reason)));
    }

    private void drop(BatchId batch, long offset, Rejection why) {
        drops.put(batch, new Drop(batch, offset, why));
    }

    void timeOut(SiteId site) {
        absences.put(site, true);
    }

    /** Whether the site has timed out and still owes an answer. */
    boolean hasTimedOut(SiteId site) {
        return absences.getOrDefault(site, generator.state().has(site, Status.ABSENT))
                && !unanswered(site).isEmpty();
    }

    /** Whether the site has an unanswered batch beyond the staleness limit. */
    boolean hasStaleBatch(SiteId site) {
        RunState state = generator.state();
        long oldestInTime =
                state.version().step() - run.allowedStaleness(state.members().size());
        // A draft batch can be folded at any age, but the run must not wait for it at every step.
        return unanswered(site).stream()
                .anyMatch(batch -> !generator.canFold(batch) || state.generatedAt(batch) < oldestInTime);
    }

    /** Adopts the statuses of the next record, and drops the gradients of sites that are not active in it. */
    void retainJoined(RunState state) {
        absences.clear();
        for (BatchId batch : List.copyOf(waiting.keySet())) {
            if (!state.isActive(batch.site())) {
                var why = new Rejection(Kind.MEMBERSHIP, "is from a site that has left or is suspended");
                drop(batch, waiting.remove(batch).offset(), why);
            }
        }
    }

    long sitesWithGradient() {
        return waiting.keySet().stream().map(BatchId::site).distinct().count();
    }

    /** Removes and returns up to {@code max} valid gradients, preferring the oldest batches. They are sorted by batch. */
    List<Waiting> drainGradients(int max) {
        List<BatchId> batches = waiting.keySet().stream()
                .sorted(Comparator.comparingLong(generator.state()::generatedAt))
                .limit(max)
                .sorted()
                .toList();
        return batches.stream().map(waiting::remove).toList();
    }

    /** Drops the answers that are still pending at the draft's last step. */
    void dropDraftAnswers() {
        waiting.forEach((batch, answer) -> drop(batch, answer.offset(), AFTER_DRAFT));
        waiting.clear();
    }

    List<Drop> drainDrops() {
        List<Drop> all = List.copyOf(drops.values());
        drops.clear();
        return all;
    }

    /** After a crash, reading resumes at each site's oldest pending gradient. */
    Map<SiteId, Long> newPositions() {
        Map<SiteId, Long> positions = new TreeMap<>(readUpTo);
        waiting.forEach((batch, answer) -> positions.merge(batch.site(), answer.offset(), Math::min));
        positions.entrySet().removeAll(generator.state().positions().entrySet());
        return positions;
    }

    /** A valid correction with its offset in the site's topic and its Euclidean norm, which is 0 for a denoiser's answer. */
    record Waiting(SiteCorrection correction, long offset, double norm) {}
}
