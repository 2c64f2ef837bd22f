package org.asyndgan.discriminator.status;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.asyndgan.base.LockFile;
import org.asyndgan.discriminator.algorithm.round.ModelTexts;
import org.asyndgan.discriminator.approval.AuditEntry;
import org.asyndgan.discriminator.approval.AuditLog;
import org.asyndgan.discriminator.approval.SiteHistory;
import org.asyndgan.discriminator.approval.SiteLayout;
import org.asyndgan.discriminator.stage.Commitment;
import org.asyndgan.discriminator.stage.Facts;
import org.asyndgan.discriminator.stage.SiteStage;

/**
 * Reads a site's state from its records, so that every process gets the same, also after a restart. Thread-safe.
 *
 * <p>The stage of a run is the one that the worker has last recorded, moved on by the decisions since. Those hold even while the
 * worker is stopped, because it reads them before it sends anything.
 */
public record SiteStatus(AuditLog log) {

    /** All runs that the site has reviewed, latest first. */
    public List<RunOverview> runs() {
        return log.history().names().stream().map(this::of).toList();
    }

    /** Throws ADG-437 if the site has not seen the run. */
    public RunOverview of(String run) {
        SiteHistory history = log.history();
        AuditEntry seen = history.seen(run);
        Optional<SiteStage> last = history.stage(run);
        // The worker records that a run awaits approval if its policy no longer lets an automatic one count.
        boolean countsAutomatic = !last.equals(Optional.of(new SiteStage.Awaiting()));
        Facts.Recorded facts = history.facts(run, seen.sha256(), seen.details(), countsAutomatic);
        SiteStage recorded = last.orElse(new SiteStage.Starting());
        SiteStage stage = recorded.next(new Facts(facts, observedIn(recorded)));
        boolean hasJoined = facts.commitment() == Commitment.JOINED;
        Optional<AuditEntry> denoiser = history.denoiser(seen.sha256());
        return new RunOverview(
                run,
                stage,
                hasJoined,
                facts.isDeclined(),
                facts.isOpen() && !seen.details().isEmpty() && !facts.isApproved() && !facts.isDeclined(),
                history.undeliveredDecline(run),
                hasJoined
                        ? (!facts.isOpen() || history.isPublished(run)
                                ? DeclineEffect.TOO_LATE
                                : DeclineEffect.WITHDRAWS)
                        : (facts.isOpen() ? DeclineEffect.NOTHING_LEAVES : DeclineEffect.NONE),
                stage.isWorking()
                        ? ProgressFile.read(log.layout().progress(run))
                                .filter(report -> stage.label().equals(report.stage()))
                        : Optional.empty(),
                SentTotals.of(log, seen.sha256()),
                denoiser.map(AuditEntry::text),
                denoiser.map(entry -> entry.details().get(AuditEntry.WARNING)).filter(text -> !text.isEmpty()),
                new ModelTexts(log.layout().of(run, SiteLayout.RunPart.MODELS)));
    }

    /** What the worker has observed holds until it records another stage. */
    private static Facts.Observed observedIn(SiteStage recorded) {
        return switch (recorded) {
            case SiteStage.Blocked(var obstacle, var _) -> Facts.Observed.NOTHING.with(obstacle);
            case SiteStage.Queued(var work, var _) -> Facts.Observed.NOTHING.with(work);
            case SiteStage.Awaiting _,
                    SiteStage.Paused _,
                    SiteStage.Declined _,
                    SiteStage.Failed _,
                    SiteStage.Closed _,
                    SiteStage.Working _ -> Facts.Observed.NOTHING;
        };
    }

    /** Whether no worker holds the site's lock; false if that cannot be told. A worker must not ask, because it would lose its lock. */
    public boolean isWorkerStopped() {
        Path file = log.layout().of(SiteLayout.Part.LOCK);
        try {
            Optional<LockFile> lock = Files.exists(file) ? LockFile.tryExclusive(file) : Optional.empty();
            lock.ifPresent(LockFile::close);
            return lock.isPresent();
        } catch (IOException _) {
            return false;
        }
    }

    /** The run that matters most: the one that the site works on, or else one that needs a person, or else the latest. */
    public static Optional<RunOverview> current(List<RunOverview> latestFirst) {
        return Stream.of(
                        latestFirst.stream().filter(run -> run.stage().isWorking()),
                        latestFirst.stream().filter(RunOverview::needsPerson),
                        latestFirst.stream())
                .flatMap(runs -> runs)
                .findFirst();
    }

    /** The state of the whole site, in a word or two. */
    public String label(List<RunOverview> latestFirst) {
        return log.history().pause().isPresent()
                ? "paused"
                : current(latestFirst).map(RunOverview::label).orElse("waiting for a run");
    }
}
