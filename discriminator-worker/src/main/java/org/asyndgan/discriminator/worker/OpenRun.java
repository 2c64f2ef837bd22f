package org.asyndgan.discriminator.worker;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.asyndgan.discriminator.approval.SiteDecisions;
import org.asyndgan.discriminator.approval.SiteHistory;
import org.asyndgan.discriminator.stage.Commitment;
import org.asyndgan.discriminator.stage.Facts;
import org.asyndgan.discriminator.stage.Obstacle;
import org.asyndgan.discriminator.stage.SiteStage;
import org.asyndgan.protocol.ParticipationState;
import org.asyndgan.protocol.RunSettings;

/**
 * What the worker keeps in memory about one run, from its first review until the centre no longer lists it as open.
 * Decisions that must survive a restart are in the audit log instead. Not thread-safe.
 */
final class OpenRun {

    private static final Duration MIN_BACKOFF = Duration.ofSeconds(5);
    private static final int MAX_DOUBLINGS = 7;

    /** Someone may be waiting for the site to notice that its approved files are back. */
    private static final Duration MAX_BACKOFF_FOR_CHANGED_FILES = Duration.ofSeconds(40);

    private final RunSettings settings;
    private final String sha256;
    private Reviewed reviewed;
    private SiteStage stage = new SiteStage.Starting();
    private Optional<SiteStage> logged = Optional.empty();

    /** The number of refusals directly before the latest review. */
    private int retries;

    /** The last state that the centre was sent over the current connection. */
    private Optional<Announcer.Announcement> announced = Optional.empty();

    OpenRun(RunSettings settings, Reviewed first) {
        this.settings = settings;
        this.sha256 = SiteDecisions.sha256(settings);
        this.reviewed = first;
    }

    RunSettings settings() {
        return settings;
    }

    String sha256() {
        return sha256;
    }

    Review review() {
        return reviewed.review();
    }

    SiteStage stage() {
        return stage;
    }

    SiteStage advance(Facts facts) {
        stage = stage.next(facts);
        return stage;
    }

    /** Returns false if the worker's log already has the current stage. */
    boolean markLogged() {
        boolean isNew = !logged.equals(Optional.of(stage));
        logged = Optional.of(stage);
        return isNew;
    }

    /** The work of a stage does not outlast its task. */
    void endWork() {
        stage = stage.isWorking() ? new SiteStage.Starting() : stage;
    }

    void replaceReview(Reviewed next) {
        retries = review().refusal().isPresent() ? retries + 1 : 0;
        reviewed = next;
    }

    /** Whether the site waits for an obstacle to go away, and reviews the run again meanwhile. */
    boolean isTemporarilyRefused(SiteHistory history) {
        return !history.isDeclined(settings.name(), sha256)
                && blocked(history).filter(SiteStage::needsPerson).isPresent();
    }

    private Optional<SiteStage.Blocked> blocked(SiteHistory history) {
        return review().refusal().map(refusal -> new SiteStage.Blocked(refusal.obstacle(), history.commitment(sha256)));
    }

    /** Whether a temporary refusal is old enough to be reviewed again; the delay doubles with each retry. Never for a declined run. */
    boolean isRetryDue(Instant now, SiteHistory history) {
        if (history.isDeclined(settings.name(), sha256)) {
            return false;
        }
        Duration age = Duration.between(reviewed.at(), now);
        if (awaitsFiles(history) && age.compareTo(MAX_BACKOFF_FOR_CHANGED_FILES) > 0) {
            return true;
        }
        return isTemporarilyRefused(history)
                && age.compareTo(MIN_BACKOFF.multipliedBy(1L << Math.min(retries, MAX_DOUBLINGS))) > 0;
    }

    /** Whether the site would continue if the approved files were restored. */
    boolean awaitsFiles(SiteHistory history) {
        Optional<SiteStage.Blocked> blocked = blocked(history);
        if (blocked.isPresent()) {
            return blocked.get().obstacle().equals(Obstacle.FILES_CHANGED)
                    || (blocked.get().commitment() != Commitment.NONE
                            && blocked.get().participation().is(ParticipationState.AWAITING_APPROVAL));
        }
        String offered = ApprovedFiles.fileName(review().terms());
        return !history.approvedTerms(sha256)
                .map(ApprovedFiles::fileName)
                .orElse(offered)
                .equals(offered);
    }

    boolean wasResumedSinceReview(SiteHistory history) {
        return reviewed.resumptions() != history.resumptions();
    }

    boolean wasApprovedSinceReview(SiteHistory history) {
        return reviewed.approvals() != history.approvals();
    }

    Optional<Announcer.Announcement> announced() {
        return announced;
    }

    void markAnnounced(Announcer.Announcement announcement) {
        announced = Optional.of(announcement);
    }

    void forgetAnnouncement() {
        announced = Optional.empty();
    }

    /** A review, with the counters of the site's history from before the files were read, and the time at its end. */
    record Reviewed(Review review, long resumptions, long approvals, Instant at) {}
}
