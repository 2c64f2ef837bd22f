package org.asyndgan.cli.hospital;

import java.io.BufferedReader;
import java.io.Console;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.cli.option.WorkerFlags;
import org.asyndgan.discriminator.approval.AuditEntry;
import org.asyndgan.discriminator.approval.AuditEvent;
import org.asyndgan.discriminator.approval.AuditLog;
import org.asyndgan.discriminator.approval.MissedRuns;
import org.asyndgan.discriminator.approval.RunReview;
import org.asyndgan.discriminator.approval.SiteDecisions;
import org.asyndgan.discriminator.status.DeclineEffect;
import org.asyndgan.discriminator.status.RunOverview;
import org.asyndgan.discriminator.status.SiteStatus;
import org.asyndgan.discriminator.worker.ImageCaches;
import org.asyndgan.discriminator.worker.SitePurge;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;

/** {@code asyndgan runs}: manages a site's approvals. Uses only the audit log, so it needs no kit or broker. */
@Command(
        name = "runs",
        synopsisSubcommandLabel = "[COMMAND]",
        description = {
            "Lists the runs that a site has seen, approves or declines a run, acknowledges an alarm, and pauses, resumes or purges the site.",
            "Operates on the site's state folder. A running worker applies each decision immediately."
        },
        footer = {"  ./asyndgan runs", "  ./asyndgan runs show pilot", "  ./asyndgan runs approve pilot --by 'A. Meier'"
        })
public final class RunsCommand implements Runnable {

    private static final int CODE_LENGTH = 6;
    private static final String BY = " --by 'YOUR NAME'";
    private static final Optional<String> SUDO_USER = Optional.ofNullable(System.getenv("SUDO_USER"));

    /** How a hospital's staff have called the program. */
    static final String PROGRAM =
            SUDO_USER.isPresent() ? "sudo asyndgan" : System.getProperty("org.asyndgan.launcher", "asyndgan");

    @Spec
    private CommandSpec spec;

    @Option(
            names = "--state",
            paramLabel = "DIR",
            scope = ScopeType.INHERIT,
            description = "The state folder of the site's worker. Default: ASYNDGAN_STATE, or else state.")
    private Path state;

    @Option(
            names = "--name",
            paramLabel = "SITE",
            scope = ScopeType.INHERIT,
            description = "Site name, if several sites share the folder.")
    private String site;

    @Option(
            names = "--by",
            paramLabel = "PERSON",
            scope = ScopeType.INHERIT,
            description = "The person making the decision, recorded in the audit log with the system user name.")
    private String person;

    @Override
    public void run() {
        SiteDecisions decisions = decisions();
        var status = new SiteStatus(decisions.log());
        List<RunOverview> runs = status.runs();
        boolean isStopped = describeWorker(status);
        describePause(decisions);
        for (RunOverview run : runs) {
            print(String.format("%-24s %s", run.run(), run.state()));
            if (run.hasJoined() || run.stage().isWorking()) {
                details(run, isStopped).forEach(line -> print("    " + line));
            }
        }
        decisions.missedRuns().names().forEach(run -> print("Run " + run + " has " + MissedRuns.ADVICE));
        print(
                runs.isEmpty()
                        ? "The site has not reviewed any runs yet."
                        : "`asyndgan runs show RUN` prints the details of a run.");
        if (decisions.log().history().hasTooManyNewRuns(Instant.now())) {
            print("The site reviews only one new run per hour until you approve or decline one of these.");
        }
        print("The audit log is " + decisions.log().file());
    }

    /** Returns whether the worker is stopped, and says so. */
    private boolean describeWorker(SiteStatus status) {
        boolean isStopped = status.isWorkerStopped();
        if (isStopped) {
            print("The site's worker is not running, so nothing is sent.");
        }
        return isStopped;
    }

    private static List<String> details(RunOverview run, boolean isStopped) {
        List<String> lines = new ArrayList<>();
        run.progress()
                .ifPresent(report -> lines.add(
                        isStopped
                                ? report.lastText(/* hasSteps= */ true)
                                : report.text(Instant.now(), /* hasSteps= */ true)));
        lines.add(run.sent().text());
        run.denoiserWarning().ifPresent(lines::add);
        lines.addAll(run.result());
        return lines;
    }

    private void describePause(SiteDecisions decisions) {
        decisions
                .pause()
                .filter(pause -> !pause.isCopyAlarm())
                .ifPresent(pause -> print("The site was paused"
                        + (pause.type() == AuditEvent.LOST ? "" : " by " + pause.by()) + " at " + pause.at()
                        + (pause.text().isEmpty() ? "" : ": " + pause.text())
                        + (decisions.log().history().hasCopyAlarm()
                                ? "."
                                : ". `asyndgan runs resume` ends the pause.")));
        if (decisions.log().history().hasCopyAlarm()) {
            print("The site has an alarm, and stays paused until someone has looked into it and run"
                    + " `asyndgan runs acknowledge`.");
            decisions.alarmAdvice().forEach(this::print);
        }
    }

    @Command(
            mixinStandardHelpOptions = true,
            name = "show",
            footer = "  ./asyndgan runs show pilot",
            description =
                    "Prints the run file, the data that would leave the site, and changes since the last approved run.")
    void show(@Parameters(paramLabel = "RUN", description = "Name of the run.") String run) {
        SiteDecisions decisions = decisionsOn(run);
        RunReview review = decisions.review(run);
        describe(review, decisions);
        String where = (state == null ? "" : " --state " + state) + (site == null ? "" : " --name " + site);
        String command = PROGRAM + " runs ";
        if (review.isApprovable()) {
            print("To approve: " + command + "approve " + run + " --sha256 " + review.sha256() + where + BY);
        }
        if (review.isDeclinable()) {
            print("If you decline: "
                    + new SiteStatus(decisions.log()).of(run).declineEffect().text());
            print("To decline: " + command + "decline " + run + where + BY);
        }
    }

    private void describe(RunReview review, SiteDecisions decisions) {
        String run = review.run();
        print("Run file, with SHA-256 " + review.runFileSha256() + ":\n" + review.runFile());
        print(review.summary() + "\n");
        Optional<String> mask = decisions.examples().firstAsText(run);
        if (mask.isPresent()) {
            print("The most detailed mask that would leave the site:\n" + mask.get());
            print("More examples, at full resolution: " + decisions.examples().file(run) + "\n");
        } else if (review.isApprovable()) {
            print("The example masks cannot be read. `asyndgan site --dry-run` writes all masks.\n");
        }
        if (review.comparedWith().isEmpty()) {
            print("The site has not approved any other run.");
        } else {
            print("Differences from the last approved run, " + review.comparedWith() + ":"
                    + (review.differences().isEmpty() ? " none" : ""));
            review.differences().forEach(difference -> print("  " + difference));
        }
        var status = new SiteStatus(decisions.log());
        RunOverview overview = status.of(run);
        print("\nState: " + overview.state());
        details(overview, describeWorker(status)).forEach(this::print);
        print("Last decision: " + (review.decision().isEmpty() ? "none" : review.decision()));
        warn(review);
    }

    @Command(
            mixinStandardHelpOptions = true,
            name = "approve",
            footer = {"  ./asyndgan runs approve pilot", "  ./asyndgan runs approve pilot --sha256 HASH"},
            description =
                    "Lets the site join a run, until it ends or the run file or the site's settings or data change.")
    void approve(
            @Parameters(paramLabel = "RUN", description = "Name of the run.") String run,
            @Option(
                            names = "--sha256",
                            paramLabel = "HASH",
                            description =
                                    "The hash in the line \"To approve\" of `runs show`. Without it, the run is shown and you are asked.")
                    String sha256)
            throws IOException {
        String confirmed = sha256 != null ? sha256 : confirm(run);
        // Reads the log again, because the run may have changed while the person was reading.
        SiteDecisions decisions = decisions();
        decisions.approve(run, confirmed, by());
        print("Run " + run + " is approved." + (decisions.pause().isPresent() ? " The site is paused." : ""));
        if (sha256 != null) {
            warn(decisions.review(run));
        }
    }

    /** Shows a run and returns the hash of what was shown. The answer is part of that hash, so it cannot be given unseen. */
    private String confirm(String run) throws IOException {
        SiteDecisions decisions = decisions();
        decisions.requireNotMissed(run);
        RunReview review = decisions.review(run);
        describe(review, decisions);
        decisions.requireJoinable(run);
        if (!review.isApprovable()) {
            throw new CodedException(
                    ErrorCode.RUN_NOT_APPROVABLE,
                    "Run " + run + " is not awaiting approval. Its state and the last decision are shown above.");
        }
        String code = review.sha256().substring(0, CODE_LENGTH);
        print("\nTo approve what is shown above, type " + code + " and press Enter. Any other answer cancels.");
        spec.commandLine().getOut().flush();
        String answer = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)).readLine();
        if (answer == null || !answer.strip().equalsIgnoreCase(code)) {
            throw new CodedException(
                    ErrorCode.RUN_NOT_APPROVABLE,
                    "Run " + run + " was not approved, because the answer was not " + code
                            + ". Repeat the command, or pass --sha256 in a script.");
        }
        return review.sha256();
    }

    @Command(
            mixinStandardHelpOptions = true,
            name = "decline",
            footer = "  ./asyndgan runs decline pilot --note 'no consent'",
            description = "Declines a run, or withdraws its approval. The run continues without the site.")
    void decline(
            @Parameters(paramLabel = "RUN", description = "Name of the run.") String run,
            @Option(
                            names = "--note",
                            defaultValue = "",
                            paramLabel = "TEXT",
                            description = "Reason; it is not sent to the centre.")
                    String note) {
        SiteDecisions decisions = decisionsOn(run);
        DeclineEffect effect = new SiteStatus(decisions.log()).of(run).declineEffect();
        print(effect.text());
        @SuppressWarnings("SystemConsoleNull") // since Java 25 it is null again without a terminal
        Console terminal = System.console();
        if (effect == DeclineEffect.TOO_LATE && terminal != null && terminal.isTerminal()) {
            spec.commandLine().getOut().flush();
            if (!"yes".equalsIgnoreCase(terminal.readLine("Type yes to decline all the same: "))) {
                throw new CodedException(
                        ErrorCode.RUN_NOT_APPROVABLE,
                        "Run " + run + " was not declined, because the answer was not yes.");
            }
        }
        decisions.decline(run, by(), note);
        new ImageCaches(decisions.log()).discardUnused(Optional.empty());
        print("Run " + run + " is declined at this site.");
        decisions.log().history().undeliveredDecline(run).ifPresent(this::print);
    }

    @Command(
            mixinStandardHelpOptions = true,
            name = "pause",
            footer = "  ./asyndgan runs pause",
            description = "Pauses the site in all runs until it is resumed, even across restarts.")
    void pause(
            @Option(
                            names = "--note",
                            defaultValue = "",
                            paramLabel = "TEXT",
                            description = "Reason; it is not sent to the centre.")
                    String note) {
        decisions().log().appendRestriction(AuditEntry.of(AuditEvent.PAUSED, by(), note));
        print("The site is paused.");
    }

    @Command(
            mixinStandardHelpOptions = true,
            name = "resume",
            footer = "  ./asyndgan runs resume",
            description = "Resumes the site after a pause. An alarm must be acknowledged first.")
    void resume() {
        decisions().resume(by());
        print("The site has resumed its approved runs. `asyndgan runs` shows any that need an approval.");
    }

    @Command(
            mixinStandardHelpOptions = true,
            name = "acknowledge",
            footer = "  ./asyndgan runs acknowledge --by 'A. Meier' --note 'both images are nearly empty'",
            description = {
                "Ends a copy alarm, or the alarm about a lost audit entry, after you have looked into it.",
                "The site then goes on, unless it is also paused."
            })
    void acknowledge(
            @Option(
                            names = "--note",
                            defaultValue = "",
                            paramLabel = "TEXT",
                            description = "What you have found; it is not sent to the centre.")
                    String note) {
        SiteDecisions decisions = decisions();
        List<String> alarms = decisions.alarmAdvice();
        if (alarms.isEmpty()) {
            print("The site has no alarm.");
        } else {
            decisions.acknowledge(by(), note);
            alarms.forEach(alarm -> print("Acknowledged: " + alarm));
            if (decisions.pause().isEmpty()) {
                print("The site goes on with its approved runs.");
            }
        }
        describePause(decisions);
    }

    @Command(
            mixinStandardHelpOptions = true,
            name = "purge",
            footer = "  ./asyndgan runs purge --by 'A. Meier'",
            description = {
                "Deletes the site's cached images, example masks and trained networks of all runs from its state folder.",
                "Keeps the audit log. The site's worker must be stopped."
            })
    void purge() {
        SitePurge.run(decisions().log(), by(), this::print);
    }

    private SiteDecisions decisions() {
        Path folder = state != null ? state : WorkerFlags.defaultState();
        return new SiteDecisions(AuditLog.existing(folder, Optional.ofNullable(site)));
    }

    /** A missed run can be shown and declined only if the site has reviewed it. */
    private SiteDecisions decisionsOn(String run) {
        SiteDecisions decisions = decisions();
        if (decisions.reviews().stream().noneMatch(review -> review.run().equals(run))) {
            decisions.requireNotMissed(run);
        }
        return decisions;
    }

    private void warn(RunReview review) {
        review.warnings().forEach(warning -> print("Warning: " + warning));
    }

    private String by() {
        return (person == null ? "" : person + ", ") + "user " + System.getProperty("user.name")
                + SUDO_USER.map(name -> " for " + name).orElse("") + " (command)";
    }

    private void print(String text) {
        spec.commandLine().getOut().println(text);
    }
}
