package org.asyndgan.discriminator.approval;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.Sha256;
import org.asyndgan.discriminator.stage.Commitment;
import org.asyndgan.discriminator.stage.Facts;
import org.asyndgan.discriminator.stage.SiteStage;
import org.asyndgan.protocol.ParticipationState;
import org.asyndgan.protocol.RunSettings;

/**
 * The current effect of all entries of an audit log. Its size depends on the number of runs, not of entries. Thread-safe.
 *
 * <p>An approval is bound to the run file and to its <i>terms</i>: the site's settings, its list of files and a fingerprint of their images. It
 * ends when the run is closed, replaced or declined. Only a person's approval ends a decline. A decline also ends all
 * automatic approvals, because the centre may have opened the same run under another name.
 *
 * <p>An <i>alarm</i> is a copy alarm or a lost entry. The site is paused while it has an alarm, whoever resumes it.
 */
public final class SiteHistory {

    /** Maximum number of new runs that a site reviews in a burst, because anyone at the centre can open runs. */
    public static final int MAX_UNDECIDED_RUNS = 20;

    /** By name, in the order of their latest reviews. */
    private final Map<String, Run> runs = new LinkedHashMap<>();

    // These six are keyed by the run file's hash, so that they outlast a replacement of the file.
    private final Set<String> declinedFiles = new HashSet<>();
    private final Map<String, Map<String, String>> approvedTerms = new HashMap<>();
    private final Map<String, String> sharedData = new HashMap<>();
    private final Map<String, Map<String, String>> sent = new HashMap<>();
    private final Map<String, Map<String, String>> replied = new HashMap<>();
    private final Map<String, AuditEntry> denoisers = new HashMap<>();

    /** The two latest distinct reviews that were approved, latest first. */
    private final List<AuditEntry> approvedReviews = new ArrayList<>();

    private final NewRunLimit newRuns = new NewRunLimit();
    private Optional<AuditEntry> pause = Optional.empty();

    /** The latest unacknowledged alarm of each type, oldest first. */
    private final List<AuditEntry> alarms = new ArrayList<>();

    /** Whether a decline, or a lost entry that may have been one, has come after the latest approval by a person. */
    private boolean isAutomaticApprovalSuspended;

    private long resumptions;
    private long approvals;

    synchronized void apply(AuditEntry entry) {
        boolean wasPaused = pause().isPresent();
        switch (entry.type()) {
            case SEEN -> applyReview(entry);
            case APPROVED, AUTO_APPROVED ->
                openRun(entry.run(), entry.sha256()).ifPresent(run -> applyApproval(run, entry));
            case DECLINED -> applyDecline(entry);
            case STATE ->
                openRun(entry.run(), entry.sha256()).ifPresent(run -> run.enter(StageCodec.decode(entry.details())));
            case WITHDRAWN -> openRun(entry.run(), entry.sha256()).ifPresent(Run::withdraw);
            case CLOSED -> openRun(entry.run(), entry.sha256()).ifPresent(Run::close);
            case SHARING -> {
                sharedData.putIfAbsent(entry.sha256(), entry.text());
                openRun(entry.run(), entry.sha256()).ifPresent(run -> run.isInUse = true);
            }
            case DENOISER -> denoisers.put(entry.sha256(), entry);
            case PUBLISHED -> openRun(entry.run(), entry.sha256()).ifPresent(run -> run.isPublished = true);
            case SENT -> sent.put(entry.sha256(), entry.details());
            case REPLIED -> replied.put(entry.sha256(), entry.details());
            case MODEL_STORED ->
                openRun(entry.run(), entry.sha256()).ifPresent(run -> run.modelStored = Optional.of(entry));
            case PAUSED, SHUT_DOWN -> {
                if (entry.isCopyAlarm()) {
                    raise(entry);
                } else {
                    pause = Optional.of(entry);
                }
            }
            case LOST -> applyLoss(entry);
            case RESUMED -> {
                pause = Optional.empty();
                newRuns.reset();
            }
            case ACKNOWLEDGED -> alarms.clear();
            // The log follows an unreadable line with LOST.
            case STARTED, PURGED, INTERRUPTED, UNREADABLE -> {}
        }
        resumptions += wasPaused && pause().isEmpty() ? 1 : 0;
    }

    private void raise(AuditEntry alarm) {
        alarms.removeIf(earlier -> earlier.type() == alarm.type());
        alarms.add(alarm);
    }

    private void applyLoss(AuditEntry lost) {
        pause = Optional.of(pause.orElse(lost));
        raise(lost);
        isAutomaticApprovalSuspended = true;
        runs.values().forEach(Run::distrust);
    }

    private void applyReview(AuditEntry seen) {
        boolean isNew = !isOpen(seen.run(), seen.sha256());
        Run run = Objects.requireNonNullElseGet(runs.remove(seen.run()), Run::new);
        runs.put(seen.run(), run);
        run.seen = seen;
        run.reviews++;
        if (isNew) {
            newRuns.add(seen);
            run.isOpen = true;
            run.stage = Optional.empty();
            run.isPublished = false;
            run.hasRounds = Optional.empty();
            run.modelStored = Optional.empty();
            run.approval = Optional.empty();
        }
    }

    private void applyApproval(Run run, AuditEntry approval) {
        if (approval.type() == AuditEvent.APPROVED) {
            // The worker may have appended another review between the command's check and its entry.
            if (!approval.text().equals(run.reviewedContent())) {
                return;
            }
            resumptions += isDeclined(approval.run(), approval.sha256()) ? 1 : 0;
            approvals++;
            run.liftDecline();
            declinedFiles.remove(approval.sha256());
            isAutomaticApprovalSuspended = false;
            run.mayBeDeclined = false;
            newRuns.reset();
        } else if (!allowsAutomaticApproval(approval.run())) {
            // A decline or a loss came between the worker's check and its entry.
            return;
        }
        run.approval = Optional.of(approval);
        approvedTerms.put(approval.sha256(), approval.details());
        run.decision = describe(approval);
        approvedReviews.removeIf(earlier -> hasSameTerms(earlier, run.seen));
        approvedReviews.add(0, run.seen);
        if (approvedReviews.size() > 2) {
            approvedReviews.remove(2);
        }
    }

    private void applyDecline(AuditEntry decline) {
        declinedFiles.add(decline.sha256());
        isAutomaticApprovalSuspended = true;
        // The worker copies declines from the brokers, where the centre could forge them.
        if (!decline.by().equals(AuditEntry.WORKER)) {
            newRuns.reset();
        }
        runs.values().forEach(Run::endAutomaticApproval);
        Run run = runs.get(decline.run());
        if (run != null) {
            run.decline = Decline.IN_FORCE;
            run.vetoes++;
            run.isDeclinedLate = !run.isOpen || run.isPublished;
            run.approval = Optional.empty();
            run.decision = describe(decline);
        }
    }

    private static String describe(AuditEntry decision) {
        return decision.type().name().toLowerCase(Locale.ROOT).replace('_', '-') + " by " + decision.by() + " at "
                + decision.at();
    }

    private static boolean hasSameTerms(AuditEntry one, AuditEntry other) {
        return one.sha256().equals(other.sha256()) && one.details().equals(other.details());
    }

    /** Returns the entry that paused or shut down the site, or else its latest alarm; empty if it may take part. */
    public synchronized Optional<AuditEntry> pause() {
        return pause.or(() -> alarms.reversed().stream().findFirst());
    }

    /** The latest copy alarm and the latest lost entry, unless a person has acknowledged them. Oldest first. */
    public synchronized List<AuditEntry> alarms() {
        return List.copyOf(alarms);
    }

    /** Whether a copy alarm is unacknowledged, or a lost entry that may have been one. */
    public synchronized boolean hasCopyAlarm() {
        return !alarms.isEmpty();
    }

    /** False if a run may have been declined, under this name or another, so that only a person may approve it. */
    public synchronized boolean allowsAutomaticApproval(String name) {
        return !isAutomaticApprovalSuspended && !(runs.containsKey(name) && runs.get(name).mayBeDeclined);
    }

    /** Whether new runs must wait. A person's approval, decline or resumption resets the limit. */
    public synchronized boolean hasTooManyNewRuns(Instant now) {
        return newRuns.isReached(now);
    }

    /** How often a person has ended a pause or a decline. Files may have been deleted in each. */
    public synchronized long resumptions() {
        return resumptions;
    }

    /** How often a person has approved a run. */
    public synchronized long approvals() {
        return approvals;
    }

    /** Whether this run file has been reviewed, and has been neither closed nor replaced since. */
    public synchronized boolean isOpen(String name, String sha256) {
        return openRun(name, sha256).isPresent();
    }

    /** A decline applies to every run file of that name, so that a centre cannot bypass it by swapping the file. */
    public synchronized boolean isDeclined(String name, String sha256) {
        return declinedFiles.contains(sha256) || (runs.containsKey(name) && runs.get(name).decline == Decline.IN_FORCE);
    }

    /** Whether a decline in this log may be the site's latest manifest, even if the run has been approved again. */
    public synchronized boolean explainsPublishedDecline(String name) {
        return runs.containsKey(name) && runs.get(name).decline != Decline.NONE;
    }

    /** Returns the entry, by a person or automatic, that currently approves a run file under these terms. */
    public synchronized Optional<AuditEntry> approval(String name, String sha256, Map<String, String> terms) {
        return openRun(name, sha256)
                .flatMap(run -> run.approval)
                .filter(entry -> entry.details().equals(terms));
    }

    /** The terms of a run file's latest approval, even if that has ended; empty if it was never approved. */
    public synchronized Optional<Map<String, String>> approvedTerms(String sha256) {
        return Optional.ofNullable(approvedTerms.get(sha256));
    }

    /** The terms of the latest approval of each run file. */
    public synchronized List<Map<String, String>> approvedTerms() {
        return List.copyOf(approvedTerms.values());
    }

    /** Whether the site has joined a run and has published no decline since. */
    synchronized boolean isInUse(String name) {
        return runs.containsKey(name) && runs.get(name).isInUse;
    }

    /** If a person has declined a run in which the centre still uses the site, says so and what to do. */
    public synchronized Optional<String> undeliveredDecline(String name) {
        return runs.containsKey(name) ? runs.get(name).undeliveredDecline() : Optional.empty();
    }

    /** The stage that the worker has last recorded in a run. */
    public synchronized Optional<SiteStage> stage(String name) {
        return Optional.ofNullable(runs.get(name)).flatMap(run -> run.stage);
    }

    /**
     * What this log contributes to the next stage in a run.
     *
     * @param terms those that the approval must cover
     * @param countsAutomatic whether the site's policy lets an automatic approval count
     */
    public synchronized Facts.Recorded facts(
            String name, String sha256, Map<String, String> terms, boolean countsAutomatic) {
        return new Facts.Recorded(
                isOpen(name, sha256),
                isDeclined(name, sha256),
                pause().flatMap(AuditEntry::pause),
                approval(name, sha256, terms)
                        .filter(entry -> countsAutomatic || entry.type() == AuditEvent.APPROVED)
                        .isPresent(),
                commitment(sha256),
                isInRounds(name));
    }

    public synchronized Commitment commitment(String sha256) {
        return sharedData.containsKey(sha256)
                ? Commitment.JOINED
                : approvedTerms.containsKey(sha256) ? Commitment.APPROVED : Commitment.NONE;
    }

    /** Whether the site has learnt that the data set of a run that it has joined is published. */
    public synchronized boolean isPublished(String name) {
        return runs.containsKey(name) && runs.get(name).isPublished;
    }

    /** Whether the generator has finished a run, and its rounds are not over at this site. */
    public synchronized boolean isInRounds(String name) {
        return isPublished(name) && takesPartInRounds(name);
    }

    /** The hash of what a run's latest review shows, which is the text of a person's approval. */
    synchronized String reviewedContent(String name) {
        return runs.get(name).reviewedContent();
    }

    /** The fingerprint of the data with which the site first joined a run; empty if it never has. */
    public synchronized Optional<String> sharedData(String sha256) {
        return Optional.ofNullable(sharedData.get(sha256));
    }

    /** Whether the site has ever shared masks in the latest run of this name. */
    public synchronized boolean hasJoined(String name) {
        return runs.containsKey(name)
                && sharedData.containsKey(runs.get(name).seen.sha256());
    }

    /** Whether a run is open and has rounds, and the site has joined it and has neither declined nor abandoned it. */
    public synchronized boolean takesPartInRounds(String name) {
        Run run = runs.get(name);
        return hasJoined(name)
                && run.isOpen
                && !isDeclined(name, run.seen.sha256())
                && !run.state().isTerminal()
                && run.hasRounds();
    }

    /** Whether the site has reviewed a run of this name. */
    public synchronized boolean hasSeen(String name) {
        return runs.containsKey(name);
    }

    /** Whether the site may still work on a run: it is open, and has been neither declined nor abandoned. */
    public synchronized boolean needsImages(String name) {
        Run run = runs.get(name);
        return run != null
                && run.isOpen
                && !isDeclined(name, run.seen.sha256())
                && run.state().mayTakePart();
    }

    /** The time of a run's {@link AuditEvent#MODEL_STORED} entry, if it has one. */
    public synchronized Optional<Instant> modelStoredAt(String name) {
        return Optional.ofNullable(runs.get(name))
                .flatMap(run -> run.modelStored)
                .map(entry -> Instant.parse(entry.at()));
    }

    /** The latest {@link AuditEvent#DENOISER} entry of a run file. */
    public synchronized Optional<AuditEntry> denoiser(String sha256) {
        return Optional.ofNullable(denoisers.get(sha256));
    }

    /** The details of the latest {@link AuditEvent#SENT} entry of a run file. */
    public synchronized Map<String, String> sent(String sha256) {
        return sent.getOrDefault(sha256, Map.of());
    }

    /** The details of the latest {@link AuditEvent#REPLIED} entry of a run file. */
    public synchronized Map<String, String> replied(String sha256) {
        return replied.getOrDefault(sha256, Map.of());
    }

    /** The latest {@link AuditEvent#SEEN} entry of each open run. */
    public synchronized List<AuditEntry> openRuns() {
        return runs.values().stream()
                .filter(run -> run.isOpen)
                .map(run -> run.seen)
                .toList();
    }

    /** The latest {@link AuditEvent#SEEN} entry of a run. Throws ADG-437 if there is none. */
    public synchronized AuditEntry seen(String name) {
        if (!runs.containsKey(name)) {
            throw new CodedException(
                    ErrorCode.RUN_NOT_APPROVABLE,
                    "The site has not seen run " + name + "; known runs are " + runs.keySet()
                            + ". A run appears once the centre has opened it for this site and the site's worker is running.");
        }
        return runs.get(name).seen;
    }

    /** The names of all runs that the site has reviewed, latest first. */
    public synchronized List<String> names() {
        return List.copyOf(runs.keySet()).reversed();
    }

    synchronized List<RunReview> reviews() {
        return names().stream().map(this::review).toList();
    }

    synchronized RunReview review(String name) {
        AuditEntry seen = seen(name);
        Run run = runs.get(name);
        boolean isJoinable = run.isOpen && !seen.details().isEmpty();
        boolean isApproved = approval(name, seen.sha256(), seen.details()).stream()
                .anyMatch(entry -> entry.type() == AuditEvent.APPROVED);
        Optional<AuditEntry> earlier = approvedReviews.stream()
                .filter(other -> !hasSameTerms(other, seen))
                .findFirst();
        return new RunReview(
                name,
                run.reviewHash(),
                run.decision,
                isJoinable && !isApproved,
                run.isOpen && !isDeclined(name, seen.sha256()),
                seen.text(),
                isJoinable ? warnings(name) : List.of(),
                earlier.map(AuditEntry::run).orElse(""),
                earlier.map(approved -> differences(approved, seen)).orElse(List.of()),
                seen.runFile(),
                seen.sha256());
    }

    private List<String> warnings(String name) {
        return runs.keySet().stream()
                .filter(other -> !other.equals(name)
                        && takesPartInRounds(other)
                        && modelStoredAt(other).isEmpty())
                .map(other -> "The site does not have the final model of run " + other + " yet. It works on one run"
                        + " at a time, and the rounds of that run come first, so this one may have to wait.")
                .toList();
    }

    private static List<String> differences(AuditEntry approved, AuditEntry seen) {
        Map<String, Object> before = new TreeMap<>(RunSettings.valuesIn(approved.runFile()));
        Map<String, Object> now = new TreeMap<>(RunSettings.valuesIn(seen.runFile()));
        if (!seen.details().isEmpty()) {
            before.putAll(approved.details());
            now.putAll(seen.details());
        }
        Set<String> names = new TreeSet<>(before.keySet());
        names.addAll(now.keySet());
        names.remove("name");
        return names.stream()
                .filter(name -> !before.getOrDefault(name, "").equals(now.getOrDefault(name, "")))
                .map(name ->
                        name + ": " + before.getOrDefault(name, "not set") + " -> " + now.getOrDefault(name, "not set"))
                .toList();
    }

    private Optional<Run> openRun(String name, String sha256) {
        Run run = runs.get(name);
        return run != null && run.isOpen && run.seen.sha256().equals(sha256) ? Optional.of(run) : Optional.empty();
    }

    /** Where the decline of a run stands. */
    private enum Decline {
        /** The run is not declined, so a decline on the brokers is one that the log has lost. */
        NONE,
        /** The run is declined until a person approves it. */
        IN_FORCE,
        /** The run is no longer declined, but the site's latest manifest may still say so. */
        ONLY_ON_BROKERS
    }

    private static final class Run {
        AuditEntry seen;
        long reviews;

        /** The declines so far, and the lost entries that may have been one. */
        long vetoes;

        boolean isPublished;
        boolean isDeclinedLate;
        boolean isOpen;
        Decline decline = Decline.NONE;
        boolean isInUse;

        /** Whether an entry has been lost since the run was first seen, and no person has approved the run since. */
        boolean mayBeDeclined;

        Optional<AuditEntry> approval = Optional.empty();
        Optional<AuditEntry> modelStored = Optional.empty();
        Optional<Boolean> hasRounds = Optional.empty();
        Optional<SiteStage> stage = Optional.empty();
        String decision = "";

        void distrust() {
            mayBeDeclined = true;
            vetoes++;
            if (approval.isPresent()) {
                approval = Optional.empty();
                decision += ", which ended when the audit log lost an entry";
            }
        }

        void endAutomaticApproval() {
            if (approval.isPresent() && approval.get().type() == AuditEvent.AUTO_APPROVED) {
                approval = Optional.empty();
                decision = "";
            }
        }

        /** Parses the run file only once, because this is asked before every step. */
        boolean hasRounds() {
            if (hasRounds.isEmpty()) {
                hasRounds = Optional.of(RunSettings.fromStoredJson("The audit log's run file", seen.runFile())
                        .hasRounds());
            }
            return hasRounds.get();
        }

        void close() {
            isOpen = false;
        }

        ParticipationState state() {
            return stage.orElse(new SiteStage.Starting()).participation().state();
        }

        void enter(SiteStage next) {
            stage = Optional.of(next);
            if (decline == Decline.ONLY_ON_BROKERS && state() != ParticipationState.DECLINED) {
                decline = Decline.NONE;
            }
            if (state() == ParticipationState.JOINED) {
                isInUse = true;
            }
        }

        void withdraw() {
            stage = Optional.of(new SiteStage.Declined());
            isInUse = false;
            if (decline == Decline.NONE) {
                decline = Decline.ONLY_ON_BROKERS;
            }
        }

        /** If the centre still uses the site, its decline was never published. */
        void liftDecline() {
            if (decline != Decline.NONE) {
                decline = isInUse ? Decline.NONE : Decline.ONLY_ON_BROKERS;
            }
        }

        Optional<String> undeliveredDecline() {
            if (decline != Decline.IN_FORCE || !isInUse) {
                return Optional.empty();
            }
            if (isDeclinedLate) {
                return Optional.of("The decline came after the run had finished, so it has not changed the data set."
                        + " To remove the site's data, ask the centre to erase the site.");
            }
            if (!isOpen || isPublished) {
                return Optional.of("The centre was not told before the run finished, so its data set may include the"
                        + " site. Contact the centre.");
            }
            return Optional.of("The centre has not been told yet, so the site is still in the data set. Keep the site's"
                    + " worker running and connected until `asyndgan runs` no longer says so, or contact the centre.");
        }

        /** Includes the number of reviews, so that a hash cannot be used again for a reopened run. */
        String reviewedContent() {
            String content = reviews + "\n" + seen.sha256() + "\n" + seen.details() + "\n" + seen.text();
            return Sha256.hex(content.getBytes(StandardCharsets.UTF_8));
        }

        /** What a person must quote to approve. It changes with a decline, so that nobody undoes one without having seen it. */
        String reviewHash() {
            return vetoes == 0
                    ? reviewedContent()
                    : Sha256.hex((vetoes + "\n" + reviewedContent()).getBytes(StandardCharsets.UTF_8));
        }
    }
}
