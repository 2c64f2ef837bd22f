package org.asyndgan.generator.algorithm.folding;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.protocol.BatchId;
import org.asyndgan.protocol.FoldRecord;
import org.asyndgan.protocol.FoldRecord.Drop;
import org.asyndgan.protocol.FoldRecord.Fold;
import org.asyndgan.protocol.FoldRecord.MemberChange;
import org.asyndgan.protocol.FoldRecord.Status;
import org.asyndgan.protocol.GeneratorVersion;
import org.asyndgan.protocol.Participation;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.RunStage;
import org.asyndgan.protocol.SiteCorrection;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.protocol.port.Arrival;
import org.asyndgan.protocol.port.Arrival.Source;

/**
 * Plans the next journal record: which sites take part, how gradients are weighted, and which batches to generate.
 *
 * <p>{@link Membership} decides who takes part, {@link PendingAnswers} which gradients are valid, and the
 * {@link FoldPolicy} when to step and how many of them to fold. The first step always waits for the quorum.
 * A site has few open batches, so an absent site is not flooded and no heartbeat is needed.
 *
 * <p>The planner has no durable state: after a crash, input that is not in the journal is reread. Not thread-safe.
 */
public final class FoldPlanner {

    /** Maximum image elements per record (64 MiB of float32). Further batches go into the next record. */
    private static final long MAX_ELEMENTS = 1 << 24;

    private final RunSettings run;
    private final CentralGenerator generator;
    private final TopicBudgets budgets;
    private final FoldPolicy policy;
    private final PendingAnswers answers;
    private final Membership membership;

    /** Whether the last plan was empty and nothing has happened since, so that idle polls cost nothing. */
    private boolean isIdle;

    /** Only {@code invited} sites may take part; any other member is marked as having left. */
    public FoldPlanner(CentralGenerator generator, Collection<SiteId> invited, TopicBudgets budgets) {
        this.run = generator.run();
        this.generator = generator;
        this.budgets = budgets;
        this.policy = FoldPolicy.of(run);
        this.answers = new PendingAnswers(generator, budgets);
        this.membership = new Membership(generator, invited, budgets, site -> policy.isAbsent(site, answers));
    }

    public void take(Arrival arrival) {
        SiteId site = arrival.site();
        isIdle = false;
        switch (arrival) {
            case Arrival.Answered answered -> answers.takeAnswer(answered.answer(), answered.offset());
            case Arrival.Presented presented -> {
                budgets.count(site, Source.MANIFESTS, presented.offset());
                budgets.clearFaults(site, Source.MANIFESTS);
                membership.takeManifest(site, presented.manifest());
            }
            case Arrival.Shared shared -> {
                budgets.countMask(site, shared.mask().packedBytes(), shared.offset());
                budgets.clearFaults(site, Source.MASKS);
                generator.masks().add(shared.mask(), shared.offset());
            }
            case Arrival.Unreadable record -> answers.takeUnreadable(record);
            case Arrival.Deleted deleted -> answers.takeDeleted(deleted);
            case Arrival.Revoked revocation -> membership.takeRevocation(revocation);
        }
    }

    public boolean isAwaited(BatchId batch) {
        return answers.unanswered(batch.site()).contains(batch);
    }

    /** Marks the awaited sites that have timed out as absent, provided that another site is idle. */
    public void markAbsent(Predicate<SiteId> hasTimedOut) {
        Set<SiteId> awaited = awaited();
        if (generator.version().step() == 0
                || awaited.size() == membership.expected().size()) {
            return;
        }
        for (SiteId site : awaited) {
            if (hasTimedOut.test(site)) {
                answers.timeOut(site);
                isIdle = false;
            }
        }
    }

    /**
     * Plans the next step, if any, without its checksum. The caller must apply it before any other call.
     *
     * @throws CodedException ADG-313 before the first step, if the run has a draft and no site has a denoiser
     */
    public Optional<FoldStep> next(boolean isDeadlineOver) {
        Optional<FoldStep> step = isIdle && !isDeadlineOver ? Optional.empty() : plan(isDeadlineOver);
        isIdle = step.isEmpty();
        return step;
    }

    private Optional<FoldStep> plan(boolean isDeadlineOver) {
        if (generator.isFinished()) {
            return nextRevision(Member::altersDataset);
        }
        if (run.draftSteps() > 0 && generator.version().step() == 0 && membership.haveAllJoinedWithoutDenoiser()) {
            throw new CodedException(
                    ErrorCode.NO_DENOISER,
                    "The run learns its draft from the sites' denoisers, but no site has one. A site has none if it has"
                            + " too few patients, withholds it, or finds that it has memorised images or has not learnt the site's style."
                            + " Each site's page and log give the reason. If a site that has declined or failed joins after all, restart the generator."
                            + " Otherwise start a new run with more patients, with more --draft-site-steps if you had lowered them,"
                            + " or with --preset paper, which needs no denoiser. To try out a set-up with useless images, add --draft-unchecked.");
        }
        List<MemberChange> changes = membership.changes();
        if (generator.stage() == RunStage.JOINING && changes.size() < membership.quorum()) {
            return Optional.empty();
        }
        RunState state = generator.state().with(changes);
        boolean hasData = missingSites().isEmpty() && !state.hasLostDraft(run.weighting());
        long needed = sitesNeeded(isDeadlineOver);
        answers.retainJoined(state);
        List<PendingAnswers.Waiting> due = hasData && answers.sitesWithGradient() >= needed
                ? answers.drainGradients(policy.maxFolds())
                : List.of();
        List<Fold> folds = folds(due, state);
        GeneratorVersion made = folds.isEmpty() ? state.version() : state.nextVersion(run);
        if (state.stage() == RunStage.DRAFTING && made.step() == state.draftSteps()) {
            answers.dropDraftAnswers();
        }
        List<Drop> drops = answers.drainDrops();
        RunState closed = state.after(new FoldRecord(made, folds, drops, List.of(), List.of(), Map.of(), 0));
        List<BatchId> batches = hasData && made.step() < run.steps()
                ? policy.newBatches(closed, maxBatches(closed.stage()))
                : List.of();
        if (folds.isEmpty() && drops.isEmpty() && changes.isEmpty() && batches.isEmpty()) {
            return Optional.empty();
        }
        var record =
                new FoldRecord(made, policy.clipped(folds, closed), drops, changes, batches, answers.newPositions(), 0);
        Map<BatchId, SiteCorrection> gradients = new TreeMap<>();
        due.forEach(answer -> gradients.put(answer.correction().batch(), answer.correction()));
        return Optional.of(new FoldStep(record, gradients));
    }

    private long sitesNeeded(boolean isDeadlineOver) {
        boolean needsQuorum = generator.version().step() == 0 || policy.needsQuorum(isDeadlineOver);
        return needsQuorum ? Math.max(1, membership.quorum()) : 1;
    }

    /** Sorted by version and batch, so that the step does not depend on the order of arrival. */
    private List<Fold> folds(List<PendingAnswers.Waiting> due, RunState state) {
        Map<SiteId, Double> shares = state.shares(run.weighting());
        List<Fold> folds = new ArrayList<>();
        for (PendingAnswers.Waiting answer : due) {
            BatchId batch = answer.correction().batch();
            long staleness = state.version().step() - state.generatedAt(batch);
            // An honest site may know no pixel of a batch. Its chains must still advance, so the answer is not dropped.
            boolean isEmpty = answer.correction().values().isAllNaN();
            double weight = isEmpty ? 0 : policy.weight(shares.get(batch.site()), staleness);
            folds.add(new Fold(batch, state.generatedAt(batch), staleness, weight, answer.offset(), answer.norm()));
        }
        folds.sort(Comparator.comparingLong(Fold::generatedAt));
        return folds;
    }

    private long maxBatches(RunStage stage) {
        int[] shape = stage == RunStage.DRAFTING
                ? run.geometry().draftBatchShape()
                : run.geometry().batchShape();
        return Math.max(1, MAX_ELEMENTS / FloatTensor.elements(shape));
    }

    /** Plans a record with only the accepted changes of members, if there are any. */
    public Optional<FoldStep> nextRevision(BiPredicate<Member, MemberChange> isAccepted) {
        Map<SiteId, Member> members = generator.members();
        List<MemberChange> changes = membership.changes().stream()
                .filter(change -> members.containsKey(change.site()))
                .filter(change -> isAccepted.test(members.get(change.site()), change))
                .toList();
        if (changes.isEmpty()) {
            return Optional.empty();
        }
        var record = new FoldRecord(generator.version(), List.of(), List.of(), changes, List.of(), Map.of(), 0);
        return Optional.of(new FoldStep(record, Map.of()));
    }

    /** Plans the record that starts a new generator epoch from the current weights and drops all open batches. */
    public FoldStep nextEpoch(int epoch, Map<SiteId, Long> positions) {
        generator
                .members()
                .keySet()
                .forEach(site -> answers.giveUp(answers.unanswered(site), "was lost with the journal"));
        var made = new GeneratorVersion(epoch, generator.version().step());
        var record = new FoldRecord(made, List.of(), answers.drainDrops(), List.of(), List.of(), positions, 0);
        return new FoldStep(record, Map.of());
    }

    /** The sites whose masks or answers are missing for the next step. */
    public Set<SiteId> awaited() {
        if (generator.isFinished()) {
            return new TreeSet<>();
        }
        if (generator.version().step() == 0 && membership.expected().isEmpty()) {
            return membership.aboutToJoin();
        }
        boolean hasBegun = generator.stage() != RunStage.JOINING;
        return membership.expected().stream()
                .filter(site -> hasBegun ? !answers.unanswered(site).isEmpty() : !membership.isReady(site))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** The sites that the next step, or the data set, waits for because less than half of the data is present. */
    public Set<SiteId> missingSites() {
        if (!policy.needsHalfOfTheData()) {
            return Set.of();
        }
        return membership.missingMajority(generator.isFinished() ? Status::allowsUse : Status.JOINED::equals);
    }

    /** Whether the draft cannot be learnt or used, because no site with a denoiser takes part any longer. */
    public boolean lacksDenoisers() {
        return switch (generator.stage()) {
            case DRAFTING ->
                membership.expected().isEmpty() && membership.aboutToJoin().isEmpty();
            case ADVERSARIAL -> generator.state().hasLostDraft(run.weighting());
            case JOINING -> false;
        };
    }

    /** Whether too few sites are joined or about to join for the next step, or none is left for the data set. */
    public boolean lacksSites() {
        if (lacksDenoisers()) {
            return true;
        }
        if (generator.isFinished()) {
            return generator.state().learnt(run.weighting()).isEmpty();
        }
        return membership.joinedOrPreparing() < sitesNeeded(run.deadline() > 0);
    }

    public Map<SiteId, Participation> participations() {
        return membership.participations();
    }
}
