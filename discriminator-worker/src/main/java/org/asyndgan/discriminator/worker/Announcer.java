package org.asyndgan.discriminator.worker;

import static org.asyndgan.protocol.ParticipationState.DECLINED;
import static org.asyndgan.protocol.ParticipationState.LEFT;
import static org.asyndgan.protocol.ParticipationState.PAUSED;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.asyndgan.discriminator.approval.AuditEntry;
import org.asyndgan.discriminator.approval.AuditLog;
import org.asyndgan.discriminator.approval.SiteDecisions;
import org.asyndgan.discriminator.approval.SiteHistory;
import org.asyndgan.discriminator.stage.SiteStage;
import org.asyndgan.discriminator.worker.Review.Refusal;
import org.asyndgan.protocol.CopyCheckStatus;
import org.asyndgan.protocol.Participation;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.protocol.SiteManifest;
import org.asyndgan.runtime.telemetry.WorkerHealth;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells the centre, the audit log and the health endpoint about the site's state in each run. Not thread-safe. */
final class Announcer {

    static final Participation DECLINED_BY_PERSON = new SiteStage.Declined().participation();

    /** Maximum number of other runs to which a worker with a named run replies. */
    private static final int MAX_OTHER_RUNS = 100;

    private static final Logger LOG = LoggerFactory.getLogger(Announcer.class);

    private final Manifests manifests;
    private final AuditLog log;
    private final WorkerHealth health;

    /** The replies to runs that this worker does not serve, by name. They outlive their runs, so that the limit holds. */
    private final Map<String, Participation> otherRuns = new HashMap<>();

    Announcer(Manifests manifests, AuditLog log, WorkerHealth health) {
        this.manifests = manifests;
        this.log = log;
        this.health = health;
    }

    /** Records a run's stage, and publishes it if it is new. */
    void announce(OpenRun run) {
        announce(run, run.stage().participation());
    }

    /** The same, with a state that adds progress to the stage's. The audit log gets no entry for that. */
    void announce(OpenRun run, Participation state) {
        var next = new Announcement(state, log.history().hasCopyAlarm());
        record(run);
        if (!run.announced().equals(Optional.of(next)) && publish(run.settings(), next, false)) {
            run.markAnnounced(next);
        }
    }

    /** Only a decline follows an earlier manifest, because any manifest fences another worker that serves this run. */
    void replyToOtherRun(RunSettings run) {
        SiteHistory history = log.history();
        boolean isDeclined = history.isDeclined(run.name(), SiteDecisions.sha256(run));
        Participation state = isDeclined
                ? DECLINED_BY_PERSON
                : new Participation(LEFT, "the site's worker was started for another run");
        if (!state.equals(otherRuns.get(run.name())) && (isDeclined || otherRuns.size() < MAX_OTHER_RUNS)) {
            if (publish(run, new Announcement(state, history.hasCopyAlarm()), !isDeclined)) {
                otherRuns.put(run.name(), state);
            }
        }
    }

    /** Returns false if the manifest must be sent again: it was rejected, and the centre has data of this site. */
    private boolean publish(RunSettings run, Announcement announcement, boolean onlyIfFirst) {
        return manifests.publish(run, announcement, onlyIfFirst)
                || log.history().sharedData(SiteDecisions.sha256(run)).isEmpty();
    }

    /** Writes a run's stage to the audit log, the worker's log and its health, unless they have it. */
    void record(OpenRun run) {
        String name = run.settings().name();
        SiteStage stage = run.stage();
        if (!log.history().stage(name).equals(Optional.of(stage))) {
            log.tryAppend(AuditEntry.of(run.settings(), stage));
        }
        if (!run.markLogged()) {
            return;
        }
        Participation state = stage.participation();
        String advice = run.review()
                .refusal()
                .map(Refusal::message)
                .filter(message -> !message.equals(state.reason()))
                .orElse(
                        stage.equals(new SiteStage.Awaiting())
                                ? "decide with `asyndgan runs show " + name + "` or on the site's page"
                                : "");
        String text = state + (advice.isEmpty() ? "" : "; " + advice);
        boolean isProblem = stage.needsPerson() || state.is(DECLINED) || state.is(PAUSED);
        (isProblem ? LOG.atWarn() : LOG.atInfo()).log("Participation run={} state=\"{}\"", name, text);
        health.problem("run " + name, isProblem ? "run " + name + ": " + text : "");
    }

    /** The site's topics of manifests. */
    interface Manifests {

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
            return participation.is(DECLINED) && !participation.equals(DECLINED_BY_PERSON)
                    ? new Announcement(new Participation(PAUSED, participation.reason()), hasCopyAlarm)
                    : this;
        }

        SiteManifest manifest(SiteId site, String session) {
            return hasCopyAlarm
                    ? new SiteManifest(
                            site, session, participation, 0, 0, CopyCheckStatus.ALARM, /* hasDenoiser= */ false, 0)
                    : SiteManifest.stateOnly(site, session, participation);
        }
    }
}
