package org.asyndgan.core.generator;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.asyndgan.core.generator.Arrival.Source;
import org.asyndgan.core.protocol.BatchId;
import org.asyndgan.core.protocol.CopyCheckStatus;
import org.asyndgan.core.protocol.FoldMode;
import org.asyndgan.core.protocol.FoldRecord;
import org.asyndgan.core.protocol.FoldRecord.Drop;
import org.asyndgan.core.protocol.FoldRecord.Fold;
import org.asyndgan.core.protocol.FoldRecord.MemberChange;
import org.asyndgan.core.protocol.FoldRecord.Status;
import org.asyndgan.core.protocol.GeneratorVersion;
import org.asyndgan.core.protocol.Participation;
import org.asyndgan.core.protocol.ParticipationState;
import org.asyndgan.core.protocol.PrivacyStatement;
import org.asyndgan.core.protocol.Rejection;
import org.asyndgan.core.protocol.Rejection.Kind;
import org.asyndgan.core.protocol.RunSettings;
import org.asyndgan.core.protocol.SiteAnswer;
import org.asyndgan.core.protocol.SiteGradient;
import org.asyndgan.core.protocol.SiteId;
import org.asyndgan.core.protocol.SiteManifest;
import org.asyndgan.core.protocol.SiteRefusal;

/**
 * Plans the next journal record: which sites take part, how gradients are weighted, and which batches to generate.
 *
 * <ul>
 *   <li>A <b>site</b> joins when its manifest and all its masks have arrived. The first step waits for sites that are
 *       silent or awaiting approval, but not for sites in any other {@link ParticipationState}.
 *   <li>A <b>batch</b> gets one answer, which closes it and the site's earlier batches. A site has few open batches,
 *       so an absent site is not flooded and no heartbeat is needed.
 *   <li>A <b>step</b> folds all pending gradients. Async mode steps as soon as there is one. Sync mode waits for the
 *       quorum (by default all joined sites) or the optional deadline. The first step always waits for the quorum.
 *   <li>Each joined site has the <b>share</b> π_j of the summed weight, whatever its speed. In async mode, the
 *       {@link FairScheduler} assigns it π_j of the batches, and each gradient has weight 1. In sync mode it has one open
 *       batch, whose gradient has weight π_j for each step since the batch was generated. Clipping and dropped gradients lower it.
 *   <li>A site is <b>absent</b> until its next answer if an async run has waited for it too long
 *       ({@link AnswerTimeouts}), or if a sync run has left its batch behind by more than the staleness limit.
 * </ul>
 *
 * <p>The planner has no durable state: after a crash, input that is not in the journal is reread. Not thread-safe.
 */
final class FoldPlanner {

    /** Maximum Euclidean norm of a gradient; legitimate gradients stay far below it. */
    private static final int MAX_NORM = 100;

    /** Maximum image elements per record (64 MiB of float32). Further batches go into the next record. */
    private static final long MAX_ELEMENTS = 1 << 24;

    private static final long NO_ANSWER = -1;

    private final RunSettings run;
    private final CentralGenerator generator;
    private final Set<SiteId> invited;
    private final TopicBudgets budgets;
    private final FairScheduler scheduler;
    private final Set<SiteId> revoked = new HashSet<>();
    private final Map<SiteId, SiteManifest> manifests = new TreeMap<>();
    private final Map<SiteId, Participation> participations = new TreeMap<>();
    private final Map<SiteId, CopyCheckStatus> copyChecks = new TreeMap<>();
    private final Map<BatchId, Waiting> waiting = new TreeMap<>();
    private final Map<BatchId, Drop> drops = new TreeMap<>();
    private final Map<SiteId, Long> readUpTo = new TreeMap<>();

    /** Whether a site is absent, for the sites that have answered or timed out since the last record. */
    private final Map<SiteId, Boolean> absences = new TreeMap<>();

    /** Whether the last plan was empty and nothing has happened since, so that idle polls cost nothing. */
    private boolean isIdle;

    /** Only {@code invited} sites may take part; any other member is marked as having left. */
    FoldPlanner(CentralGenerator generator, Collection<SiteId> invited, TopicBudgets budgets) {
        this.run = generator.run();
        this.generator = generator;
        this.invited = new TreeSet<>(invited);
        this.budgets = budgets;
        this.scheduler = new FairScheduler(run);
    }

    void take(Arrival arrival) {
        SiteId site = arrival.site();
        isIdle = false;
        if (arrival instanceof Arrival.Answered answered) {
            readUpTo.put(site, answered.offset() + 1);
            takeAnswer(answered.answer(), answered.offset());
        } else if (arrival instanceof Arrival.Presented presented) {
            budgets.count(site, Source.MANIFESTS, presented.offset());
            budgets.clearFaults(site, Source.MANIFESTS);
            participations.put(site, presented.manifest().participation());
            if (!presented.manifest().isStateOnly()) {
                manifests.put(site, presented.manifest());
                copyChecks.merge(site, presented.manifest().copyCheck(), CopyCheckStatus::and);
            }
        } else if (arrival instanceof Arrival.Shared shared) {
            budgets.count(site, Source.MASKS, shared.offset());
            budgets.clearFaults(site, Source.MASKS);
            generator.masks().add(shared.mask(), shared.offset());
        } else if (arrival instanceof Arrival.Unreadable record) {
            takeUnreadable(record);
        } else if (arrival instanceof Arrival.Deleted deleted) {
            readUpTo.put(site, deleted.next());
            giveUp(unanswered(site), "was deleted by retention before it was read");
        } else if (((Arrival.Revoked) arrival).isRevoked()) {
            revoked.add(site);
        } else {
            revoked.remove(site);
        }
    }

    private void takeAnswer(SiteAnswer answer, long offset) {
        SiteId site = answer.site();
        List<BatchId> closed = unanswered(site).stream()
                .filter(batch -> batch.compareTo(answer.batch()) <= 0)
                .toList();
        if (answer instanceof SiteGradient gradient && closed.contains(answer.batch())) {
            giveUp(closed.subList(0, closed.size() - 1), "never arrived: the site answered " + answer.batch());
            absences.put(site, false);
            takeGradient(gradient, offset);
        } else if (answer instanceof SiteRefusal refusal && !closed.isEmpty()) {
            Rejection why = new Rejection(Kind.REFUSED, "is a refusal: the batch " + refusal.reason());
            closed.forEach(batch -> drop(batch, offset, why));
            budgets.fault(site, Source.ANSWERS, offset, why);
        } else {
            budgets.reject(site, Source.ANSWERS, offset, new Rejection(Kind.NOT_OPEN, "does not answer an open batch"));
            budgets.count(site, Source.ANSWERS, offset);
        }
    }

    private void takeGradient(SiteGradient gradient, long offset) {
        double norm = gradient.gradient().norm();
        Optional<Rejection> fault = faultOf(gradient, norm).map(reason -> new Rejection(Kind.FAULTY, reason));
        if (fault.isPresent()) {
            drop(gradient.batch(), offset, fault.get());
            budgets.fault(gradient.site(), Source.ANSWERS, offset, fault.get());
            return;
        }
        budgets.clearFaults(gradient.site(), Source.ANSWERS);
        if (generator.canFold(gradient.batch())) {
            waiting.put(gradient.batch(), new Waiting(gradient, offset, norm));
        } else {
            long staleness = generator.version().stepsSince(gradient.generatedBy());
            drop(gradient.batch(), offset, new Rejection(Kind.STALE, "is " + staleness + " generator steps old"));
        }
    }

    private Optional<String> faultOf(SiteGradient gradient, double norm) {
        RunState state = generator.state();
        var generatedBy = new GeneratorVersion(state.version().epoch(), state.generatedAt(gradient.batch()));
        if (!gradient.generatedBy().equals(generatedBy)) {
            return Optional.of("names " + gradient.generatedBy() + ", but the batch was generated by " + generatedBy);
        }
        int[] shape = gradient.gradient().shape();
        if (!Arrays.equals(shape, batchShape())) {
            return Optional.of("has shape " + Arrays.toString(shape) + ", not " + Arrays.toString(batchShape()));
        }
        return norm <= MAX_NORM ? Optional.empty() : Optional.of("has norm " + norm + "; the limit is " + MAX_NORM);
    }

    private int[] batchShape() {
        int size = run.image().size();
        return new int[] {run.batchSize(), run.channels(), size, size};
    }

    /** A site answers in order, so an unreadable answer belongs to its oldest batch. */
    private void takeUnreadable(Arrival.Unreadable record) {
        Rejection why = new Rejection(Kind.INVALID, record.reason());
        budgets.fault(record.site(), record.source(), record.offset(), why);
        if (record.source() == Source.ANSWERS) {
            readUpTo.put(record.site(), record.offset() + 1);
            unanswered(record.site()).stream().limit(1).forEach(batch -> drop(batch, record.offset(), why));
        }
    }

    boolean isAwaited(BatchId batch) {
        return unanswered(batch.site()).contains(batch);
    }

    private List<BatchId> unanswered(SiteId site) {
        return generator.openOf(site).stream()
                .filter(batch -> !waiting.containsKey(batch) && !drops.containsKey(batch))
                .toList();
    }

    private void giveUp(List<BatchId> batches, String reason) {
        batches.forEach(batch -> drop(batch, NO_ANSWER, new Rejection(Kind.GIVEN_UP, reason)));
    }

    private void drop(BatchId batch, long offset, Rejection why) {
        drops.put(batch, new Drop(batch, offset, why));
    }

    /** Continues an async run without the awaited sites that have timed out, provided that another site is idle. */
    void markAbsent(Predicate<SiteId> hasTimedOut) {
        Set<SiteId> awaited = awaited();
        if (generator.version().step() > 0 && awaited.size() < expected().size()) {
            awaited.stream().filter(hasTimedOut).forEach(site -> absences.put(site, true));
            isIdle &= absences.isEmpty();
        }
    }

    /** Plans the next step, if any, without its checksum. The caller must apply it before any other call. */
    Optional<FoldStep> next(boolean isDeadlineOver) {
        Optional<FoldStep> step = isIdle && !isDeadlineOver ? Optional.empty() : plan(isDeadlineOver);
        isIdle = step.isEmpty();
        return step;
    }

    private Optional<FoldStep> plan(boolean isDeadlineOver) {
        List<MemberChange> changes = memberChanges();
        if (generator.isFinished() || (generator.members().isEmpty() && changes.size() < quorum())) {
            return Optional.empty();
        }
        RunState state = generator.state().with(changes);
        for (BatchId batch : List.copyOf(waiting.keySet())) {
            if (!state.has(batch.site(), Status.JOINED)) {
                var why = new Rejection(Kind.MEMBERSHIP, "is from a site that has left or is suspended");
                drop(batch, waiting.remove(batch).offset(), why);
            }
        }
        Map<BatchId, SiteGradient> gradients = new TreeMap<>();
        List<Fold> folds = isTimeToStep(isDeadlineOver) ? folds(state) : List.of();
        folds.forEach(
                fold -> gradients.put(fold.batch(), waiting.remove(fold.batch()).gradient()));
        GeneratorVersion made =
                folds.isEmpty() ? state.version() : state.version().next();
        List<Drop> dropped = List.copyOf(drops.values());
        RunState closed = state.after(new FoldRecord(made, folds, dropped, List.of(), List.of(), Map.of(), 0));
        List<BatchId> batches = made.step() < run.steps() ? newBatches(closed) : List.of();
        drops.clear();
        absences.clear();
        if (folds.isEmpty() && dropped.isEmpty() && changes.isEmpty() && batches.isEmpty()) {
            return Optional.empty();
        }
        var record = new FoldRecord(made, clipped(folds, closed), dropped, changes, batches, newPositions(), 0);
        return Optional.of(new FoldStep(record, gradients));
    }

    private List<MemberChange> memberChanges() {
        Set<SiteId> known = new TreeSet<>(manifests.keySet());
        known.addAll(generator.members().keySet());
        return known.stream()
                .map(site -> generator.members().containsKey(site) ? changeOf(site) : joining(site))
                .flatMap(Optional::stream)
                .toList();
    }

    private Optional<MemberChange> joining(SiteId site) {
        SiteManifest manifest = manifests.get(site);
        long masksEnd = generator.masks().end(site);
        var change = new MemberChange(
                site, Status.JOINED, manifest.images(), copyChecks.get(site), manifest.privacy(), masksEnd);
        return statusOf(site) == Status.JOINED && hasAllMasks(site) ? Optional.of(change) : Optional.empty();
    }

    /** A member's privacy statement can only weaken, because a later manifest cannot protect earlier gradients. */
    private Optional<MemberChange> changeOf(SiteId site) {
        Member member = generator.members().get(site);
        var stated = manifests.containsKey(site) ? manifests.get(site).privacy() : member.privacy();
        var privacy = PrivacyStatement.weaker(member.privacy(), stated);
        var copyCheck = member.copyCheck().and(copyChecks.getOrDefault(site, member.copyCheck()));
        var change = new MemberChange(site, statusOf(site), member.images(), copyCheck, privacy, member.masksEnd());
        return change.status() == member.status() && copyCheck == member.copyCheck() && privacy.equals(member.privacy())
                ? Optional.empty()
                : Optional.of(change);
    }

    /** The status that a site has, or will have once its manifest and masks have arrived. */
    private Status statusOf(SiteId site) {
        if (budgets.isBarred(site) || generator.state().has(site, Status.SUSPENDED)) {
            return Status.SUSPENDED;
        }
        if (revoked.contains(site)) {
            return Status.REVOKED;
        }
        if (stateOf(site) != ParticipationState.JOINED || !invited.contains(site)) {
            return Status.LEFT;
        }
        return isAbsent(site) ? Status.ABSENT : Status.JOINED;
    }

    private boolean isAbsent(SiteId site) {
        if (run.mode() == FoldMode.SYNC) {
            return !unanswered(site).stream().allMatch(generator::canFold);
        }
        return absences.getOrDefault(site, generator.state().has(site, Status.ABSENT))
                && !unanswered(site).isEmpty();
    }

    /** A site that has not sent a manifest yet is expected to join. */
    private ParticipationState stateOf(SiteId site) {
        return participations.getOrDefault(site, Participation.JOINED).state();
    }

    private boolean hasAllMasks(SiteId site) {
        return manifests.containsKey(site)
                && generator.masks().received(site) >= manifests.get(site).masks();
    }

    /** Returns the joined sites or, before the first record, the sites that may still join. */
    private List<SiteId> expected() {
        boolean hasBegun = !generator.members().isEmpty();
        return (hasBegun ? generator.members().keySet() : invited)
                .stream()
                        .filter(site -> statusOf(site) == Status.JOINED || (!hasBegun && awaitsApproval(site)))
                        .toList();
    }

    private boolean awaitsApproval(SiteId site) {
        return stateOf(site) == ParticipationState.AWAITING_APPROVAL && mayTakePart(site);
    }

    private boolean mayTakePart(SiteId site) {
        return invited.contains(site)
                && !revoked.contains(site)
                && statusOf(site) != Status.SUSPENDED
                && stateOf(site).mayTakePart();
    }

    /** A configured quorum is not reduced for paused sites, only when too few sites are still able to take part. */
    private long quorum() {
        if (run.quorum() == 0) {
            return expected().size();
        }
        return invited.stream().filter(this::mayTakePart).limit(run.quorum()).count();
    }

    private boolean isTimeToStep(boolean isDeadlineOver) {
        boolean needsQuorum = generator.version().step() == 0 || (run.mode() == FoldMode.SYNC && !isDeadlineOver);
        long answered = waiting.keySet().stream().map(BatchId::site).distinct().count();
        return answered > 0 && (!needsQuorum || answered >= quorum());
    }

    /** Sorted by version and batch, so that the step does not depend on the order of arrival. */
    private List<Fold> folds(RunState state) {
        Map<SiteId, Double> shares = state.shares(run.weighting());
        List<Fold> folds = new ArrayList<>();
        waiting.forEach((batch, answer) -> {
            long staleness = state.version().step() - state.generatedAt(batch);
            double weight = run.mode() == FoldMode.ASYNC ? 1 : shares.get(batch.site()) * (1 + staleness);
            folds.add(new Fold(batch, state.generatedAt(batch), staleness, weight, answer.offset(), answer.norm()));
        });
        folds.sort(Comparator.comparingLong(Fold::generatedAt));
        return folds;
    }

    /** Sync mode follows the paper, which trusts all sites and does not clip. */
    private List<Fold> clipped(List<Fold> folds, RunState withTheirNorms) {
        if (run.mode() == FoldMode.SYNC || folds.isEmpty()) {
            return folds;
        }
        var clipper = MedianNormClipper.of(withTheirNorms);
        return folds.stream()
                .map(fold -> fold.times(clipper.factor(fold.norm())))
                .toList();
    }

    /** In sync mode and before the first step, every joined site has one open batch. */
    private List<BatchId> newBatches(RunState state) {
        long elements = Arrays.stream(batchShape()).asLongStream().reduce(1, Math::multiplyExact);
        long max = Math.max(1, MAX_ELEMENTS / elements);
        if (run.mode() == FoldMode.ASYNC && state.version().step() > 0) {
            return scheduler.assign(state, max);
        }
        return state.members().keySet().stream()
                .filter(site ->
                        state.has(site, Status.JOINED) && state.openOf(site).isEmpty())
                .map(site -> new BatchId(site, state.nextSequence(site)))
                .limit(max)
                .toList();
    }

    /** After a crash, reading resumes at each site's oldest pending gradient. */
    private Map<SiteId, Long> newPositions() {
        Map<SiteId, Long> positions = new TreeMap<>(readUpTo);
        waiting.forEach((batch, answer) -> positions.merge(batch.site(), answer.offset(), Math::min));
        positions.entrySet().removeAll(generator.state().positions().entrySet());
        return positions;
    }

    /** Plans the record that starts a new generator epoch from the current weights and drops all open batches. */
    FoldStep nextEpoch(int epoch, Map<SiteId, Long> positions) {
        generator.members().keySet().forEach(site -> giveUp(unanswered(site), "was lost with the journal"));
        var made = new GeneratorVersion(epoch, generator.version().step());
        var record = new FoldRecord(made, List.of(), List.copyOf(drops.values()), List.of(), List.of(), positions, 0);
        drops.clear();
        return new FoldStep(record, Map.of());
    }

    /** The sites whose masks or answers are missing for the next step. */
    Set<SiteId> awaited() {
        boolean hasBegun = !generator.members().isEmpty();
        return expected().stream()
                .filter(site -> hasBegun ? !unanswered(site).isEmpty() : !hasAllMasks(site) || awaitsApproval(site))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** The latest reported state of each site. */
    Map<SiteId, Participation> participations() {
        return Collections.unmodifiableMap(participations);
    }

    /** Whether too few sites are joined or awaiting approval for the next step to be taken. */
    boolean lacksSites() {
        boolean needsQuorum = generator.version().step() == 0 || (run.mode() == FoldMode.SYNC && run.deadline() == 0);
        long coming = invited.stream()
                .filter(site -> statusOf(site) == Status.JOINED || awaitsApproval(site))
                .count();
        return coming < Math.max(1, needsQuorum ? quorum() : 0);
    }

    private record Waiting(SiteGradient gradient, long offset, double norm) {}
}
