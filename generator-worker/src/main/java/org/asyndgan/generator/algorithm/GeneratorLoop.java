package org.asyndgan.generator.algorithm;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.LongSupplier;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.generator.algorithm.dataset.DatasetPlanner;
import org.asyndgan.generator.algorithm.dataset.GeneratorFile;
import org.asyndgan.generator.algorithm.dataset.SyntheticDataset;
import org.asyndgan.generator.algorithm.folding.CentralGenerator;
import org.asyndgan.generator.algorithm.folding.FoldPlanner;
import org.asyndgan.generator.algorithm.folding.FoldStep;
import org.asyndgan.generator.algorithm.folding.GeneratorObserver;
import org.asyndgan.generator.algorithm.folding.Member;
import org.asyndgan.generator.algorithm.folding.TopicBudgets;
import org.asyndgan.nn.backend.Engine;
import org.asyndgan.protocol.FoldMode;
import org.asyndgan.protocol.FoldRecord;
import org.asyndgan.protocol.LogLostException;
import org.asyndgan.protocol.Participation;
import org.asyndgan.protocol.RunStage;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.protocol.SiteShare;
import org.asyndgan.protocol.SyntheticBatch;
import org.asyndgan.protocol.SyntheticSample;
import org.asyndgan.protocol.port.Arrival;
import org.asyndgan.protocol.port.GeneratorInbox;
import org.asyndgan.protocol.port.GeneratorOutbox;
import org.asyndgan.protocol.port.RunLog;
import org.asyndgan.runtime.checkpoint.Snapshot;
import org.asyndgan.runtime.checkpoint.SnapshotSchedule;

/**
 * The generator's duty cycle on one thread: gradients in, one training step, new synthetic images out.
 *
 * <p>The generator and the sites communicate through topics: ordered, replayable, append-only logs. One of them, the
 * journal, holds every decision of the run. A step's record and its new batches are written in one transaction, so
 * after a crash both exist or neither does. The record also stores the read offsets, so each answer is processed
 * exactly once.
 *
 * <p>Call {@link #recover} first. Discard the loop after an exception, because its state may be ahead of the log.
 */
public final class GeneratorLoop {

    /** Looking for a further gradient may take this long, so it is not worth it if commits are faster. */
    private static final double MIN_GROUP_SECONDS = 0.02;

    /** How often to look for withdrawals while the data set is being published. */
    private static final double REVISION_CHECK_SECONDS = 1;

    private final CentralGenerator generator;
    private final FoldPlanner planner;
    private final DatasetPlanner datasets;
    private final Set<SiteId> without;
    private final GeneratorInbox inbox;
    private final GeneratorOutbox outbox;
    private final RunLog log;
    private final SnapshotSchedule snapshots;
    private final LongSupplier nanoTime;
    private final GeneratorObserver observer;
    private AnswerTimeouts timeouts;
    private long journalPosition;
    private long replayed;
    private double waitingSince;
    private double commitSeconds;
    private double revisionCheckedAt;
    private Optional<SyntheticDataset> published = Optional.empty();

    /** The latest sites with which the run has tried to begin, and why no masks could be made for them. */
    private List<FoldRecord.MemberChange> firstMembers = List.of();

    private Optional<CodedException> maskRefusal = Optional.empty();

    /** The combinations of sites whose patients and classes have been counted. */
    private final Set<Set<SiteId>> checkedSites = new HashSet<>();

    /** Whether recovery has reproduced every record so far. If not, later checksums cannot match either. */
    private boolean isBitExact = true;

    /**
     * Creates a loop that continues without the sites in {@code without}; their masks and answers are read only to
     * replay the journal. Their manifests are read unless they are revoked, so that they can still withdraw.
     * The monotonic clock {@code nanoTime} does not affect a sync run without a deadline.
     */
    public <L extends GeneratorInbox & GeneratorOutbox> GeneratorLoop(
            CentralGenerator generator,
            Collection<SiteId> sites,
            Collection<SiteId> without,
            L link,
            SnapshotSchedule snapshots,
            LongSupplier nanoTime,
            GeneratorObserver observer) {
        link.erased().forEach(generator::erase);
        List<SiteId> invited = sites.stream()
                .filter(site -> !without.contains(site) && !generator.isErased(site))
                .toList();
        this.generator = generator;
        this.planner = new FoldPlanner(generator, invited, new TopicBudgets(generator.run(), link, link, observer));
        this.datasets = new DatasetPlanner(generator.run(), generator.masks(), observer::buildingMasks);
        this.without = Set.copyOf(without);
        this.inbox = link;
        this.outbox = link;
        this.log = link.log();
        this.snapshots = snapshots;
        this.nanoTime = nanoTime;
        this.observer = observer;
    }

    /**
     * Runs one iteration and returns the amount of work done; 0 means idle, so the caller may back off.
     *
     * @throws CodedException ADG-310 to ADG-312 before the first step, if no good masks can be made for the data set
     */
    public int pollOnce() {
        int arrivals = inbox.poll(this::take);
        Optional<FoldStep> step =
                plan(arrivals).filter(next -> generator.stage() != RunStage.JOINING || canBegin(next));
        step.ifPresent(this::commit);
        return arrivals + (step.isPresent() ? 1 : 0);
    }

    private void take(Arrival arrival) {
        switch (arrival) {
            case Arrival.Answered answered
            when planner.isAwaited(answered.answer().batch()) -> timeouts.answered(arrival.site(), now());
            case Arrival.Revoked(var site, boolean isRevoked)
            when isRevoked && without.contains(site) -> inbox.mute(site, Arrival.Source.MANIFESTS);
            case Arrival.Answered _,
                    Arrival.Revoked _,
                    Arrival.Presented _,
                    Arrival.Shared _,
                    Arrival.Unreadable _,
                    Arrival.Deleted _ -> {}
        }
        planner.take(arrival);
    }

    /** Checks the clock only when idle, so that it never excludes an answer that has arrived but is unread. */
    private Optional<FoldStep> plan(int arrivals) {
        double waited = arrivals == 0 ? now() - waitingSince : 0;
        if (isAsync() && waited > 0) {
            planner.markAbsent(
                    site -> waited > timeouts.of(site, generator.state().isWarmingUp(site)));
        }
        return planner.next(
                generator.run().deadline() > 0 && waited > generator.run().deadline());
    }

    /**
     * Makes the masks of the data set before the first record, so that no training is wasted. If they cannot be made,
     * the run waits for the sites that may still join, and fails if there are none.
     */
    private boolean canBegin(FoldStep first) {
        List<FoldRecord.MemberChange> members = first.record().members();
        Map<SiteId, Integer> images = new TreeMap<>();
        members.stream()
                .filter(member -> member.hasDenoiser() || generator.run().draftSteps() == 0)
                .forEach(member -> images.put(member.site(), member.images()));
        if (!members.isEmpty() && images.isEmpty()) {
            // Only the masks of a site with a denoiser can be tried.
            return awaited().isEmpty();
        }
        if (!members.isEmpty() && !members.equals(firstMembers)) {
            firstMembers = members;
            members.forEach(member -> generator.masks().freeze(member.site(), member.masksEnd()));
            checkedSites.add(images.keySet());
            maskRefusal = DatasetPlanner.refusalOf(
                    () -> datasets.plan(generator.run().weighting().weigh(images))
                            .warnings()
                            .forEach(observer::datasetWarning));
            if (maskRefusal.isPresent() && images.size() < members.size()) {
                observer.datasetWarning("Warning: only the masks of " + images.keySet()
                        + " count for the data set, because the other sites have no denoiser. Their logs say why.");
            }
        }
        if (maskRefusal.isPresent() && awaited().isEmpty()) {
            throw maskRefusal.get();
        }
        return members.isEmpty() || maskRefusal.isEmpty();
    }

    /**
     * Takes a step and commits it. If commits are slow, as over a distant broker, the gradients that have arrived
     * meanwhile share the transaction, for as long as one commit takes.
     */
    private void commit(FoldStep first) {
        double lastStart = now() + commitSeconds - MIN_GROUP_SECONDS;
        List<FoldStep> steps = new ArrayList<>();
        List<SyntheticBatch> batches = new ArrayList<>();
        Optional<FoldStep> next = Optional.of(first);
        while (next.isPresent()) {
            boolean isFirst = generator.stage() == RunStage.JOINING;
            FoldRecord record = generator.apply(isFirst ? withEngine(next.get().record()) : next.get());
            steps.add(new FoldStep(record, next.get().corrections()));
            batches.addAll(generator.generate(record.batches()));
            boolean hasMore = isAsync() && now() < lastStart && !isFinished() && inbox.poll(this::take) > 0;
            next = hasMore ? planner.next(false) : Optional.empty();
        }
        double start = now();
        journalPosition = outbox.commit(steps.stream().map(FoldStep::record).toList(), batches);
        commitSeconds = now() - start;
        committed(steps);
    }

    private static FoldStep withEngine(FoldRecord withoutFolds) {
        return new FoldStep(withoutFolds.withEngine(Engine.fingerprint()), Map.of());
    }

    private void committed(List<FoldStep> steps) {
        for (FoldStep step : steps) {
            step.record().members().forEach(change -> muteIfExcluded(change.site()));
            observer.recorded(step.record(), step.reports(), generator);
        }
        if (!isFinished()
                && steps.stream().anyMatch(step -> !step.record().members().isEmpty())) {
            checkRemainingSites();
        }
        // After a withdrawal, no recovery must need that site's topics, because they may be deleted.
        if (generator.isFinished() || steps.stream().anyMatch(GeneratorLoop::excludesASite)) {
            replaceSnapshot();
        } else if (snapshots.isDue()) {
            snapshot();
        }
        // Async sites get their full timeout for new batches; a sync deadline counts from the last step.
        if (steps.stream()
                .map(FoldStep::record)
                .anyMatch(
                        r -> !r.folds().isEmpty() || (isAsync() && !r.batches().isEmpty()))) {
            waitingSince = now();
        }
    }

    private static boolean excludesASite(FoldStep step) {
        return step.record().members().stream()
                .anyMatch(change -> !change.status().allowsUse());
    }

    /**
     * Warns at once if a late or withdrawn site leaves too few patients for the data set. The training goes on, and the
     * masks are made again only after it, because the sites may change again.
     */
    private void checkRemainingSites() {
        Set<SiteId> sites = new TreeSet<>(generator.members().keySet());
        sites.removeIf(site -> !generator.state().mayGetCases(site));
        if (!sites.isEmpty() && checkedSites.add(sites)) {
            DatasetPlanner.refusalOf(() -> datasets.requireSuitable(sites))
                    .ifPresent(e -> observer.datasetWarning(
                            "Warning: no data set can be published unless the sites change again. " + e.getMessage()));
        }
    }

    private boolean isAsync() {
        return generator.run().mode() == FoldMode.ASYNC;
    }

    private double now() {
        return nanoTime.getAsLong() / 1e9;
    }

    private void muteIfExcluded(SiteId site) {
        if (generator.state().has(site, FoldRecord.Status.SUSPENDED)) {
            List.of(Arrival.Source.values()).forEach(source -> inbox.mute(site, source));
        } else if (without.contains(site)) {
            inbox.mute(site, Arrival.Source.MASKS);
            inbox.mute(site, Arrival.Source.ANSWERS);
        }
    }

    /**
     * Restores the latest snapshot and replays every journal record after it. Steps of another engine are
     * recomputed without comparing checksums, because engines round differently.
     *
     * @throws LogLostException if retention has deleted required records and there is no snapshot to resume from
     * @throws CodedException ADG-304 if the replayed weights differ from the recorded checksum; nothing is written
     */
    public void recover() {
        recover(true);
    }

    /**
     * Recovers a run that has taken its last step, as {@link #recover} does.
     *
     * @throws LogLostException instead of resuming from an earlier step
     */
    public void recoverFinished() {
        recover(false);
    }

    private void recover(boolean mayLoseSteps) {
        without.forEach(this::muteIfExcluded);
        inbox.gather(this::take);
        Optional<Long> restored = snapshots.latest(CentralGenerator.Saved.class).map(this::restore);
        journalPosition = restored.orElse(0L);
        try {
            journalPosition = log.replay(journalPosition, this::repeat);
        } catch (LogLostException e) {
            if (restored.isEmpty() || !(mayLoseSteps || generator.isFinished())) {
                throw e;
            }
            if (!generator.isFinished()) {
                beginEpoch(e.getMessage());
            }
        }
        handOverIfNeeded();
        inbox.startAt(generator.state().positions());
        generator.members().keySet().forEach(this::muteIfExcluded);
        waitingSince = now();
        timeouts = new AnswerTimeouts(
                generator.run().deadline(), now(), generator.version().step() > 0);
        observer.started(generator, replayed);
        planner.nextRevision((member, change) -> generator.isErased(change.site()))
                .ifPresent(this::commit);
    }

    private long restore(Snapshot<CentralGenerator.Saved> snapshot) {
        snapshot.state().run().members().forEach((site, member) -> readMasksIfMuted(site, member.masksEnd()));
        return generator.restore(snapshot);
    }

    private void readMasksIfMuted(SiteId site, long end) {
        if (without.contains(site)) {
            generator.masks().readUpTo(site, end, log);
        }
    }

    private void repeat(FoldRecord record) {
        record.members().forEach(change -> readMasksIfMuted(change.site(), change.masksEnd()));
        isBitExact &= generator.canReproduce(record);
        long checksum = generator.apply(generator.read(record, log)).checksum();
        if (isBitExact && checksum != record.checksum()) {
            requireSameBeginning(generator, record);
            throw new CodedException(
                    ErrorCode.CHECKSUM_MISMATCH,
                    "Step " + record.made().step() + " of the journal led to weights with checksum "
                            + Long.toHexString(checksum) + ", but " + Long.toHexString(record.checksum())
                            + " was recorded by the same engine. Use the version that ran it, or restore the state folder"
                            + " from a backup.");
        }
        replayed++;
        observer.replayed(record);
    }

    /** Throws {@link CodedException} (ADG-304) if a record of step 0 does not match the generator's weights. */
    public static void requireSameBeginning(CentralGenerator generator, FoldRecord record) {
        if (record.made().step() == 0 && generator.checksum() != record.checksum()) {
            throw new CodedException(
                    ErrorCode.CHECKSUM_MISMATCH,
                    "The run began with weights of checksum " + Long.toHexString(record.checksum())
                            + ", but this generator begins with " + Long.toHexString(generator.checksum())
                            + ". Start it with the version that the run began with.");
        }
    }

    /** Resumes from the last restorable state in a new generator epoch, so answers to lost steps match no batch. */
    private void beginEpoch(String why) {
        TreeSet<Integer> used = new TreeSet<>(Set.of(generator.version().epoch()));
        Map<SiteId, Long> positions = new TreeMap<>(generator.state().positions());
        log.remaining(record -> {
            used.add(record.made().epoch());
            record.positions().forEach((site, position) -> positions.merge(site, position, Math::max));
        });
        journalPosition = outbox.commit(generator.apply(planner.nextEpoch(used.last() + 1, positions)), List.of());
        observer.newEpoch(generator.version(), why);
        replaceSnapshot();
    }

    /**
     * Records that this engine continues the run. The record comes before the snapshot, so a recovery from any earlier
     * snapshot meets it and expects no equal checksums, while a recovery from a later one verifies them again.
     */
    private void handOverIfNeeded() {
        String previous = generator.state().engine();
        boolean isTraining = generator.stage() != RunStage.JOINING && !generator.isFinished();
        if (!isBitExact || (isTraining && !previous.equals(Engine.fingerprint()))) {
            var empty = new FoldRecord(generator.version(), List.of(), List.of(), List.of(), List.of(), Map.of(), 0);
            journalPosition = outbox.commit(generator.apply(withEngine(empty)), List.of());
            observer.handedOver(generator.version().step(), previous);
            replaceSnapshot();
        }
    }

    /** Saves the state, even if this step has been saved before a later record without a step. */
    public void replaceSnapshot() {
        snapshots.replace(generator.version().step(), generator.snapshot(journalPosition));
    }

    /** Saves the state. A failure, such as a full disk, is not fatal: the state can be rebuilt from the log. */
    public void snapshot() {
        snapshots.save(generator.version().step(), generator.snapshot(journalPosition));
    }

    /**
     * Publishes the synthetic data set. After a crash, the call continues with the same samples. If a site withdraws
     * before the last samples are written, publishing starts again with a higher revision. No site returns during a
     * call, which bounds the number of restarts.
     *
     * @return whether the data set is complete; if not, poll until {@link #canPublish} and call again
     * @throws CodedException ADG-310 to ADG-312 if the sites have changed, and no good masks can be made any longer
     */
    public boolean publishSamples() {
        revise(Member::altersDataset);
        while (canPublish()) {
            SyntheticDataset dataset = new SyntheticDataset(generator, datasets);
            if (dataset.samples(outbox.lastSampleIndex(generator.state().revision()), this::publishUnlessRevised)) {
                dataset.warnings().forEach(observer::datasetWarning);
                published = Optional.of(dataset);
                return true;
            }
        }
        return false;
    }

    /** Returns the generator of the data set, once this or an earlier process has {@linkplain #publishSamples published} it. */
    public GeneratorFile generatorFile() {
        return published
                .orElseGet(() -> new SyntheticDataset(generator, datasets))
                .file();
    }

    private boolean publishUnlessRevised(List<SyntheticSample> samples) {
        SyntheticSample latest = samples.getLast();
        boolean isCheckDue =
                latest.index() + 1 == latest.count() || now() - revisionCheckedAt >= REVISION_CHECK_SECONDS;
        if (isCheckDue && revise(Member::restartsPublishing)) {
            return false;
        }
        outbox.publishSamples(samples);
        observer.samplesPublished(latest);
        return true;
    }

    /** Reads all manifests and revocations, commits the accepted changes, and returns whether there were any. */
    private boolean revise(BiPredicate<Member, FoldRecord.MemberChange> isAccepted) {
        inbox.gather(this::take);
        Optional<FoldStep> revision = planner.nextRevision(isAccepted);
        revision.ifPresent(this::commit);
        revisionCheckedAt = now();
        return revision.isPresent();
    }

    /** The sites whose masks or answers are missing for the next step. */
    public Set<SiteId> awaited() {
        return planner.awaited();
    }

    /** A read-only view of the latest reported state of each site, sorted by name. */
    public Map<SiteId, Participation> participations() {
        return planner.participations();
    }

    /** The sites that the run waits for because less than half of the data is present; otherwise empty. */
    public Set<SiteId> missingSites() {
        return planner.missingSites();
    }

    /** Why no masks can be made from the sites that are present, while the run waits for others before it begins. */
    public Optional<CodedException> maskRefusal() {
        return maskRefusal;
    }

    /** Whether the last step is taken and the data set waits for no site. */
    public boolean canPublish() {
        return isFinished() && !lacksSites() && missingSites().isEmpty();
    }

    /** Whether the run is blocked until a site that has declined, paused, left or failed returns. */
    public boolean lacksSites() {
        return planner.lacksSites();
    }

    /** Whether the run {@link #lacksSites} because none with a denoiser is left. */
    public boolean lacksDenoisers() {
        return planner.lacksDenoisers();
    }

    public Map<SiteId, SiteShare> siteShares() {
        return generator.siteShares();
    }

    public boolean isFinished() {
        return generator.isFinished();
    }
}
