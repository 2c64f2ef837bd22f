package org.asyndgan.discriminator.worker;

import java.time.InstantSource;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.asyndgan.base.CodedException;
import org.asyndgan.discriminator.approval.AuditEntry;
import org.asyndgan.discriminator.approval.AuditEvent;
import org.asyndgan.discriminator.approval.AuditLog;
import org.asyndgan.discriminator.approval.MaskExamples;
import org.asyndgan.discriminator.approval.SiteDecisions;
import org.asyndgan.discriminator.approval.SiteHistory;
import org.asyndgan.discriminator.stage.Obstacle;
import org.asyndgan.discriminator.worker.Review.Offer;
import org.asyndgan.discriminator.worker.Review.Refusal;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.runtime.telemetry.WorkerHealth;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the review of each open run up to date, and records it in the audit log. Not thread-safe. */
final class ReviewedRuns {

    private static final Logger LOG = LoggerFactory.getLogger(ReviewedRuns.class);

    private final Reviewer reviewer;
    private final Announcer.Manifests manifests;
    private final AuditLog log;
    private final WorkerHealth health;
    private final InstantSource clock;
    private final MaskExamples examples;
    private final Map<RunSettings, OpenRun> runs = new LinkedHashMap<>();

    /** The run whose files were read last, until {@link #forgetReading}. */
    private Optional<RunSettings> justRead = Optional.empty();

    ReviewedRuns(
            Reviewer reviewer,
            Announcer.Manifests manifests,
            SiteDecisions decisions,
            WorkerHealth health,
            InstantSource clock) {
        this.reviewer = reviewer;
        this.manifests = manifests;
        this.log = decisions.log();
        this.examples = decisions.examples();
        this.health = health;
        this.clock = clock;
    }

    /** Returns null for a run that is not reviewed, or no longer open. */
    OpenRun get(RunSettings run) {
        return runs.get(run);
    }

    Collection<OpenRun> all() {
        return runs.values();
    }

    void retain(List<RunSettings> open) {
        runs.keySet().retainAll(open);
    }

    void close(AuditEntry seen) {
        restrict(AuditEntry.of(AuditEvent.CLOSED, AuditEntry.WORKER, "").about(seen.run(), seen.sha256()));
        examples.remove(seen.run());
        health.problem("run " + seen.run(), "");
    }

    void forgetReading() {
        justRead = Optional.empty();
    }

    /** Reads a run's files again, unless they have just been read under its current approval. */
    void refresh(RunSettings run) {
        if (!justRead.equals(Optional.of(run)) || runs.get(run).wasApprovedSinceReview(log.history())) {
            review(run);
        }
    }

    /** Reviews a run if necessary. Returns false for a new run that must wait, which costs neither disk nor heap. */
    boolean ensureReviewed(RunSettings run) {
        OpenRun known = runs.get(run);
        boolean isOpen = log.history().isOpen(run.name(), SiteDecisions.sha256(run));
        boolean isCurrent = known != null
                && !known.wasResumedSinceReview(log.history())
                && !known.isRetryDue(clock.instant(), log.history());
        if (isOpen && isCurrent) {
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
        Optional<String> shared = history.sharedData(SiteDecisions.sha256(run));
        Review review = switch (reviewer.review(run)) {
            case Offer offer
            when shared.isPresent() && !shared.get().equals(offer.data()) ->
                new Refusal(
                        Obstacle.FILES_CHANGED,
                        "The site's images or labels are no longer read as they were when it joined. Restore its files and settings, or decline the run.");
            case Offer offer -> offer;
            case Refusal refusal -> refusal;
        };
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
        if (!log.history().explainsPublishedDecline(run.name()) && manifests.hasPublishedDecline(run)) {
            String reason = "the brokers hold a decline that the audit log lacks, as after restoring a backup";
            LOG.warn("Declined again until someone approves it run={} because={}", run.name(), reason);
            restrict(AuditEntry.ofWorker(run, AuditEvent.DECLINED, reason));
        }
    }

    /** Throws ADG-434 if a new run cannot be recorded, because it could be neither counted nor approved. */
    private void recordReview(RunSettings run, Review review) {
        AuditEntry seen = AuditEntry.ofWorker(run, AuditEvent.SEEN, review.message())
                .withDetails(review.terms())
                .withRunFile(run.toJson());
        examples.replace(
                run,
                switch (review) {
                    case Offer offer -> offer.examples();
                    case Refusal _ -> List.of();
                });
        if (!log.history().isOpen(seen.run(), seen.sha256())) {
            log.append(seen);
            return;
        }
        AuditEntry last = log.history().seen(run.name());
        if (!DryRun.withoutWorkTime(last.text()).equals(DryRun.withoutWorkTime(seen.text()))
                || !last.details().equals(seen.details())) {
            log.tryAppend(seen);
        }
    }

    /** The worker keeps running if the entry cannot be saved, so that the centre learns of the pause. */
    void restrict(AuditEntry entry) {
        try {
            log.appendRestriction(entry);
        } catch (CodedException e) {
            LOG.error("Not saved: entry={} run={} because={}", entry.type(), entry.run(), e.getMessage());
        }
    }

    /** Access to the site's data. */
    interface Reviewer {

        /** Looks for changes in the site's files, and checks a run against its policy, data and memory. */
        Review review(RunSettings run);

        /** Whether a file that was approved for a run is missing or has changed. */
        boolean hasChangedFiles(RunSettings run);

        /** Deletes the real images that reviews have cached. The next review prepares them again. */
        void discardImages();
    }
}
