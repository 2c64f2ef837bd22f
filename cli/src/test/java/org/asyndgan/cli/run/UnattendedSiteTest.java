package org.asyndgan.cli.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import org.asyndgan.base.LockFile;
import org.asyndgan.cli.Asyndgan;
import org.asyndgan.discriminator.algorithm.denoiser.DenoiserVerdict;
import org.asyndgan.discriminator.algorithm.round.ModelTexts;
import org.asyndgan.discriminator.approval.AuditEntry;
import org.asyndgan.discriminator.approval.AuditEvent;
import org.asyndgan.discriminator.approval.AuditLog;
import org.asyndgan.discriminator.approval.SiteDecisions;
import org.asyndgan.protocol.Participation;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UnattendedSiteTest {

    @TempDir
    Path state;

    @Test
    void aSiteThatPausesItselfEndsTheRunUntilTheAdviceIsFollowed() {
        var site = new UnattendedSite(state, "mercy", "first");
        append(AuditEvent.PAUSED, Participation.LOG_CONTRADICTED.reason());

        assertThatThrownBy(() -> site.requireAvailable(false))
                .hasMessageContainingAll("ADG-451", "runs resume --state '" + state + "' --name mercy", "ADG-714");

        execute("runs", "resume", "--state", state.toString(), "--name", "mercy");
        site.requireAvailable(false);
    }

    @Test
    void aSiteMayExitOnlyWhenTheRunIsClosed() {
        var site = new UnattendedSite(state, "mercy", "first");
        append(AuditEvent.SEEN, "");

        append(AuditEvent.STATE, Participation.JOINED.toString());
        site.requireAvailable(false);
        assertThatThrownBy(() -> site.requireAvailable(true)).hasMessageContainingAll("--resume", "ADG-714");

        append(AuditEvent.CLOSED, "");
        site.requireAvailable(true);
    }

    @Test
    void aCopyAlarmEndsTheRunAndSaysHowToAcceptIt() {
        append(AuditEvent.PAUSED, Participation.COPY_ALARM.reason());

        var site = new UnattendedSite(state, "mercy", "first");
        assertThatThrownBy(() -> site.requireAvailable(false))
                .hasMessageContainingAll(
                        "mercy", "ADG-450", "first/site-mercy/copy-alarm.png", "memorised", "runs acknowledge")
                .hasMessageNotContaining("runs resume");

        assertThat(execute("runs", "acknowledge", "--state", state.toString())).contains("goes on");
        site.requireAvailable(false);
    }

    @Test
    void aPersonsPauseNeitherHidesACopyAlarmNorEndsTheRun() {
        var site = new UnattendedSite(state, "mercy", "first");
        append(AuditEvent.PAUSED, Participation.COPY_ALARM.reason());
        execute("runs", "pause", "--state", state.toString());

        assertThat(execute("runs", "--state", state.toString())).contains("ADG-450", "runs acknowledge");
        assertThat(execute(1, "runs", "resume", "--state", state.toString())).contains("stays paused", "ADG-450");
        assertThatThrownBy(() -> site.requireAvailable(false))
                .hasMessageContainingAll("runs acknowledge", "runs resume");

        assertThat(execute("runs", "acknowledge", "--state", state.toString())).contains("was paused by");
        site.requireAvailable(false);
    }

    @Test
    void aDamagedAuditLineEndsTheRunUntilAPersonHasApprovedItAgain() throws IOException {
        var site = new UnattendedSite(state, "mercy", "pilot");
        var log = new AuditLog(state, "mercy");
        log.append(AuditEntry.of(AuditEvent.SEEN, AuditEntry.WORKER, "")
                .about("pilot", "hash")
                .withDetails(Map.of("data.images", "12")));
        Files.writeString(log.file(), "{\"type\":\"PAUSED\",\"newField\":1}\n", StandardOpenOption.APPEND);
        String where = "--state=" + state;

        assertThat(execute("runs", where)).contains("was paused", "ADG-434; numbers of the unreadable lines: 2");
        assertThatThrownBy(() -> site.requireAvailable(false))
                .hasMessageContainingAll("ADG-434", "runs acknowledge", "runs resume", "runs approve pilot");
        execute("runs", "acknowledge", where);
        execute("runs", "resume", where);
        assertThatThrownBy(() -> site.requireAvailable(false)).hasMessageContaining("Run `asyndgan runs approve pilot");

        execute(
                "runs",
                "approve",
                "pilot",
                where,
                "--sha256=" + new SiteDecisions(log).review("pilot").sha256());
        site.requireAvailable(false);
    }

    @Test
    void runsSaysThatNoWorkerHoldsTheSitesLock() throws IOException {
        append(AuditEvent.SEEN, "");
        try (var _ = LockFile.shared(state.resolve("site-mercy.lock"))) {
            assertThat(execute("runs", "--state", state.toString())).doesNotContain("not running");
        }

        assertThat(execute("runs", "--state", state.toString())).contains("worker is not running");
    }

    @Test
    void aDeclineDeletesTheImagesThatAStoppedSiteHasCached() throws IOException {
        append(AuditEvent.SEEN, "");
        Path cache = Files.createDirectories(state.resolve("image-cache/mercy.run-pilot"));

        execute("runs", "decline", "pilot", "--state", state.toString());

        assertThat(cache.getParent()).doesNotExist();
    }

    /** The entries have no details, as in the log of version 0.8.0. */
    @Test
    void reportsADenoiserThatIsMissingOrWasCutShort() {
        var site = new UnattendedSite(state, "mercy", "pilot");
        append(AuditEvent.SEEN, "");
        assertThat(site.denoiserWarning()).isEmpty();

        append(AuditEvent.DENOISER, DenoiserVerdict.PASSED.description() + " Its gap is small.");
        assertThat(site.denoiserWarning()).isEmpty();

        append(
                AuditEvent.DENOISER,
                DenoiserVerdict.PASSED.description() + " The denoiser's training was cut short here.");
        assertThat(site.denoiserWarning()).hasValue("Site mercy: The denoiser's training was cut short here.");

        append(AuditEvent.DENOISER, DenoiserVerdict.FAILED.description());
        assertThat(site.denoiserWarning()).hasValue("Site mercy: " + DenoiserVerdict.FAILED.description());
    }

    @Test
    void repeatsOnlyTheWarningsOfTheSitesSummary() throws IOException {
        var site = new UnattendedSite(state, "mercy", "pilot");
        append(AuditEvent.SEEN, "");
        assertThat(site.modelWarnings()).isEmpty();

        Path models = Files.createDirectories(state.resolve("pilot/model-mercy"));
        Files.write(models.resolve(ModelTexts.SUMMARY), List.of("Dice:", "The final model is WORSE than ours."));

        assertThat(site.modelWarnings()).containsExactly("Site mercy: The final model is WORSE than ours.");
    }

    private void append(AuditEvent type, String text) {
        new AuditLog(state, "mercy")
                .append(AuditEntry.of(type, AuditEntry.WORKER, text).about("pilot", "hash"));
    }

    private static String execute(String... arguments) {
        return execute(0, arguments);
    }

    private static String execute(int status, String... arguments) {
        var out = new StringWriter();
        var writer = new PrintWriter(out);
        assertThat(Asyndgan.commandLine(arguments).setOut(writer).setErr(writer).execute(arguments))
                .isEqualTo(status);
        return out.toString();
    }
}
