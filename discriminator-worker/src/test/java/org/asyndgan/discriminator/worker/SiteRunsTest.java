package org.asyndgan.discriminator.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
import org.asyndgan.worker.telemetry.WorkerHealth;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Decisions are made through another {@link AuditLog} on the same file, as the command makes them. */
class SiteRunsTest implements SiteRuns.Site {

    private static final RunSettings OLD = RunSettings.DEFAULT.with("name", "old");
    private static final RunSettings NEW = OLD.with(Map.of("name", "new", "steps", 20));
    private static final RunSettings MISFIT = OLD.with("name", "misfit");

    private final List<String> published = new ArrayList<>();
    private Map<String, String> terms = Map.of("privacy-epsilon", "3");

    @TempDir
    Path state;

    @Test
    void aNewerRunTakesTheSiteOnlyOnceItIsApproved() {
        SiteRuns runs = joined(OLD);

        assertThat(runs.select(List.of(NEW, OLD))).contains(OLD);
        assertThat(person().review("new").differences()).containsExactly("steps: 10000 -> 20");
        approve(NEW);

        assertThat(runs.select(List.of(NEW, OLD))).contains(NEW);
        assertThat(runs.target(OLD).state()).isEqualTo(ParticipationState.LEFT);
        assertThat(published).containsExactly("old awaiting approval", "new awaiting approval");
    }

    @Test
    void anApprovalSurvivesARestartButNoOtherRunFileOrTerms() {
        joined(OLD);
        RunSettings sameName = OLD.with("seed", 2);

        assertThat(start(Approval.MANUAL).select(List.of(OLD))).contains(OLD);
        assertThat(start(Approval.MANUAL).select(List.of(sameName))).isEmpty();
        assertThatThrownBy(() -> approve(OLD)).hasMessageContaining("ADG-436");

        terms = Map.of("copy-check", "pause");
        assertThat(start(Approval.MANUAL).select(List.of(OLD))).isEmpty();
        assertThat(person().review("old").differences()).contains("privacy-epsilon: 3 -> not set");
    }

    @Test
    void aDeclineAlsoHoldsIfTheCentreSwapsTheRunFileMeanwhile() {
        joined(OLD);
        start(Approval.MANUAL).select(List.of(OLD.with("seed", 2)));

        person().decline("old", "Ada", "");

        assertThat(start(Approval.MANUAL).select(List.of(OLD))).isEmpty();
    }

    @Test
    void doesNotJoinIfTheDataChangesBetweenApprovalAndJoining() {
        SiteRuns runs = start(Approval.MANUAL);
        runs.select(List.of(OLD));
        approve(OLD);
        assertThat(runs.select(List.of(OLD))).contains(OLD);

        terms = Map.of("data.images", "11");

        assertThat(runs.activate(OLD)).isFalse();
        assertThat(runs.select(List.of(OLD))).isEmpty();
    }

    @Test
    void anAutomaticApprovalYieldsToAPersonAndEndsWithItsPolicy() {
        SiteRuns runs = start(Approval.AUTOMATIC);
        assertThat(runs.select(List.of(MISFIT, NEW, OLD))).contains(NEW);
        person().decline("new", "Ada", "too long");

        assertThat(runs.select(List.of(MISFIT, NEW, OLD))).contains(OLD);
        assertThatThrownBy(() -> approve(MISFIT)).hasMessageContaining("ADG-437");
        assertThat(start(Approval.MANUAL).select(List.of(OLD))).isEmpty();
        assertThat(published.toString())
                .contains("misfit declined", "new declined")
                .doesNotContain("Ada", "too long");
    }

    @Test
    void aPauseOfTheLoopHoldsForAllRunsAndAfterARestartUntilAPersonResumes() {
        SiteRuns runs = joined(OLD);
        var pause = new Participation(ParticipationState.PAUSED, "a check has failed");

        runs.changing(OLD, pause);
        assertThat(runs.select(List.of(OLD))).isEmpty();
        assertThat(runs.target(OLD)).isEqualTo(pause);

        SiteRuns restarted = start(Approval.AUTOMATIC);
        assertThat(restarted.select(List.of(NEW, OLD))).isEmpty();
        assertThat(published).endsWith("new " + pause, "old " + pause);

        person().log().append(AuditEntry.of(AuditEvent.RESUMED, "Ada", ""));
        assertThat(restarted.select(List.of(NEW, OLD))).contains(NEW);
    }

    @Test
    void aShutdownEndsThisWorkerAndPausesTheNext() {
        SiteRuns runs = joined(OLD);
        person().log().append(AuditEntry.of(AuditEvent.SHUT_DOWN, "Ada", ""));
        SiteRuns next = start(Approval.MANUAL);

        assertThat(runs.select(List.of(OLD))).isEmpty();
        assertThat(next.select(List.of(OLD))).isEmpty();
        assertThat(runs.isShutDown()).isTrue();
        assertThat(next.isShutDown()).isFalse();
    }

    @Test
    void tellsTheCentreOnlyTheCodeOfAFailureAndAgainAfterAReconnection() {
        SiteRuns runs = joined(OLD);
        published.clear();

        runs.giveUp(OLD, new CodedException(ErrorCode.OTHER_TRAINING, "/srv/ward-3 is of other images."));
        runs.deactivate();
        runs.reconnected();

        assertThat(runs.select(List.of(OLD))).isEmpty();
        assertThat(published).hasSize(2).containsOnly("old " + Participation.failed(ErrorCode.OTHER_TRAINING));
    }

    @Test
    void aCutLineIsShownAndLosesNoLaterEntry() throws IOException {
        SiteRuns runs = start(Approval.MANUAL);
        runs.select(List.of(OLD));
        Files.writeString(person().log().file(), "{\"at\":\"20", StandardOpenOption.APPEND);

        approve(OLD);

        assertThat(runs.select(List.of(OLD))).contains(OLD);
        runs.select(List.of());
        assertThat(person().log().entries())
                .extracting(AuditEntry::type)
                .containsExactly(
                        AuditEvent.SEEN,
                        AuditEvent.STATE,
                        AuditEvent.UNREADABLE,
                        AuditEvent.APPROVED,
                        AuditEvent.CLOSED);
    }

    @Test
    void countsWhatWasSentAcrossRestarts() {
        new SentCounts(person(), OLD, 8, () -> 5).record(2);
        new SentCounts(person(), OLD, 8, () -> 8).record(1);

        assertThat(person().latest(SiteDecisions.sha256(OLD), AuditEvent.SENT)
                        .orElseThrow()
                        .details())
                .isEqualTo(Map.of("masks", "8", "answers", "8", "events", "3"));
    }

    private SiteRuns joined(RunSettings run) {
        SiteRuns runs = start(Approval.MANUAL);
        assertThat(runs.select(List.of(run))).isEmpty();
        approve(run);
        assertThat(runs.select(List.of(run))).contains(run);
        assertThat(runs.activate(run)).isTrue();
        runs.changing(run, Participation.JOINED);
        return runs;
    }

    private SiteRuns start(Approval approval) {
        return new SiteRuns(this, person(), approval, Optional.empty(), new WorkerHealth());
    }

    private void approve(RunSettings run) {
        person().approve(run.name(), SiteDecisions.sha256(run), "Ada");
    }

    private SiteDecisions person() {
        return new SiteDecisions(new AuditLog(state, "mercy"));
    }

    @Override
    public SiteRuns.Review review(RunSettings run) {
        return run.equals(MISFIT)
                ? new SiteRuns.Refusal(new Participation(ParticipationState.DECLINED, ""), "It does not fit.")
                : new SiteRuns.Offer("8 masks", terms);
    }

    @Override
    public void publish(RunSettings run, Participation participation, boolean onlyIfFirst) {
        published.add(run.name() + " " + participation);
    }
}
