package org.asyndgan.discriminator.worker;

import static org.asyndgan.core.protocol.ParticipationState.AWAITING_APPROVAL;
import static org.asyndgan.core.protocol.ParticipationState.DECLINED;
import static org.asyndgan.core.protocol.ParticipationState.JOINED;
import static org.asyndgan.core.protocol.ParticipationState.LEFT;
import static org.asyndgan.core.protocol.ParticipationState.PAUSED;

import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.core.protocol.Participation;
import org.asyndgan.core.protocol.ParticipationState;
import org.asyndgan.core.protocol.RunSettings;
import org.asyndgan.discriminator.audit.AuditEntry;
import org.asyndgan.discriminator.audit.AuditEvent;
import org.asyndgan.discriminator.audit.AuditLog;
import org.asyndgan.discriminator.audit.SiteDecisions;
import org.asyndgan.discriminator.worker.PolicyProperties.Approval;
import org.asyndgan.worker.RunSelector;
import org.asyndgan.worker.telemetry.WorkerHealth;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds the site's {@link Participation} in every open run and selects the latest approved run to work on.
 *
 * <p>{@link #target} derives each state from the run's review and the decisions in the audit log. Every change is
 * written to the audit log, and then published: by the site's loop for the run that it works on, otherwise by a
 * state-only manifest. Not thread-safe.
 */
final class SiteRuns implements RunSelector {

    /** Errors that affect only one run and would recur on every restart. */
    private static final Set<ErrorCode> ERRORS_OF_ONE_RUN = EnumSet.of(
            ErrorCode.OTHER_MASKS_SHARED,
            ErrorCode.OTHER_TRAINING,
            ErrorCode.DISCRIMINATOR_DIVERGED,
            ErrorCode.ANSWER_LIMIT,
            ErrorCode.RUN_NAME_REUSED);

    private static final Logger LOG = LoggerFactory.getLogger(SiteRuns.class);

    private final Site site;
    private final SiteDecisions decisions;
    private final AuditLog log;
    private final Approval approval;
    private final Optional<String> onlyRun;
    private final WorkerHealth health;
    private final Optional<AuditEntry> pauseAtStart;
    private final Map<RunSettings, OpenRun> runs = new LinkedHashMap<>();

    /** The run whose task is open. The task must end as soon as the site's state in that run is no longer JOINED. */
    private Optional<RunSettings> active = Optional.empty();

    /** The inputs and the result of the last selection; empty if it must be recomputed. */
    private Optional<Selection> selection = Optional.empty();

    private boolean isShutDown;

    SiteRuns(Site site, SiteDecisions decisions, Approval approval, Optional<String> onlyRun, WorkerHealth health) {
        this.site = site;
        this.decisions = decisions;
        this.log = decisions.log();
        this.approval = approval;
        this.onlyRun = onlyRun;
        this.health = health;
        this.pauseAtStart = decisions.pause();
    }

    /** Selects a run. If the site cannot join the named run, notifies the centre and throws ADG-505. */
    @Override
    public Optional<RunSettings> select(List<RunSettings> open) {
        if (active.filter(run -> state(run) != JOINED).isPresent()) {
            return Optional.empty();
        }
        int entries = log.size();
        if (selection
                .filter(last -> last.entries() == entries && last.open().equals(open))
                .isEmpty()) {
            closeAllBut(open);
            selection = Optional.of(new Selection(open, entries, evaluate(open)));
        }
        return selection.orElseThrow().selected();
    }

    private void closeAllBut(List<RunSettings> open) {
        Set<String> hashes = open.stream().map(SiteDecisions::sha256).collect(Collectors.toSet());
        // A run in a terminal state is missing from the worker's list, but may still be open.
        runs.values().stream().filter(OpenRun::isTerminal).forEach(run -> hashes.add(run.sha256));
        for (AuditEntry seen : log.entries()) {
            if (seen.type() == AuditEvent.SEEN && !hashes.contains(seen.sha256()) && !isClosed(seen.sha256())) {
                log.appendOrRemember(
                        AuditEntry.of(AuditEvent.CLOSED, AuditEntry.WORKER, "").about(seen.run(), seen.sha256()));
                health.problem("run " + seen.run(), "");
            }
        }
        runs.values().removeIf(run -> !hashes.contains(run.sha256));
    }

    private boolean isClosed(String sha256) {
        return decisions
                .latest(sha256, AuditEvent.STATE, AuditEvent.CLOSED)
                .filter(entry -> entry.type() == AuditEvent.CLOSED)
                .isPresent();
    }

    private Optional<RunSettings> evaluate(List<RunSettings> open) {
        Optional<AuditEntry> pause = decisions.pause();
        isShutDown |= !pause.equals(pauseAtStart)
                && pause.filter(entry -> entry.type() == AuditEvent.SHUT_DOWN).isPresent();
        Optional<RunSettings> selected = Optional.empty();
        for (RunSettings settings : open) {
            OpenRun run = runs.computeIfAbsent(settings, OpenRun::new);
            if (onlyRun.filter(name -> !name.equals(settings.name())).isPresent()) {
                ignore(run);
                continue;
            }
            if (run.review == null) {
                review(run);
            }
            run.target = target(run, pause, selected.isPresent());
            if (run.target.is(JOINED)) {
                selected = Optional.of(settings);
            } else if (!active.equals(Optional.of(settings))) {
                announce(run, run.target);
            }
            if (onlyRun.isPresent() && run.review instanceof Refusal refusal) {
                throw new CodedException(
                        ErrorCode.RUN_MISMATCH, "Cannot join run " + settings.name() + ". " + refusal.message());
            }
        }
        return selected;
    }

    /** Publishes a manifest only if the run has none, to avoid fencing another worker that serves this run. */
    private void ignore(OpenRun run) {
        if (run.published == null) {
            run.published = new Participation(LEFT, "the site's worker was started for another run");
            site.publish(run.settings, run.published, true);
        }
    }

    private void review(OpenRun run) {
        run.review = site.review(run.settings);
        AuditEntry seen = run.review instanceof Offer offer
                ? run.entry(AuditEvent.SEEN, offer.summary()).withDetails(offer.terms())
                : run.entry(AuditEvent.SEEN, ((Refusal) run.review).message());
        boolean isKnown = log.latest(
                        entry -> entry.type() == AuditEvent.SEEN && entry.run().equals(seen.run()))
                .filter(last -> last.sha256().equals(run.sha256)
                        && last.text().equals(seen.text())
                        && last.details().equals(seen.details()))
                .isPresent();
        if (!isKnown) {
            log.appendOrRemember(seen.withRunFile(run.settings.toJson()));
        }
    }

    /** The state that the site should have in a run. The first rule that applies decides. */
    private Participation target(OpenRun run, Optional<AuditEntry> pause, boolean hasNewerRun) {
        if (run.isTerminal()) {
            return run.state;
        }
        if (run.review instanceof Refusal refusal) {
            return refusal.participation();
        }
        if (decisions.isDeclined(run.sha256)) {
            return new Participation(DECLINED, "declined by someone at the site");
        }
        if (isShutDown) {
            return new Participation(LEFT, "shut down by someone at the site");
        }
        if (pause.isPresent()) {
            // An operator's note is never published.
            boolean isByWorker = pause.get().by().equals(AuditEntry.WORKER);
            return new Participation(PAUSED, isByWorker ? pause.get().text() : "paused by someone at the site");
        }
        if (!isApproved(run, ((Offer) run.review).terms())) {
            return new Participation(AWAITING_APPROVAL, "");
        }
        return hasNewerRun ? new Participation(LEFT, "works on a newer run") : Participation.JOINED;
    }

    /** An automatic approval counts only once it is on disk. */
    private boolean isApproved(OpenRun run, Map<String, String> terms) {
        if (decisions.isApproved(run.sha256, terms)) {
            return true;
        }
        boolean isRecorded = decisions
                .latest(run.sha256, AuditEvent.AUTO_APPROVED)
                .filter(entry -> entry.details().equals(terms))
                .isPresent();
        if (approval != Approval.MANUAL && !isRecorded) {
            log.append(
                    run.entry(AuditEvent.AUTO_APPROVED, "approval=" + approval).withDetails(terms));
        }
        return approval != Approval.MANUAL;
    }

    private void announce(OpenRun run, Participation next) {
        transition(run, next);
        if (!next.equals(run.published)) {
            site.publish(run.settings, next, false);
            run.published = next;
        }
    }

    private void transition(OpenRun run, Participation next) {
        if (next.equals(run.state)) {
            return;
        }
        run.state = run.state == null ? next : run.state.transitionTo(next);
        log.appendOrRemember(run.entry(AuditEvent.STATE, next.toString()));
        String name = run.settings.name();
        String advice = next.is(AWAITING_APPROVAL)
                ? "; decide with `asyndgan runs show " + name + "` or on the site's page"
                : run.review instanceof Refusal refusal && !refusal.message().equals(next.reason())
                        ? "; " + refusal.message()
                        : "";
        boolean needsAttention = !next.is(JOINED) && !next.is(LEFT);
        (needsAttention ? LOG.atWarn() : LOG.atInfo()).log("Participation run={} state=\"{}{}\"", name, next, advice);
        health.problem("run " + name, needsAttention ? "run " + name + ": " + next + advice : "");
    }

    /**
     * Reviews the selected run again, because files or budget may have changed, and makes it the active one.
     *
     * @return false if the site may no longer join it
     */
    boolean activate(RunSettings settings) {
        OpenRun run = runs.get(settings);
        active = Optional.of(settings);
        if (onlyRun.isEmpty()) {
            review(run);
        }
        run.target = target(run, decisions.pause(), false);
        if (!run.target.is(JOINED)) {
            announce(run, run.target);
        }
        return run.target.is(JOINED);
    }

    /** Called when the active run's task is closed. */
    void deactivate() {
        active = Optional.empty();
        selection = Optional.empty();
    }

    /** The current state in a run that has been active; LEFT once it is closed. */
    ParticipationState state(RunSettings settings) {
        return runs.containsKey(settings) ? runs.get(settings).state.state() : LEFT;
    }

    /** The state that the loop must publish when it leaves a run that is no longer selected. */
    Participation target(RunSettings settings) {
        OpenRun run = runs.get(settings);
        return run.state.is(JOINED) ? run.target : run.state;
    }

    /** Called before the loop publishes a state. An automatic pause applies to all runs until an operator resumes. */
    void changing(RunSettings settings, Participation next) {
        OpenRun run = runs.get(settings);
        if (next.is(PAUSED) && !next.equals(run.target)) {
            log.appendOrRemember(AuditEntry.of(AuditEvent.PAUSED, AuditEntry.WORKER, next.reason()));
        }
        transition(run, next);
        run.published = next;
    }

    /**
     * Abandons the active run if the error affects only that run, and reports the error code to the centre.
     *
     * @throws CodedException the same error, if it is not specific to the run or the worker has no other run
     */
    void giveUp(RunSettings settings, CodedException error) {
        if (ERRORS_OF_ONE_RUN.contains(error.code())) {
            announce(runs.get(settings), Participation.failed(error.code()));
        }
        if (!ERRORS_OF_ONE_RUN.contains(error.code()) || onlyRun.isPresent()) {
            throw error;
        }
    }

    /** Called after each reconnection, because a manifest may have been lost with the previous connection. */
    void reconnected() {
        runs.values().forEach(run -> run.published = null);
        selection = Optional.empty();
    }

    @Override
    public Optional<String> waitingFor() {
        if (decisions.pause().isPresent()) {
            return Optional.of("someone at the site to resume it, with `asyndgan runs resume` or on its page");
        }
        return runs.values().stream()
                .filter(run -> run.state != null && run.state.is(AWAITING_APPROVAL))
                .map(run -> "the approval of run " + run.settings.name())
                .findFirst();
    }

    @Override
    public boolean isShutDown() {
        return isShutDown;
    }

    /** Access to the site's data and connection. */
    interface Site {

        /** Checks a run against the site's policy, data, memory and budget. */
        Review review(RunSettings run);

        /** Publishes a state-only manifest. With {@code onlyIfFirst}, does nothing if the site has already sent one. */
        void publish(RunSettings run, Participation participation, boolean onlyIfFirst);
    }

    sealed interface Review {}

    /**
     * The review result for a run that the site can join.
     *
     * @param summary describes the data that would leave the site
     * @param terms what an approval is bound to besides the run file; not empty
     */
    record Offer(String summary, Map<String, String> terms) implements Review {}

    /**
     * The review result for a run that the site cannot join.
     *
     * @param message for the site's own logs; contains no patient file names
     */
    record Refusal(Participation participation, String message) implements Review {}

    private record Selection(List<RunSettings> open, int entries, Optional<RunSettings> selected) {}

    /** The site's view of one open run. Each field is null until its value is known. */
    private static final class OpenRun {

        final RunSettings settings;
        final String sha256;
        Review review;
        Participation target;
        Participation state;
        Participation published;

        OpenRun(RunSettings settings) {
            this.settings = settings;
            this.sha256 = SiteDecisions.sha256(settings);
        }

        boolean isTerminal() {
            return state != null && state.state().isTerminal();
        }

        AuditEntry entry(AuditEvent type, String text) {
            return AuditEntry.of(type, AuditEntry.WORKER, text).about(settings.name(), sha256);
        }
    }
}
