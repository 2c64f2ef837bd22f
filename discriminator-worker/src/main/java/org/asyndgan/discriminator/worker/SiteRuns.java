package org.asyndgan.discriminator.worker;

import static org.asyndgan.protocol.ParticipationState.AWAITING_APPROVAL;
import static org.asyndgan.protocol.ParticipationState.DECLINED;
import static org.asyndgan.protocol.ParticipationState.JOINED;
import static org.asyndgan.protocol.ParticipationState.LEFT;
import static org.asyndgan.protocol.ParticipationState.PAUSED;
import static org.asyndgan.protocol.ParticipationState.TRAINING;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.discriminator.approval.AuditEntry;
import org.asyndgan.discriminator.approval.AuditEvent;
import org.asyndgan.discriminator.approval.AuditLog;
import org.asyndgan.discriminator.approval.MaskExamples;
import org.asyndgan.discriminator.approval.SiteDecisions;
import org.asyndgan.discriminator.approval.SiteHistory;
import org.asyndgan.discriminator.worker.PolicyProperties.Approval;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.protocol.CopyCheckStatus;
import org.asyndgan.protocol.Participation;
import org.asyndgan.protocol.ParticipationState;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.protocol.SiteManifest;
import org.asyndgan.runtime.RunSelector;
import org.asyndgan.runtime.telemetry.WorkerHealth;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Selects the latest approved run to work on, and keeps the audit log and the centre informed about all open runs.
 *
 * <p>Each reviewed run has one {@link OpenRun}. Its {@link RunFacts} decide, and this class applies the effects. A state
 * is published by the site's loop for the active run, and otherwise in a state-only manifest. Not thread-safe.
 */
final class SiteRuns implements RunSelector {

    /** The term of an {@link Offer} that identifies the images and labels. */
    static final String DATA_FINGERPRINT = "data.fingerprint";

    static final Participation DATA_CHANGED = new Participation(
            PAUSED,
            "approved files are missing or have changed, and the site's staff must restore them or decline the run ("
                    + ErrorCode.APPROVED_FILES_CHANGED + ")");

    /** Errors that affect only one run and would recur on every restart. */
    private static final Set<ErrorCode> ERRORS_OF_ONE_RUN = EnumSet.of(
            ErrorCode.OTHER_MASKS_SHARED,
            ErrorCode.OTHER_TRAINING,
            ErrorCode.DISCRIMINATOR_DIVERGED,
            ErrorCode.ANSWER_LIMIT,
            ErrorCode.RUN_NAME_REUSED);

    /** Maximum number of other runs to which a worker with a named run replies. */
    private static final int MAX_OTHER_RUNS = 100;

    /** While nothing else changes, runs are evaluated at this interval, which also paces repeats of rejected manifests. */
    private static final int EVALUATION_MILLIS = 5000;

    /** The active run trains on cached images, so its files are compared with their list at this interval. */
    private static final Duration FILE_CHECK_INTERVAL = Duration.ofMinutes(1);

    private static final Logger LOG = LoggerFactory.getLogger(SiteRuns.class);

    private final Site site;
    private final AuditLog log;
    private final MaskExamples examples;
    private final Approval approval;
    private final Optional<String> onlyRun;
    private final WorkerHealth health;
    private final InstantSource clock;
    private final AbsentRuns absent = new AbsentRuns();
    private final Optional<AuditEntry> pauseAtStart;
    private final Map<RunSettings, OpenRun> runs = new LinkedHashMap<>();

    /** The replies to runs that this worker does not serve, by name. They outlive their runs, so that the limit holds. */
    private final Map<String, Participation> otherRuns = new HashMap<>();

    private Optional<Active> active = Optional.empty();

    /** The inputs of the last evaluation; empty if the next selection must evaluate the runs in any case. */
    private Optional<Inputs> evaluated = Optional.empty();

    private Optional<RunSettings> selected = Optional.empty();

    /** The run whose files were read last, if the latest call of {@link #select} read them. */
    private Optional<RunSettings> justRead = Optional.empty();

    /** The size of the audit log when {@link #sending} last found consent. */
    private long checkedEntries;

    private Instant filesCheckedAt = Instant.MIN;

    private boolean isShutDown;

    SiteRuns(
            Site site,
            SiteDecisions decisions,
            Approval approval,
            Optional<String> onlyRun,
            WorkerHealth health,
            InstantSource clock) {
        this.site = site;
        this.log = decisions.log();
        this.examples = decisions.examples();
        this.approval = approval;
        this.onlyRun = onlyRun;
        this.health = health;
        this.clock = clock;
        this.pauseAtStart = decisions.pause();
    }

    /** Selects a run. If the site cannot join the named run, notifies the centre and throws ADG-505. */
    @Override
    public Optional<RunSettings> select(List<RunSettings> open) {
        justRead = Optional.empty();
        long period = clock.millis() / EVALUATION_MILLIS;
        if (evaluated
                .filter(last -> last.period() == period && last.open().equals(open))
                .isEmpty()) {
            absent.gone(log.history().openRuns(), open, clock.instant()).forEach(this::close);
            runs.keySet().retainAll(open);
        }
        if (active.isPresent()) {
            leaveIfObsolete();
            leaveIfFilesHaveChanged();
            if (!target().is(JOINED)) {
                return Optional.empty();
            }
        }
        var inputs = new Inputs(List.copyOf(open), period, log.size());
        if (!evaluated.equals(Optional.of(inputs))) {
            selected = evaluate(open);
            evaluated = Optional.of(inputs);
            // Reading files can take minutes, and the active task is polled next.
            if (active.isPresent() && target().is(JOINED) && !updateActive().is(JOINED)) {
                return Optional.empty();
            }
        }
        return selected;
    }

    @Override
    public void finished(Set<String> names) {
        log.history().openRuns().stream()
                .filter(seen -> names.contains(seen.run()))
                .forEach(this::close);
    }

    private void close(AuditEntry seen) {
        if (serves(seen.run())) {
            restrict(AuditEntry.of(AuditEvent.CLOSED, AuditEntry.WORKER, "").about(seen.run(), seen.sha256()));
            examples.remove(seen.run());
            health.problem("run " + seen.run(), "");
        }
    }

    /** Ends the active task if its run is closed, or after any pause, because the task holds the images from before. */
    private void leaveIfObsolete() {
        if (!target().is(JOINED)) {
            return;
        }
        OpenRun run = runs.get(active.orElseThrow().run());
        if (run == null) {
            setTarget(new Participation(LEFT, "the run is no longer open"));
        } else if (run.wasResumedSinceReview(log.history())) {
            setTarget(RunFacts.PAUSED_BY_PERSON);
        }
    }

    /** The next activation reviews the run, and so finds out what has changed. */
    private void leaveIfFilesHaveChanged() {
        if (target().is(JOINED) && clock.instant().isAfter(filesCheckedAt.plus(FILE_CHECK_INTERVAL))) {
            if (site.hasChangedFiles(active.orElseThrow().run())) {
                setTarget(DATA_CHANGED);
            }
            filesCheckedAt = clock.instant();
        }
    }

    /** Applies the latest decisions to the active run, and returns its new target. */
    private Participation updateActive() {
        leaveIfObsolete();
        return target().is(JOINED) ? update(runs.get(active.orElseThrow().run()), false) : target();
    }

    private Optional<RunSettings> evaluate(List<RunSettings> open) {
        Optional<AuditEntry> pause = log.history().pause();
        isShutDown |= pause.isPresent() && pause.get().type() == AuditEvent.SHUT_DOWN && !pause.equals(pauseAtStart);
        health.problem("new runs", "");
        Optional<RunSettings> latest = Optional.empty();
        for (RunSettings run : open) {
            if (!serves(run.name())) {
                replyToOtherRun(run);
            } else if (ensureReviewed(run)) {
                if (update(runs.get(run), latest.isPresent()).is(JOINED)) {
                    latest = Optional.of(run);
                }
                if (onlyRun.isPresent() && runs.get(run).review() instanceof Refusal refusal) {
                    throw new CodedException(
                            ErrorCode.RUN_MISMATCH, "Cannot join run " + run.name() + ". " + refusal.message());
                }
            }
        }
        return latest;
    }

    private boolean serves(String name) {
        return onlyRun.isEmpty() || onlyRun.get().equals(name);
    }

    /** Only a decline follows an earlier manifest, because any manifest fences another worker that serves this run. */
    private void replyToOtherRun(RunSettings run) {
        SiteHistory history = log.history();
        boolean isDeclined = history.isDeclined(run.name(), SiteDecisions.sha256(run));
        Participation state = isDeclined
                ? RunFacts.DECLINED_BY_PERSON
                : new Participation(LEFT, "the site's worker was started for another run");
        if (!state.equals(otherRuns.get(run.name())) && (isDeclined || otherRuns.size() < MAX_OTHER_RUNS)) {
            if (publish(run, new Announcement(state, history.hasCopyAlarm()), !isDeclined)) {
                otherRuns.put(run.name(), state);
            }
        }
    }

    /** Reviews a run if necessary. Returns false for a new run that must wait, which costs neither disk nor heap. */
    private boolean ensureReviewed(RunSettings run) {
        OpenRun known = runs.get(run);
        boolean isOpen = log.history().isOpen(run.name(), SiteDecisions.sha256(run));
        boolean isCurrent = known != null
                && !known.wasResumedSinceReview(log.history())
                && !known.isRetryDue(clock.instant(), log.history());
        if (isActive(run) || (isOpen && isCurrent)) {
            return true;
        }
        if (!isOpen && log.history().hasTooManyNewRuns(clock.instant())) {
            health.problem(
                    "new runs", "only one new run per hour is reviewed until someone approves or declines a run");
            return false;
        }
        review(run);
        return true;
    }

    private void review(RunSettings run) {
        SiteHistory history = log.history();
        long resumptions = history.resumptions();
        long approvals = history.approvals();
        Review review = site.review(run);
        Optional<String> shared = history.sharedData(SiteDecisions.sha256(run));
        if (review instanceof Offer offer && shared.isPresent() && !shared.get().equals(offer.data())) {
            review = new Refusal(
                    DATA_CHANGED,
                    "The site's images or labels are no longer read as they were when it joined. Restore its files and settings, or decline the run.");
        } else if (review instanceof Refusal refusal) {
            review = withoutDecline(run, refusal);
        }
        recordReview(run, review);
        var reviewed = new OpenRun.Reviewed(review, resumptions, approvals, clock.instant());
        if (runs.containsKey(run)) {
            runs.get(run).replaceReview(reviewed);
        } else {
            restoreLostDecline(run);
            runs.put(run, new OpenRun(run, reviewed));
        }
        justRead = Optional.of(run);
    }

    /** An audit log from a backup lacks later declines, and joining again would undo them at the centre. */
    private void restoreLostDecline(RunSettings run) {
        if (!log.history().explainsPublishedDecline(run.name()) && site.hasPublishedDecline(run)) {
            String reason = "the brokers hold a decline that the audit log lacks, as after restoring a backup";
            LOG.warn("Declined again until someone approves it run={} because={}", run.name(), reason);
            restrict(entry(run, AuditEvent.DECLINED, reason));
        }
    }

    /** Only a person may decline a run once it has been approved, so the site waits for one instead. */
    private Refusal withoutDecline(RunSettings run, Refusal refusal) {
        String sha256 = SiteDecisions.sha256(run);
        if (!refusal.participation().is(DECLINED)
                || log.history().approvedTerms(sha256).isEmpty()) {
            return refusal;
        }
        ParticipationState waiting = log.history().sharedData(sha256).isPresent() ? PAUSED : AWAITING_APPROVAL;
        return new Refusal(new Participation(waiting, refusal.participation().reason()), refusal.message());
    }

    /** Throws ADG-434 if a new run cannot be recorded, because it could be neither counted nor approved. */
    private void recordReview(RunSettings run, Review review) {
        AuditEntry seen = entry(run, AuditEvent.SEEN, review.message())
                .withDetails(review.terms())
                .withRunFile(run.toJson());
        examples.replace(run, review instanceof Offer offer ? offer.examples() : List.of());
        if (!log.history().isOpen(seen.run(), seen.sha256())) {
            log.append(seen);
            return;
        }
        AuditEntry last = log.history().seen(run.name());
        if (!last.text().equals(seen.text()) || !last.details().equals(seen.details())) {
            log.tryAppend(seen);
        }
    }

    /** Decides on a run, applies the effects, and returns the state that the site should have. */
    private Participation update(OpenRun run, boolean hasNewerRun) {
        RunFacts.Decision decision =
                run.facts(log.history(), approval, isShutDown, hasNewerRun).decide();
        for (RunFacts.Effect effect : decision.effects()) {
            switch (effect) {
                case RECORD_APPROVAL ->
                    log.append(entry(run.settings(), AuditEvent.AUTO_APPROVED, "approval=" + approval)
                            .withDetails(run.review().terms()));
                case ANNOUNCE -> {
                    if (isActive(run.settings())) {
                        setTarget(decision.state());
                    } else {
                        announce(run, decision.state());
                    }
                }
            }
        }
        return decision.state();
    }

    private void announce(OpenRun run, Participation state) {
        var next = new Announcement(state, log.history().hasCopyAlarm());
        if (!run.announced().equals(Optional.of(next))) {
            // The audit log gets one entry for the training, without its progress.
            recordState(run, state.is(TRAINING) ? new Participation(TRAINING, "") : state);
            if (publish(run.settings(), next, false)) {
                run.markAnnounced(next);
            }
        }
    }

    /** Returns false if the manifest must be sent again: it was rejected, and the centre has data of this site. */
    private boolean publish(RunSettings run, Announcement announcement, boolean onlyIfFirst) {
        return site.publish(run, announcement, onlyIfFirst)
                || log.history().sharedData(SiteDecisions.sha256(run)).isEmpty();
    }

    private void recordState(OpenRun run, Participation state) {
        String name = run.settings().name();
        if (!log.history().state(name).equals(state.toString())) {
            log.tryAppend(entry(run.settings(), AuditEvent.STATE, state.toString()));
        }
        String text = state.toString();
        if (run.review() instanceof Refusal refusal && !refusal.message().equals(state.reason())) {
            text += "; " + refusal.message();
        } else if (state.is(AWAITING_APPROVAL)) {
            text += "; decide with `asyndgan runs show " + name + "` or on the site's page";
        }
        boolean needsAttention = state.is(LEFT) ? run.isTemporarilyRefused() : !state.is(JOINED) && !state.is(TRAINING);
        (needsAttention ? LOG.atWarn() : LOG.atInfo()).log("Participation run={} state=\"{}\"", name, text);
        health.problem("run " + name, needsAttention ? "run " + name + ": " + text : "");
    }

    /**
     * Makes the selected run the active one, until {@link #deactivate}. Its files are read again, unless the selection
     * has just read them. The caller must train on the data of the latest {@link Site#review}.
     *
     * @return false if the site may no longer join the run
     */
    boolean activate(RunSettings run) {
        active = Optional.of(new Active(run, Participation.JOINED));
        if (!justRead.equals(Optional.of(run)) || runs.get(run).wasApprovedSinceReview(log.history())) {
            review(run);
        }
        filesCheckedAt = clock.instant();
        return updateActive().is(JOINED);
    }

    /** Called when the active run's task is closed. */
    void deactivate() {
        active = Optional.empty();
        evaluated = Optional.empty();
    }

    /** The state that the site should have in the active run. The loop publishes it when it leaves. */
    Participation target() {
        return active.orElseThrow().target();
    }

    private void setTarget(Participation target) {
        active = Optional.of(new Active(active.orElseThrow().run(), target));
    }

    private boolean isActive(RunSettings run) {
        return active.isPresent() && active.get().run().equals(run);
    }

    /**
     * Called before the active run's loop publishes a state. If it pauses itself, all runs wait until a person resumes.
     *
     * @throws ConsentEndedException if the loop is about to join, but a decision since the activation forbids it
     */
    void changing(RunSettings run, Participation next) {
        Optional<OpenRun> open = Optional.ofNullable(runs.get(run));
        if (next.is(JOINED)) {
            if (!updateActive().is(JOINED)) {
                throw new ConsentEndedException();
            }
            if (log.history().sharedData(SiteDecisions.sha256(run)).isEmpty()) {
                log.append(entry(run, AuditEvent.SHARING, ((Offer) runs.get(run).review()).data()));
            }
        } else if (next.is(PAUSED) && !next.equals(target())) {
            restrict(entry(run, AuditEvent.PAUSED, next.reason()));
        } else if (next.state().isTerminal()) {
            open.ifPresent(state -> state.fail(next));
        }
        setTarget(next);
        // A decline is announced again by the next selection, because Site.publish records its delivery.
        if (open.isPresent() && !next.is(DECLINED)) {
            recordState(open.get(), next);
            open.get().markAnnounced(new Announcement(next, next.equals(Participation.COPY_ALARM)));
        }
    }

    /** Tells the centre how far the site has trained its denoiser for the active run. */
    void announceTraining(Participation progress) {
        announce(runs.get(active.orElseThrow().run()), progress);
    }

    /** Records the verdict on the active run's denoiser, unless a reconnection merely repeats it. */
    void recordDenoiser(String verdict) {
        RunSettings run = active.orElseThrow().run();
        if (!log.history().denoiser(SiteDecisions.sha256(run)).equals(verdict)) {
            log.tryAppend(entry(run, AuditEvent.DENOISER, verdict));
        }
    }

    /** Called before the active run's loop sends data. Throws {@link ConsentEndedException} if a decision forbids it. */
    void sending() {
        long entries = log.size();
        if (entries != checkedEntries && !updateActive().is(JOINED)) {
            throw new ConsentEndedException();
        }
        checkedEntries = entries;
    }

    /**
     * Abandons the active run if the error affects only that run, and reports the error code to the centre.
     *
     * @throws CodedException the same error, if it is not specific to the run or the worker has no other run
     */
    void giveUp(RunSettings run, CodedException error) {
        if (ERRORS_OF_ONE_RUN.contains(error.code())) {
            Participation state = error.code() == ErrorCode.OTHER_MASKS_SHARED
                    ? new Participation(PAUSED, "its masks differ from those that it has shared (" + error.code() + ")")
                    : Participation.failed(error.code());
            runs.get(run).fail(state);
            setTarget(state);
            announce(runs.get(run), state);
        }
        if (!ERRORS_OF_ONE_RUN.contains(error.code()) || onlyRun.isPresent()) {
            throw error;
        }
    }

    /** Called after each reconnection, because a manifest may have been lost with the previous connection. */
    void reconnected() {
        runs.values().forEach(OpenRun::forgetAnnouncement);
        evaluated = Optional.empty();
    }

    @Override
    public Optional<String> waitingFor() {
        if (log.history().pause().isPresent()) {
            return Optional.of("someone at the site to resume it, with `asyndgan runs resume` or on its page");
        }
        for (OpenRun run : runs.values()) {
            boolean isDeclined = log.history().isDeclined(run.settings().name(), SiteDecisions.sha256(run.settings()));
            if (run.isTemporarilyRefused() && !isDeclined) {
                return Optional.of("someone at the site to solve the problem with run "
                        + run.settings().name() + ", or to decline it");
            }
        }
        return runs.values().stream()
                .filter(run -> run.announced()
                        .filter(last -> last.participation().is(AWAITING_APPROVAL))
                        .isPresent())
                .map(run -> "the approval of run " + run.settings().name())
                .findFirst();
    }

    @Override
    public boolean isShutDown() {
        return isShutDown;
    }

    /** The worker keeps running if the entry cannot be saved, so that the centre learns of the pause. */
    private void restrict(AuditEntry entry) {
        try {
            log.appendRestriction(entry);
        } catch (CodedException e) {
            LOG.error("Not saved: entry={} run={} because={}", entry.type(), entry.run(), e.getMessage());
        }
    }

    private static AuditEntry entry(RunSettings run, AuditEvent type, String text) {
        return AuditEntry.of(type, AuditEntry.WORKER, text).about(run.name(), SiteDecisions.sha256(run));
    }

    /** Access to the site's data and connection. */
    interface Site {

        /** Looks for changes in the site's files, and checks a run against its policy, data and memory. */
        Review review(RunSettings run);

        /** Whether a file that was approved for a run is missing or has changed. */
        boolean hasChangedFiles(RunSettings run);

        /** Whether the site's latest manifest on the brokers says that a person has declined the run. */
        boolean hasPublishedDecline(RunSettings run);

        /**
         * Publishes a state-only manifest. With {@code onlyIfFirst}, does nothing if the site has already sent one.
         *
         * @return false if the brokers or the registry have rejected it
         */
        boolean publish(RunSettings run, Announcement announcement, boolean onlyIfFirst);
    }

    /** The content of a state-only manifest. */
    record Announcement(Participation participation, boolean hasCopyAlarm) {

        /**
         * Replaces the worker's own decline by a pause, for a site whose masks the centre has. The centre would take it
         * for a withdrawal, and a worker that has lost its state folder does not know that it has joined.
         */
        Announcement ofMember() {
            return participation.is(DECLINED) && !participation.equals(RunFacts.DECLINED_BY_PERSON)
                    ? new Announcement(new Participation(PAUSED, participation.reason()), hasCopyAlarm)
                    : this;
        }

        SiteManifest manifest(SiteId site, String session) {
            return hasCopyAlarm
                    ? new SiteManifest(
                            site, session, participation, 0, 0, CopyCheckStatus.ALARM, /* hasDenoiser= */ false)
                    : SiteManifest.stateOnly(site, session, participation);
        }
    }

    sealed interface Review {

        /** What would leave the site, or why it cannot join. For the site's own logs; contains no patient file names. */
        String message();

        /** What an approval is bound to besides the run file; empty only for a refusal. */
        default Map<String, String> terms() {
            return Map.of();
        }
    }

    /** The review result for a run that the site can join, with some of the masks that it would share. */
    record Offer(String message, Map<String, String> terms, List<LabelMap> examples) implements Review {

        String data() {
            return terms.getOrDefault(DATA_FINGERPRINT, "");
        }
    }

    /** The review result for a run that the site cannot join. */
    record Refusal(Participation participation, String message) implements Review {}

    /** The run whose task is open. The task must end as soon as the target is no longer JOINED. */
    private record Active(RunSettings run, Participation target) {}

    /** Everything whose change requires a new evaluation: the open runs, the time and the size of the audit log. */
    private record Inputs(List<RunSettings> open, long period, long entries) {}
}
