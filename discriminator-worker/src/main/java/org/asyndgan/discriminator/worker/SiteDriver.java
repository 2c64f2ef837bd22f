package org.asyndgan.discriminator.worker;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.discriminator.approval.AuditEntry;
import org.asyndgan.discriminator.approval.AuditEvent;
import org.asyndgan.discriminator.approval.AuditLog;
import org.asyndgan.discriminator.approval.MissedRuns;
import org.asyndgan.discriminator.approval.SiteDecisions;
import org.asyndgan.discriminator.approval.SiteHistory;
import org.asyndgan.discriminator.stage.Facts;
import org.asyndgan.discriminator.stage.Facts.Observed;
import org.asyndgan.discriminator.stage.Obstacle;
import org.asyndgan.discriminator.stage.OtherWork;
import org.asyndgan.discriminator.stage.Pause;
import org.asyndgan.discriminator.stage.SiteStage;
import org.asyndgan.discriminator.worker.PolicyProperties.Approval;
import org.asyndgan.protocol.Participation;
import org.asyndgan.protocol.ParticipationState;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.runtime.telemetry.WorkerHealth;

/**
 * Gathers the facts about each open run, moves it to its {@linkplain SiteStage#next next stage}, and has that recorded and announced.
 *
 * <p>The site works on one run at a time. Rounds cannot be repeated, so the oldest run in its rounds comes first, and otherwise
 * the latest approved run. While its task is open, that run is the <i>active</i> one. Once it has left the working stages, it
 * stays where it is until the task is closed, so that no task goes on after an interruption. Not thread-safe.
 */
final class SiteDriver {

    /** Errors that affect only one run and would recur on every restart. */
    private static final Set<ErrorCode> ERRORS_OF_ONE_RUN = EnumSet.of(
            ErrorCode.OTHER_MASKS_SHARED,
            ErrorCode.OTHER_TRAINING,
            ErrorCode.TRAINING_DIVERGED,
            ErrorCode.ANSWER_LIMIT,
            ErrorCode.RUN_NAME_REUSED);

    /** While nothing else changes, runs are evaluated at this interval, which also paces repeats of rejected manifests. */
    private static final int EVALUATION_MILLIS = 5000;

    /** The active run trains on cached images, so its files are compared with their list at this interval. */
    private static final Duration FILE_CHECK_INTERVAL = Duration.ofMinutes(1);

    private final ReviewedRuns.Reviewer reviewer;
    private final ReviewedRuns runs;
    private final Announcer announcer;
    private final Predicate<RunSettings> fetchesModel;
    private final MissedRuns missed;
    private final AuditLog log;
    private final Approval approval;
    private final Optional<String> onlyRun;
    private final WorkerHealth health;
    private final InstantSource clock;
    private final AbsentRuns absent = new AbsentRuns();
    private final Optional<AuditEntry> pauseAtStart;
    private Optional<OpenRun> active = Optional.empty();

    /** The inputs of the last evaluation; empty if the next selection must evaluate the runs in any case. */
    private Optional<Inputs> evaluated = Optional.empty();

    private Optional<RunSettings> selected = Optional.empty();

    /** The names of all runs that the generator had finished at the last selection. */
    private Optional<Set<String>> lastFinished = Optional.empty();

    private Instant filesCheckedAt = Instant.MIN;
    private boolean isShutDown;

    /** {@code fetchesModel} stores a run's final model without reading the site's files, and says whether it has. */
    SiteDriver(
            ReviewedRuns.Reviewer reviewer,
            Announcer.Manifests manifests,
            Predicate<RunSettings> fetchesModel,
            SiteDecisions decisions,
            Approval approval,
            Optional<String> onlyRun,
            WorkerHealth health,
            InstantSource clock) {
        this.reviewer = reviewer;
        this.runs = new ReviewedRuns(reviewer, manifests, decisions, health, clock);
        this.announcer = new Announcer(manifests, decisions.log(), health);
        this.fetchesModel = fetchesModel;
        this.missed = decisions.missedRuns();
        this.log = decisions.log();
        this.approval = approval;
        this.onlyRun = onlyRun;
        this.health = health;
        this.clock = clock;
        this.pauseAtStart = decisions.pause();
    }

    /**
     * Takes note of the runs that the generator has finished. Call it before each selection.
     *
     * @return those in which the site has nothing left to do
     */
    Set<String> finished(Set<String> names) {
        SiteHistory history = log.history();
        if (!lastFinished.equals(Optional.of(names))) {
            missed.replace(names.stream()
                    .filter(name -> !history.hasJoined(name))
                    .sorted()
                    .toList());
            lastFinished = Optional.of(names);
        }
        for (AuditEntry seen : history.openRuns()) {
            if (names.contains(seen.run()) && !history.takesPartInRounds(seen.run())) {
                close(seen);
            } else if (names.contains(seen.run()) && serves(seen.run()) && !history.isPublished(seen.run())) {
                runs.restrict(AuditEntry.of(AuditEvent.PUBLISHED, AuditEntry.WORKER, "")
                        .about(seen.run(), seen.sha256()));
            }
        }
        return names.stream()
                .filter(name -> !serves(name) || !history.isInRounds(name))
                .collect(Collectors.toSet());
    }

    /**
     * Selects among the open runs, which come latest first.
     *
     * @throws CodedException ADG-505 if the site cannot join the worker's only run; the centre has then been told
     */
    Optional<RunSettings> select(List<RunSettings> open) {
        runs.forgetReading();
        long period = clock.millis() / EVALUATION_MILLIS;
        if (evaluated
                .filter(last -> last.period() == period && last.open().equals(open))
                .isEmpty()) {
            absent.gone(log.history().openRuns(), open, clock.instant()).forEach(this::close);
            runs.retain(open);
        }
        if (active.isPresent()) {
            if (clock.instant().isAfter(filesCheckedAt.plus(FILE_CHECK_INTERVAL))) {
                checkFiles();
            }
            if (!stage().isWorking()) {
                return Optional.empty();
            }
        }
        var inputs = new Inputs(List.copyOf(open), period, log.size());
        if (!evaluated.equals(Optional.of(inputs))) {
            selected = evaluate(open);
            evaluated = Optional.of(inputs);
            if (selected.isEmpty()) {
                discardUnusedImages();
            }
            // Reading files can take minutes, and the active task is polled next.
            if (active.isPresent()
                    && stage().isWorking()
                    && !observe(Observed.NOTHING).isWorking()) {
                return Optional.empty();
            }
        }
        return selected;
    }

    private Optional<RunSettings> evaluate(List<RunSettings> open) {
        Optional<AuditEntry> pause = log.history().pause();
        isShutDown |= pause.isPresent() && pause.get().type() == AuditEvent.SHUT_DOWN && !pause.equals(pauseAtStart);
        health.problem("new runs", "");
        Optional<RunSettings> chosen = Optional.empty();
        for (RunSettings run : byPriority(open)) {
            if (!serves(run.name())) {
                announcer.replyToOtherRun(run);
            } else if (isActive(run) || runs.ensureReviewed(run)) {
                Observed observed = chosen.map(other ->
                                Observed.NOTHING.with(isInRounds(other) ? OtherWork.ROUNDS : OtherWork.NEWER_RUN))
                        .orElse(Observed.NOTHING);
                if (evaluate(runs.get(run), observed).isWorking()) {
                    chosen = Optional.of(run);
                }
            }
        }
        return chosen;
    }

    /** The active run's task publishes its stage as it ends, or else the next selection does. */
    private SiteStage evaluate(OpenRun run, Observed observed) {
        SiteStage stage = advance(run, observed);
        if (!stage.isWorking() && !isActive(run.settings())) {
            announcer.announce(run);
        }
        boolean awaitsFiles = run.awaitsFiles(log.history());
        if (awaitsFiles && isInRounds(run.settings()) && log.history().pause().isEmpty()) {
            awaitModelWithoutFiles(run.settings());
        }
        Optional<Review.Refusal> refusal = run.review().refusal();
        if (onlyRun.isPresent() && !awaitsFiles && refusal.isPresent()) {
            throw new CodedException(
                    ErrorCode.RUN_MISMATCH,
                    "Cannot join run " + run.settings().name() + ". "
                            + refusal.get().message());
        }
        return stage;
    }

    /** The only place where a stage changes. */
    private SiteStage advance(OpenRun run, Observed observed) {
        Observed all = run.review()
                .refusal()
                .map(refusal -> observed.with(refusal.obstacle()))
                .orElse(observed);
        if (isActive(run.settings()) && run.wasResumedSinceReview(log.history())) {
            all = all.afterPause();
        }
        if (approvesAutomatically(run, run.stage().next(new Facts(recorded(run), all)))) {
            log.append(AuditEntry.ofWorker(run.settings(), AuditEvent.AUTO_APPROVED, "approval=" + approval)
                    .withDetails(run.review().terms()));
        }
        return run.advance(new Facts(recorded(run), all));
    }

    /** After a decline, the centre could otherwise open the same run under another name. */
    private boolean approvesAutomatically(OpenRun run, SiteStage otherwise) {
        return approval != Approval.MANUAL
                && otherwise.equals(new SiteStage.Awaiting())
                && log.history().allowsAutomaticApproval(run.settings().name());
    }

    private Facts.Recorded recorded(OpenRun run) {
        Facts.Recorded facts = log.history()
                .facts(run.settings().name(), run.sha256(), run.review().terms(), approval != Approval.MANUAL);
        // A shutdown ends this worker, and is a pause to the next.
        Optional<Pause> pause = isShutDown
                ? Optional.of(Pause.SHUT_DOWN)
                : facts.pause()
                        .map(cause -> cause == Pause.SHUT_DOWN
                                        && log.history().pause().equals(pauseAtStart)
                                ? Pause.BY_PERSON
                                : cause);
        boolean isListed = runs.get(run.settings()) != null;
        return new Facts.Recorded(
                facts.isOpen() && isListed,
                facts.isDeclined(),
                pause,
                facts.isApproved(),
                facts.commitment(),
                facts.isInRounds());
    }

    private List<RunSettings> byPriority(List<RunSettings> latestFirst) {
        return Stream.concat(
                        latestFirst.reversed().stream().filter(this::isInRounds),
                        latestFirst.stream().filter(run -> !isInRounds(run)))
                .toList();
    }

    private boolean isInRounds(RunSettings run) {
        return log.history().isInRounds(run.name());
    }

    /**
     * Makes the selected run the active one, until {@link #deactivate}. Its files are read again, unless the selection has just
     * read them. The caller must train on the data of the latest review.
     */
    SiteStage activate(RunSettings run) {
        active = Optional.of(runs.get(run));
        runs.refresh(run);
        filesCheckedAt = clock.instant();
        return observe(Observed.NOTHING);
    }

    /** Called when the active run's task is closed. */
    void deactivate() {
        active.ifPresent(OpenRun::endWork);
        active = Optional.empty();
        evaluated = Optional.empty();
        discardUnusedImages();
    }

    private boolean isActive(RunSettings run) {
        return active.filter(open -> open.settings().equals(run)).isPresent();
    }

    /** The stage of the active run. */
    SiteStage stage() {
        return active.orElseThrow().stage();
    }

    /** Applies the latest decisions, and what the task has observed, to the active run. */
    SiteStage observe(Observed observed) {
        return stage().isWorking() ? advance(active.orElseThrow(), observed) : stage();
    }

    /** Returns whether approved files of the active run have changed, which ends its work. The next review finds which. */
    boolean checkFiles() {
        boolean hasChanged = stage().isWorking()
                && reviewer.hasChangedFiles(active.orElseThrow().settings());
        if (hasChanged) {
            observe(Observed.NOTHING.with(Obstacle.FILES_CHANGED));
        }
        filesCheckedAt = clock.instant();
        return hasChanged;
    }

    /** Tells the centre how far the site has trained its denoiser for the active run. */
    void announceTraining(int percent) {
        announcer.announce(active.orElseThrow(), Participation.training(percent));
    }

    /** Records that the site takes part in the active run. Called before its data first leaves. */
    void join() {
        OpenRun run = active.orElseThrow();
        if (log.history().sharedData(run.sha256()).isEmpty()) {
            log.append(AuditEntry.ofWorker(
                    run.settings(),
                    AuditEvent.SHARING,
                    run.review().terms().getOrDefault(Review.DATA_FINGERPRINT, "")));
        }
        announcer.record(run);
        run.markAnnounced(new Announcer.Announcement(Participation.JOINED, /* hasCopyAlarm= */ false));
    }

    /** Called before the active run's loop publishes that it leaves. If it has paused itself, all runs wait for a person. */
    void leave(Participation state) {
        OpenRun run = active.orElseThrow();
        Pause.ofLoop(state)
                .filter(pause -> !stage().equals(new SiteStage.Paused(pause)))
                .ifPresent(pause -> {
                    runs.restrict(AuditEntry.of(run.settings(), pause));
                    advance(run, Observed.NOTHING);
                });
        // A decline is announced again by the next selection, because Manifests.publish records its delivery.
        if (!state.is(ParticipationState.DECLINED) && runs.get(run.settings()) != null) {
            if (!stage().isWorking()) {
                announcer.record(run);
            }
            run.markAnnounced(new Announcer.Announcement(state, state.equals(Participation.COPY_ALARM)));
        }
    }

    /**
     * Abandons the active run if the error affects only that run, and reports the error code to the centre.
     *
     * @throws CodedException the same error, if it is not specific to the run or the worker has no other run
     */
    void fail(CodedException error) {
        if (ERRORS_OF_ONE_RUN.contains(error.code())) {
            advance(active.orElseThrow(), Observed.NOTHING.with(error.code()));
            announcer.announce(active.orElseThrow());
        }
        if (!ERRORS_OF_ONE_RUN.contains(error.code()) || onlyRun.isPresent()) {
            throw error;
        }
    }

    /** Closes a run whose rounds are over at this site. */
    void endRounds(RunSettings run) {
        if (log.history().isOpen(run.name(), SiteDecisions.sha256(run))) {
            close(log.history().seen(run.name()));
        }
    }

    private void close(AuditEntry seen) {
        if (serves(seen.run())) {
            runs.close(seen);
        }
    }

    /** A local run fills the cache of a named run before it opens that run, so a run that is yet to come keeps it. */
    private void discardUnusedImages() {
        SiteHistory history = log.history();
        boolean isYetToCome = onlyRun.filter(name -> !history.hasSeen(name))
                .filter(name -> !lastFinished.orElse(Set.of()).contains(name))
                .isPresent();
        boolean isNeeded =
                history.openRuns().stream().anyMatch(seen -> serves(seen.run()) && history.needsImages(seen.run()));
        if (active.isEmpty() && !isYetToCome && !isNeeded) {
            reviewer.discardImages();
        }
    }

    /** The run stays open for a while after the model is stored, so that the site can score it if the files come back. */
    private void awaitModelWithoutFiles(RunSettings run) {
        Optional<Instant> storedAt = log.history().modelStoredAt(run.name());
        if (storedAt.isEmpty() && fetchesModel.test(run)) {
            log.append(AuditEntry.ofWorker(run, AuditEvent.MODEL_STORED, ""));
        } else if (storedAt.isPresent()
                && clock.instant().isAfter(storedAt.get().plus(RoundWork.MAX_SILENCE))) {
            endRounds(run);
        }
    }

    private boolean serves(String name) {
        return onlyRun.isEmpty() || onlyRun.get().equals(name);
    }

    /** Called before each attempt to connect, because a manifest may have been lost with the previous connection. */
    void reconnected() {
        runs.all().forEach(OpenRun::forgetAnnouncement);
        evaluated = Optional.empty();
        discardUnusedImages();
    }

    /** Describes what blocks the selection; empty if the site only waits for a run to open. */
    Optional<String> waitingFor() {
        SiteHistory history = log.history();
        if (history.hasCopyAlarm()) {
            return Optional.of("someone at the site to look into its alarm, with `asyndgan runs` or on its page");
        }
        if (history.pause().isPresent()) {
            return Optional.of("someone at the site to resume it, with `asyndgan runs resume` or on its page");
        }
        return runs.all().stream()
                .filter(run -> run.isTemporarilyRefused(history))
                .map(run -> "someone at the site to solve the problem with run "
                        + run.settings().name() + ", or to decline it")
                .findFirst()
                .or(() -> runs.all().stream()
                        .filter(run -> run.stage().equals(new SiteStage.Awaiting()))
                        .map(run -> "the approval of run " + run.settings().name())
                        .findFirst());
    }

    boolean isShutDown() {
        return isShutDown;
    }

    /** Everything whose change requires a new evaluation: the runs, the time and the size of the audit log. */
    private record Inputs(List<RunSettings> open, long period, long entries) {}
}
