package org.asyndgan.cli.run;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.discriminator.approval.AuditEntry;
import org.asyndgan.discriminator.approval.AuditLog;
import org.asyndgan.discriminator.approval.SiteHistory;
import org.asyndgan.discriminator.status.RunOverview;
import org.asyndgan.discriminator.status.SiteStatus;

/**
 * A site of a local run, which has no operator to resume or restart it. Its state is read from its records.
 */
final class UnattendedSite {

    private final Path state;
    private final String name;
    private final String run;
    private final AuditLog log;
    private final Path alarmPicture;

    UnattendedSite(Path state, String name, String run) {
        this.state = state.toAbsolutePath();
        this.name = name;
        this.run = run;
        this.log = new AuditLog(state, name);
        this.alarmPicture = log.layout().copyAlarmPicture(run);
    }

    String role() {
        return "site-" + name;
    }

    /** Returns why the site has no denoiser, or one whose training was cut short, once it has joined the run. */
    Optional<String> denoiserWarning() {
        return overview().flatMap(RunOverview::denoiserWarning).map(this::named);
    }

    /** Returns the site's own warnings that the final model is worse on its patients than another U-Net. */
    List<String> modelWarnings() {
        return overview().stream()
                .flatMap(overview -> overview.model().warnings().stream())
                .map(this::named)
                .toList();
    }

    /** What the site has sent in the whole run, also before any restart. */
    Optional<String> totals() {
        return overview().map(overview -> named(overview.sent().text()));
    }

    private Optional<RunOverview> overview() {
        return log.history().hasSeen(run) ? Optional.of(new SiteStatus(log).of(run)) : Optional.empty();
    }

    private String named(String warning) {
        return "Site " + name + ": " + warning;
    }

    /** Throws ADG-714 if the generator could wait for this site indefinitely. */
    void requireAvailable(boolean hasExited) {
        SiteHistory history = log.history();
        Optional<AuditEntry> pause = history.pause();
        if (history.alarms().stream().anyMatch(AuditEntry::isCopyAlarm)) {
            throw unavailable("has paused, because a synthetic image is very close to one of its real ones ("
                    + ErrorCode.COPY_ALARM
                    + "). Compare the two in " + alarmPicture
                    + ". The generator may have memorised that image; more data or fewer steps make this less likely."
                    + " You can accept the risk, and the data card will then report the alarm. " + howToResume());
        }
        if (history.hasCopyAlarm() || awaitsPerson(history)) {
            throw unavailable("has lost its approval, because its audit log has lost an entry ("
                    + ErrorCode.AUDIT_LOG_UNUSABLE + "). Free disk space if the disk is full. " + howToResume());
        }
        if (pause.flatMap(AuditEntry::pause)
                .filter(cause -> !cause.isByPerson())
                .isPresent()) {
            throw unavailable("has paused itself: " + pause.get().text() + ". Free disk space if the disk is full. "
                    + howToResume() + " If the pause recurs, start a run with a new name.");
        }
        if (hasExited && !history.openRuns().isEmpty()) {
            throw unavailable("was stopped before the end of the run. "
                    + (pause.isPresent() ? howToResume() : "Repeat this command with --resume."));
        }
    }

    private boolean awaitsPerson(SiteHistory history) {
        return history.needsImages(run) && !history.allowsAutomaticApproval(run);
    }

    private String howToResume() {
        SiteHistory history = log.history();
        List<String> steps = new ArrayList<>();
        if (history.hasCopyAlarm()) {
            steps.add("acknowledge");
        }
        if (history.pause().filter(pause -> !pause.isCopyAlarm()).isPresent()) {
            steps.add("resume");
        }
        if (awaitsPerson(history)) {
            steps.add("approve " + run);
        }
        return steps.stream()
                .map(step -> "`asyndgan runs " + step + " --state '" + state + "' --name " + name + "`")
                .collect(Collectors.joining(" and ", "Run ", ", then repeat this command with --resume."));
    }

    private CodedException unavailable(String why) {
        return new CodedException(ErrorCode.SITE_UNAVAILABLE, "Site " + name + " " + why);
    }
}
