package org.asyndgan.discriminator.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.discriminator.approval.AuditEntry;
import org.asyndgan.discriminator.approval.AuditEvent;
import org.asyndgan.discriminator.approval.AuditLog;
import org.asyndgan.discriminator.approval.MaskExamples;
import org.asyndgan.discriminator.approval.SiteDecisions;
import org.asyndgan.discriminator.approval.SiteHistory;
import org.asyndgan.discriminator.stage.Facts;
import org.asyndgan.discriminator.stage.Obstacle;
import org.asyndgan.discriminator.stage.Pause;
import org.asyndgan.discriminator.stage.SiteStage;
import org.asyndgan.discriminator.status.DeclineEffect;
import org.asyndgan.discriminator.status.RunOverview;
import org.asyndgan.discriminator.status.SiteStatus;
import org.asyndgan.discriminator.worker.PolicyProperties.Approval;
import org.asyndgan.fixture.UnpaddedMasks;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.protocol.Participation;
import org.asyndgan.protocol.ParticipationState;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.runtime.telemetry.WorkerHealth;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Decisions are made through another {@link AuditLog} on the same file, as the command makes them. */
class SiteDriverTest implements ReviewedRuns.Reviewer, Announcer.Manifests {

    private static final RunSettings OLD = RunSettings.DEFAULT.with(Map.of("name", "old", "segmentation.rounds", 0));
    private static final RunSettings WITH_ROUNDS = OLD.with("segmentation.rounds", 5);
    private static final RunSettings NEW = OLD.with(Map.of("name", "new", "steps", 20));
    private static final RunSettings MISFIT = OLD.with("name", "misfit");

    private final List<String> published = new ArrayList<>();
    private Map<String, String> terms = Map.of("withhold-body", "true");
    private BooleanSupplier isDiskFull = () -> false;
    private Runnable duringReview = () -> {};
    private String summary = "8 masks";
    private int reviews;
    private boolean isCached;
    private RunSettings misfit = MISFIT;
    private boolean hasChangedFiles;
    private boolean isUnreadable;
    private boolean isModelPublished;
    private int storedModels;
    private boolean rejectsManifests;
    private boolean hasPublishedDecline;
    private Instant now = Instant.now();
    private final InstantSource clock = () -> now;

    @TempDir
    Path state;

    @Test
    void aFinishedRunStaysOpenUntilItsRoundsAreOverEvenAfterARestart() {
        joined(WITH_ROUNDS);
        SiteDriver runs = start(Approval.MANUAL);

        assertThat(runs.finished(Set.of("old"))).isEmpty();
        assertThat(runs.select(List.of(WITH_ROUNDS))).contains(WITH_ROUNDS);
        assertThat(runs.activate(WITH_ROUNDS)).isEqualTo(new SiteStage.Rounds());

        runs.endRounds(WITH_ROUNDS);
        assertThat(runs.finished(Set.of("old"))).containsExactly("old");
    }

    @Test
    void anotherWorkTimeAfterARestartChangesNeitherTheReviewNorItsApproval() {
        summary = "8 masks\nOn this machine, the site would compute for about 2 hours.\n1 file was added.";
        start(Approval.MANUAL).select(List.of(OLD));
        String shown = person().review("old").sha256();

        summary = summary.replace("2 hours", "3 hours");
        start(Approval.MANUAL).select(List.of(OLD));
        person().approve("old", shown, "Ada");
        summary = summary.replace("3 hours", "4 hours");

        assertThat(start(Approval.MANUAL).select(List.of(OLD))).contains(OLD);
        assertThat(person().log().history().seen("old").text()).contains("2 hours");

        summary = summary.replace("1 file was", "2 files were");
        start(Approval.MANUAL).select(List.of(OLD));
        assertThat(person().log().history().seen("old").text()).contains("2 files");
    }

    @Test
    void theRoundsOfAnOlderRunComeBeforeANewerRunWhoseCentreWaits() {
        SiteDriver runs = joined(WITH_ROUNDS);
        runs.finished(Set.of("old"));
        runs.select(List.of(NEW, WITH_ROUNDS));

        approve(NEW);

        assertThat(runs.select(List.of(NEW, WITH_ROUNDS))).contains(WITH_ROUNDS);
        assertThat(runs.stage().participation()).isEqualTo(Participation.JOINED);
        assertThat(published).endsWith("new training: first finishes the rounds of another run");
        assertThat(status("new").state()).contains("rounds of another run");
        runs.endRounds(WITH_ROUNDS);
        runs.deactivate();
        runs.finished(Set.of("old"));
        assertThat(runs.select(List.of(NEW))).contains(NEW);
    }

    @Test
    void aSiteInANewerRunReturnsToAnOlderOneAsSoonAsItsRoundsBegin() {
        SiteDriver runs = joined(WITH_ROUNDS);
        List<RunSettings> open = List.of(NEW, WITH_ROUNDS);
        runs.select(open);
        approve(NEW);
        assertThat(runs.select(open)).contains(NEW);
        runs.deactivate();
        runs.activate(runs.select(open).orElseThrow());
        join(runs);
        assertThat(runs.select(open)).contains(NEW);

        runs.finished(Set.of("old"));

        assertThat(runs.select(open)).contains(WITH_ROUNDS);
        assertThat(runs.stage().participation()).hasToString("left: first finishes the rounds of another run");
    }

    @Test
    void keepsImagesOnlyWhileSomeRunMayNeedThem() {
        SiteDriver runs = joined(OLD);
        runs.select(List.of(NEW, OLD));
        runs.deactivate();
        runs.finished(Set.of("old"));
        runs.select(List.of(NEW));
        assertThat(isCached).as("while a run awaits approval").isTrue();

        person().decline("new", "Ada", "");
        runs.select(List.of(NEW));
        assertThat(isCached).as("after the decline").isFalse();

        start(Approval.MANUAL).select(List.of(MISFIT, NEW));
        assertThat(isCached).as("after reviewing declined runs again").isFalse();

        approve(NEW);
        assertThat(runs.select(List.of(NEW))).contains(NEW);
        assertThat(isCached).as("after a later approval").isTrue();
    }

    @Test
    void discardsImagesWhenTheTaskOfTheLastRunIsClosedOrElseAtTheNextStart() {
        SiteDriver runs = joined(OLD);
        finish(runs, OLD);
        assertThat(isCached).as("while the task is open").isTrue();
        runs.deactivate();
        assertThat(isCached).isFalse();

        isCached = true;
        start(Approval.MANUAL, Optional.of("new")).reconnected();
        assertThat(isCached).as("for a named run that is yet to come").isTrue();
        start(Approval.MANUAL).reconnected();
        assertThat(isCached).as("after a kill, and without a broker").isFalse();
    }

    @Test
    void aSiteWithChangedFilesStoresTheModelOnceAndLaterClosesTheRun() {
        SiteDriver runs = inRoundsWithChangedFiles();
        selectAfter(Duration.ZERO, runs);

        isModelPublished = true;
        selectAfter(Duration.ofMinutes(1), runs);
        selectAfter(Duration.ofDays(3), runs);

        assertThat(storedModels).isEqualTo(1);
        assertThat(runs.finished(Set.of("old"))).isEmpty();
        selectAfter(Duration.ofDays(2), runs);
        assertThat(runs.finished(Set.of("old"))).containsExactly("old");
        assertThat(published).last().asString().contains("paused", "ADG-452");
    }

    @Test
    void aSiteThatServesOnlyOneRunAlsoWaitsForItsFilesAndStoresTheModel() {
        joined(WITH_ROUNDS);
        hasChangedFiles = true;
        isModelPublished = true;
        SiteDriver runs = start(Approval.MANUAL, Optional.of("old"));
        runs.finished(Set.of("old"));

        selectAfter(Duration.ZERO, runs);

        assertThat(storedModels).isEqualTo(1);
        assertThat(published).last().asString().contains("paused", "ADG-452");
    }

    @Test
    void aSiteThatAPersonHasPausedStoresNoModel() {
        SiteDriver runs = inRoundsWithChangedFiles();
        isModelPublished = true;
        decide(AuditEvent.PAUSED);

        selectAfter(Duration.ofMinutes(1), runs);

        assertThat(storedModels).isZero();
    }

    private SiteDriver inRoundsWithChangedFiles() {
        joined(WITH_ROUNDS);
        hasChangedFiles = true;
        SiteDriver runs = start(Approval.MANUAL);
        runs.finished(Set.of("old"));
        return runs;
    }

    private void selectAfter(Duration wait, SiteDriver runs) {
        now = now.plus(wait);
        assertThat(runs.select(List.of(WITH_ROUNDS))).isEmpty();
    }

    @Test
    void theReviewOfAnotherRunWarnsUntilTheModelHasArrived() {
        SiteDriver runs = joined(WITH_ROUNDS);
        runs.select(List.of(NEW, WITH_ROUNDS));

        assertThat(person().review("new").warnings()).singleElement().asString().contains("model of run old");
        assertThat(person().review("old").warnings()).isEmpty();
        runs.endRounds(WITH_ROUNDS);
        assertThat(person().review("new").warnings()).isEmpty();
    }

    @Test
    void aRunThatHasFinishedWithoutTheSiteIsExplainedWhetherOrNotItWasReviewed() {
        SiteDriver runs = joined(OLD);
        runs.select(List.of(NEW, OLD));

        runs.finished(Set.of("old", "new", "unseen"));

        assertThat(person().missedRuns().names()).containsExactly("new", "unseen");
        for (String run : List.of("new", "unseen")) {
            assertThatThrownBy(() -> person().approve(run, "", "Ada"))
                    .hasMessageContainingAll("finished without this site", "centre for the model", "ADG-437");
        }
    }

    @Test
    void aReviewFromBeforeADeclineCannotApprove() {
        start(Approval.MANUAL).select(List.of(OLD));
        String shown = person().review("old").sha256();
        person().decline("old", "Ben", "");

        assertThatThrownBy(() -> person().approve("old", shown, "Ada")).hasMessageContainingAll("declined", "ADG-437");
        approve(OLD);
        assertThat(start(Approval.MANUAL).select(List.of(OLD))).contains(OLD);
    }

    @Test
    void theRecordsSayWhatADeclineCanStillPrevent() {
        start(Approval.MANUAL).select(List.of(WITH_ROUNDS));
        assertThat(status("old").declineEffect()).isEqualTo(DeclineEffect.NOTHING_LEAVES);
        SiteDriver runs = joined(WITH_ROUNDS);
        assertThat(status("old").declineEffect()).isEqualTo(DeclineEffect.WITHDRAWS);
        decide(AuditEvent.PAUSED);
        runs.finished(Set.of("old"));
        assertThat(status("old").declineEffect()).isEqualTo(DeclineEffect.TOO_LATE);

        person().decline("old", "Ada", "");
        runs.finished(Set.of("old"));

        assertThat(status("old").state()).startsWith("declined").contains("has not changed the data set", "erase");
        assertThat(status("old").needsPerson()).isFalse();
    }

    @Test
    void anUnreadableSummaryIsReportedBesideTheState() throws IOException {
        joined(OLD);
        Files.write(Files.createDirectories(state.resolve("old/model-mercy")).resolve("README.txt"), new byte[] {-1});

        assertThat(status("old").result()).singleElement().asString().contains("ADG-511");
    }

    @Test
    void anUndecidedRunNeedsAPersonAlsoWhileTheSiteIsPaused() {
        decide(AuditEvent.PAUSED);
        start(Approval.MANUAL).select(List.of(OLD));

        assertThat(status("old").state()).isEqualTo("paused: the run also awaits approval");
        assertThat(status("old").needsPerson()).isTrue();
    }

    @Test
    void aSiteThatNeverJoinedHasNoRounds() {
        SiteDriver runs = start(Approval.MANUAL);
        runs.select(List.of(WITH_ROUNDS));
        approve(WITH_ROUNDS);

        assertThat(runs.finished(Set.of("old"))).containsExactly("old");
    }

    @Test
    void aDeclineEndsTheRoundsBeforeAnythingMoreIsSent() {
        SiteDriver runs = joined(WITH_ROUNDS);
        runs.finished(Set.of("old"));

        person().decline("old", "Ada", "");

        assertThatThrownBy(() -> send(runs)).isInstanceOf(ConsentGate.Shut.class);
        assertThat(runs.finished(Set.of("old"))).containsExactly("old");
    }

    @Test
    void aNewerRunTakesTheSiteOnlyOnceItIsApproved() {
        SiteDriver runs = joined(OLD);

        assertThat(runs.select(List.of(NEW, OLD))).contains(OLD);
        assertThat(person().review("new").differences()).containsExactly("steps: 10000 -> 20");
        approve(NEW);

        assertThat(runs.select(List.of(NEW, OLD))).contains(NEW);
        assertThat(runs.stage().participation().state()).isEqualTo(ParticipationState.LEFT);
        assertThat(published).containsExactly("old awaiting approval", "new awaiting approval");
    }

    @Test
    void anApprovalSurvivesARestartButNoOtherRunFileOrTerms() {
        joined(OLD);
        String shown = person().review("old").sha256();
        RunSettings sameName = OLD.with("seed", 2);

        assertThat(start(Approval.MANUAL).select(List.of(OLD))).contains(OLD);

        Map<String, String> approved = terms;
        terms = Map.of("copy-check", "pause");
        assertThat(start(Approval.MANUAL).select(List.of(OLD))).isEmpty();
        assertThat(person().review("old").differences()).contains("withhold-body: true -> not set");
        assertThatThrownBy(() -> person().approve("old", shown, "Ada")).hasMessageContaining("ADG-437");

        terms = approved;
        assertThat(start(Approval.MANUAL).select(List.of(sameName))).isEmpty();
        assertThatThrownBy(() -> person().approve("old", shown, "Ada")).hasMessageContaining("ADG-437");
    }

    @Test
    void adoptsAPublishedDeclineOnlyIfTheLogLacksIt() {
        joined(OLD);
        person().decline("old", "Ada", "");
        start(Approval.MANUAL).select(List.of(OLD));
        hasPublishedDecline = true;
        approve(OLD);

        SiteDriver runs = start(Approval.MANUAL);
        assertThat(runs.select(List.of(OLD))).contains(OLD);
        runs.activate(OLD);
        join(runs);

        // The site has joined again, so a decline on the brokers is now a second one.
        assertThat(start(Approval.MANUAL).select(List.of(OLD))).isEmpty();
        assertThat(published).endsWith("old " + Announcer.DECLINED_BY_PERSON);
    }

    @Test
    void aDeclineThatWasNeverPublishedDoesNotHideALaterOne() {
        joined(OLD);
        person().decline("old", "Ada", "");
        approve(OLD);
        hasPublishedDecline = true;

        assertThat(start(Approval.MANUAL).select(List.of(OLD))).isEmpty();
    }

    @Test
    void forgedDeclinesDoNotLiftTheLimitOnNewRuns() {
        hasPublishedDecline = true;

        start(Approval.MANUAL)
                .select(LongStream.range(0, 30)
                        .mapToObj(i -> OLD.with("name", "run-" + i))
                        .toList());

        assertThat(published).hasSize(SiteHistory.MAX_UNDECIDED_RUNS).allMatch(state -> state.contains("declined"));
    }

    @Test
    void aWithdrawalIsSentAgainUntilTheBrokersAcceptIt() {
        SiteDriver runs = joined(OLD);
        runs.deactivate();
        person().decline("old", "Ada", "");
        rejectsManifests = true;
        runs.select(List.of(OLD));

        rejectsManifests = false;
        now = now.plusSeconds(5);
        runs.select(List.of(OLD));

        assertThat(published).endsWith("old " + Announcer.DECLINED_BY_PERSON);
    }

    @Test
    void aDeclineOfAJoinedRunReportsThatTheCentreDoesNotKnowIt() {
        SiteDriver runs = joined(OLD);
        runs.select(List.of(NEW, OLD));

        person().decline("old", "Ada", "");
        person().decline("new", "Ada", "");

        assertThat(status("old").state()).contains("not been told yet", "worker");
        assertThat(status("new").state()).doesNotContain("told");
        runs.leave(Announcer.DECLINED_BY_PERSON);
        assertThat(status("old").state()).contains("not been told yet");
        finish(runs, OLD);
        assertThat(status("old").state()).contains("declined", "was not told", "Contact the centre");
    }

    @Test
    void everyDeclineAfterJoiningIsUndeliveredUntilItIsPublished() {
        SiteDriver runs = joined(OLD);
        person().decline("old", "Ada", "");
        runs.select(List.of(OLD));
        runs.leave(runs.stage().participation());
        runs.deactivate();
        runs.select(List.of(OLD));
        assertThat(status("old").state()).isEqualTo("declined");

        joined(OLD);
        person().decline("old", "Ada", "");
        assertThat(status("old").state()).contains("not been told yet");
        start(Approval.MANUAL).select(List.of(OLD));
        assertThat(status("old").state()).isEqualTo("declined");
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
        SiteDriver runs = start(Approval.MANUAL);
        runs.select(List.of(OLD));
        approve(OLD);
        assertThat(runs.select(List.of(OLD))).contains(OLD);

        terms = Map.of("data.images", "11");

        assertThat(runs.activate(OLD)).isEqualTo(new SiteStage.Awaiting());
        assertThat(runs.select(List.of(OLD))).isEmpty();
    }

    @Test
    void anAutomaticApprovalYieldsToAPersonAndEndsWithItsPolicy() {
        SiteDriver runs = start(Approval.AUTOMATIC);
        assertThat(runs.select(List.of(MISFIT, NEW, OLD))).contains(NEW);
        assertThat(start(Approval.MANUAL).select(List.of(MISFIT, NEW, OLD))).isEmpty();
        person().decline("new", "Ada", "too long");

        assertThat(runs.select(List.of(MISFIT, NEW, OLD))).isEmpty();
        assertThat(published).endsWith("old awaiting approval");
        assertThatThrownBy(() -> approve(MISFIT)).hasMessageContaining("ADG-437");
        assertThat(start(Approval.MANUAL).select(List.of(OLD))).isEmpty();
        assertThat(published.toString())
                .contains("misfit declined", "new declined")
                .doesNotContain("Ada", "too long");
    }

    @Test
    void aPauseOfTheLoopHoldsForAllRunsAndAfterARestartUntilAPersonResumes() {
        SiteDriver runs = joined(OLD);
        var pause = Participation.LOG_CONTRADICTED;

        runs.leave(pause);
        assertThat(runs.select(List.of(OLD))).isEmpty();
        assertThat(runs.stage().participation()).isEqualTo(pause);

        SiteDriver restarted = start(Approval.AUTOMATIC);
        assertThat(restarted.select(List.of(NEW, OLD))).isEmpty();
        assertThat(published).endsWith("new " + pause, "old " + pause);

        person().log().append(AuditEntry.of(AuditEvent.RESUMED, "Ada", ""));
        assertThat(restarted.select(List.of(NEW, OLD))).contains(NEW);
    }

    @Test
    void aShutdownEndsThisWorkerAndPausesTheNext() {
        SiteDriver runs = joined(OLD);
        person().log().append(AuditEntry.of(AuditEvent.SHUT_DOWN, "Ada", ""));
        SiteDriver next = start(Approval.MANUAL);

        assertThat(runs.select(List.of(OLD))).isEmpty();
        assertThat(next.select(List.of(OLD))).isEmpty();
        assertThat(runs.isShutDown()).isTrue();
        assertThat(next.isShutDown()).isFalse();
    }

    @Test
    void tellsTheCentreOnlyTheCodeOfAFailureAndAgainAfterAReconnection() {
        SiteDriver runs = joined(OLD);
        published.clear();

        runs.fail(new CodedException(ErrorCode.OTHER_TRAINING, "/srv/ward-3 is of other images."));
        runs.deactivate();
        runs.reconnected();

        assertThat(runs.select(List.of(OLD))).isEmpty();
        assertThat(published).hasSize(2).containsOnly("old " + Participation.failed(ErrorCode.OTHER_TRAINING));
    }

    @ParameterizedTest
    @EnumSource(names = {"MANUAL", "AUTOMATIC"})
    void onlyAPersonApprovesARunAgainWhoseDeclineIsDamaged(Approval approval) throws IOException {
        joined(OLD).select(List.of(NEW, OLD));
        person().decline("old", "Ada", "");
        decide(AuditEvent.RESUMED);
        Path file = person().log().file();
        Files.writeString(file, Files.readString(file).replace("DECLINED", "DECLINEE"));
        SiteDriver runs = start(approval);

        assertThat(runs.select(List.of(NEW, OLD))).isEmpty();
        assertThat(published).last().asString().contains("paused", "ADG-434", "ALARM");
        person().acknowledge("Ada", "");
        person().resume("Ada");
        assertThat(runs.select(List.of(NEW, OLD))).isEmpty();
        approve(NEW);
        assertThat(runs.select(List.of(OLD))).isEmpty();
        assertThat(start(approval).select(List.of(OLD))).isEmpty();

        approve(OLD);
        assertThat(start(approval).select(List.of(OLD))).contains(OLD);
    }

    @Test
    void aLineThatCannotBeReadStopsTheNextAnswer() throws IOException {
        SiteDriver runs = joined(OLD);
        send(runs);

        Files.writeString(person().log().file(), "{\"at\":\"20", StandardOpenOption.APPEND);

        assertThatThrownBy(() -> send(runs)).isInstanceOf(ConsentGate.Shut.class);
    }

    @Test
    void resumingDoesNotEndACopyAlarmAndAcknowledgingDoesNotEndAPause() {
        SiteDriver runs = joined(OLD);
        runs.leave(Participation.COPY_ALARM);
        runs.deactivate();

        assertThatThrownBy(() -> person().resume("Ada")).hasMessageContainingAll("runs acknowledge", "ADG-450");
        decide(AuditEvent.RESUMED);
        assertThat(runs.select(List.of(OLD))).isEmpty();
        assertThat(start(Approval.MANUAL).select(List.of(OLD))).isEmpty();

        decide(AuditEvent.PAUSED);
        person().acknowledge("Ada", "");
        assertThat(runs.select(List.of(OLD))).isEmpty();
        person().resume("Ada");
        assertThat(runs.select(List.of(OLD))).contains(OLD);
    }

    @Test
    void countsWhatWasSentAcrossRestarts() {
        new SentCounts(person().log(), OLD, 8, () -> 5, () -> 0).record();
        new SentCounts(person().log(), OLD, 8, () -> 8, () -> 6).record();

        assertThat(person().log().history().sent(SiteDecisions.sha256(OLD)))
                .isEqualTo(Map.of("masks", "8", "answers", "8", "draftAnswers", "6"));
    }

    @Test
    void anApprovalAndItsHashEndWithTheRun() {
        SiteDriver runs = joined(OLD);
        String shown = person().review("old").sha256();

        finish(runs, OLD);
        runs.leave(runs.stage().participation());
        runs.deactivate();

        assertThatThrownBy(() -> approve(OLD)).hasMessageContainingAll("closed", "ADG-437");
        assertThat(runs.select(List.of(OLD))).isEmpty();
        assertThat(start(Approval.MANUAL).select(List.of(OLD))).isEmpty();
        assertThatThrownBy(() -> person().approve("old", shown, "Ada")).hasMessageContaining("ADG-437");
        approve(OLD);
        assertThat(runs.select(List.of(OLD))).contains(OLD);
    }

    @Test
    void automaticApprovalDoesNotLetTheCentreReopenOrRenameADeclinedRun() {
        SiteDriver runs = start(Approval.AUTOMATIC);
        runs.select(List.of(OLD));
        person().decline("old", "Ada", "");
        finish(runs, OLD);

        assertThat(runs.select(List.of(OLD.with("seed", 2)))).isEmpty();
        assertThat(runs.select(List.of(NEW, OLD))).isEmpty();

        approve(NEW);
        RunSettings third = OLD.with("name", "third");
        assertThat(runs.select(List.of(OLD, third))).contains(third);
    }

    @Test
    void aDeclineIsPublishedAfterAFailureAndByAWorkerOfAnotherRun() {
        SiteDriver runs = joined(OLD);
        runs.fail(new CodedException(ErrorCode.ANSWER_LIMIT, "Too many."));
        runs.deactivate();
        published.clear();

        person().decline("old", "Ada", "");
        runs.select(List.of(OLD));
        new SiteDriver(
                        this,
                        this,
                        this::fetchModel,
                        person(),
                        Approval.MANUAL,
                        Optional.of("new"),
                        new WorkerHealth(),
                        clock)
                .select(List.of(OLD));

        assertThat(published).hasSize(2).containsOnly("old " + Announcer.DECLINED_BY_PERSON);
    }

    @Test
    void aCopyAlarmIsInEveryManifestUntilAPersonAcknowledgesIt() {
        joined(OLD).leave(Participation.COPY_ALARM);
        SiteDriver runs = start(Approval.MANUAL);
        published.clear();

        for (AuditEvent event : List.of(AuditEvent.PAUSED, AuditEvent.SHUT_DOWN)) {
            decide(event);
            runs.select(List.of(OLD));
        }
        person().decline("old", "Ada", "");
        runs.select(List.of(OLD));
        decide(AuditEvent.RESUMED);
        runs.select(List.of(OLD));
        assertThat(published).last().asString().endsWith("ALARM");
        person().acknowledge("Ada", "");
        runs.select(List.of(OLD));

        assertThat(published)
                .containsExactly(
                        "old paused: paused by someone at the site ALARM",
                        "old left: shut down by someone at the site ALARM",
                        "old declined: declined by someone at the site ALARM",
                        "old declined: declined by someone at the site");
    }

    @Test
    void staysPausedIfTheDataChangesInAPauseBetweenTwoPolls() {
        SiteDriver runs = joined(OLD);

        decide(AuditEvent.PAUSED);
        terms = Map.of(Review.DATA_FINGERPRINT, "other");
        decide(AuditEvent.RESUMED);

        assertThat(runs.select(List.of(OLD))).isEmpty();
        runs.leave(runs.stage().participation());
        runs.deactivate();
        assertThat(runs.select(List.of(OLD))).isEmpty();
        assertThat(published).last().asString().contains("paused", "ADG-452");
        assertThat(person().pause()).isEmpty();
        assertThat(start(Approval.AUTOMATIC).select(List.of(OLD))).isEmpty();
    }

    @Test
    void noticesAChangedFileWhileItTakesPartAndContinuesWithinAMinuteOfItsReturn() {
        SiteDriver runs = joined(OLD);
        hasChangedFiles = true;
        now = now.plusSeconds(61);

        assertThat(runs.select(List.of(OLD))).isEmpty();
        assertThat(runs.stage().participation()).hasToString("paused: " + Obstacle.FILES_CHANGED.reason());
        runs.leave(runs.stage().participation());
        runs.deactivate();
        assertThat(runs.activate(runs.select(List.of(OLD)).orElseThrow()).isWorking())
                .isFalse();
        runs.deactivate();
        for (int hour = 0; hour < 10; hour++) {
            now = now.plus(Duration.ofHours(1));
            assertThat(runs.select(List.of(OLD))).isEmpty();
        }
        assertThat(runs.waitingFor().orElseThrow()).contains("problem with run old");

        hasChangedFiles = false;
        now = now.plusSeconds(60);
        assertThat(runs.select(List.of(OLD))).contains(OLD);
    }

    @Test
    void theWorkerNeverDeclinesARunThatWasApproved() {
        SiteDriver runs = joined(OLD);
        runs.select(List.of(NEW, OLD));
        approve(NEW);
        published.clear();

        for (RunSettings run : List.of(OLD, NEW)) {
            misfit = run;
            assertThat(start(Approval.MANUAL).select(List.of(run))).isEmpty();
        }

        assertThat(published).containsExactly("old paused", "new awaiting approval");
    }

    @Test
    void aDeclineWhileTheSitePreparesToJoinCancelsTheJoin() {
        SiteDriver runs = start(Approval.AUTOMATIC);
        runs.activate(runs.select(List.of(OLD)).orElseThrow());

        person().decline("old", "Ada", "");

        assertThatThrownBy(() -> join(runs)).isInstanceOf(ConsentGate.Shut.class);
    }

    @Test
    void aPauseDuringTheReviewOfAnotherRunStopsTheNextAnswer() {
        SiteDriver runs = joined(NEW);
        duringReview = () -> decide(AuditEvent.PAUSED);

        assertThat(runs.select(List.of(NEW, OLD))).isEmpty();
    }

    @Test
    void aLoopCanPauseTheSiteBeforeItHasJoinedAndAgainAfterEachResumption() {
        SiteDriver runs = start(Approval.AUTOMATIC);
        for (int round = 1; round <= 2; round++) {
            runs.activate(runs.select(List.of(OLD)).orElseThrow());
            runs.leave(Participation.LOG_CONTRADICTED);
            runs.deactivate();

            assertThat(runs.select(List.of(OLD))).isEmpty();
            assertThat(person().pause()).flatMap(AuditEntry::pause).contains(Pause.LOG_CONTRADICTED);
            assertThat(reviews).as("one reading of the files per join").isEqualTo(round);
            decide(AuditEvent.RESUMED);
        }
    }

    @Test
    void aFloodOfRunsCostsNothingBeyondTheLimitAndDoesNotDisplaceTheApprovedRun() throws IOException {
        SiteDriver runs = joined(OLD);
        reviews = 0;
        flood(runs);
        long bytes = Files.size(person().log().file());

        flood(runs);
        flood(start(Approval.MANUAL));

        assertThat(person().log().file()).hasSize(bytes);
        // The restart reviews the approved run again.
        assertThat(reviews).isEqualTo(SiteHistory.MAX_UNDECIDED_RUNS + 1);
        assertThat(person().examples().folder().toFile().list()).containsExactly("old.png");
        person().decline("flood-0", "Ada", "");
        runs.select(List.of(NEW, OLD));
        assertThat(published).endsWith("new awaiting approval");
    }

    /** Alternates between reopening one run and opening a new one. */
    private static void flood(SiteDriver runs) {
        for (int i = 0; i < 50; i++) {
            RunSettings run = OLD.with("name", "flood-" + (i % 2) * i);
            assertThat(runs.select(List.of(run, OLD))).contains(OLD);
            runs.finished(Set.of(run.name()));
        }
    }

    @Test
    void aDecisionOutlastsTheEntriesThatAreKeptInMemory() {
        joined(OLD);
        var counts = new SentCounts(person().log(), OLD, 8, new AtomicLong()::incrementAndGet, () -> 0);
        LongStream.range(0, 1100).forEach(answer -> counts.record());

        assertThat(person().log().entries()).hasSize(1000);
        assertThat(start(Approval.MANUAL).select(List.of(OLD))).contains(OLD);
    }

    @Test
    void aPauseOnAFullDiskIsSavedInTheReservedSpace() {
        SiteDriver runs = joined(OLD);
        isDiskFull = () -> state.resolve("site-mercy.audit.reserve").toFile().length() > 0;

        runs.leave(Participation.COPY_ALARM);

        assertThat(start(Approval.MANUAL).select(List.of(OLD))).isEmpty();
        assertThat(published).endsWith("old " + Participation.COPY_ALARM + " ALARM");
    }

    @ParameterizedTest
    @EnumSource(names = {"PAUSED", "CLOSED", "DECLINED"})
    void aRestrictionThatCannotBeSavedPausesTheSiteAndEndsItsApprovals(AuditEvent restriction) {
        SiteDriver runs = joined(OLD);
        isDiskFull = () -> true;
        switch (restriction) {
            case PAUSED -> runs.leave(Participation.COPY_ALARM);
            case CLOSED -> finish(runs, OLD);
            default ->
                assertThatThrownBy(() -> person().decline("old", "Ada", ""))
                        .hasMessageContainingAll("paused", "ADG-434");
        }
        assertThat(runs.select(List.of(OLD))).isEmpty();
        isDiskFull = () -> false;

        assertThat(start(Approval.AUTOMATIC).select(List.of(OLD))).isEmpty();
        assertThat(published).last().asString().contains("paused", "ADG-434", "ALARM");
        person().acknowledge("Ada", "");
        decide(AuditEvent.RESUMED);
        assertThat(start(Approval.AUTOMATIC).select(List.of(OLD))).isEmpty();
        assertThat(start(Approval.MANUAL).select(List.of(OLD))).isEmpty();
        approve(OLD);
        assertThat(start(Approval.MANUAL).select(List.of(OLD))).contains(OLD);
    }

    @Test
    void theExamplesShowEveryClassAndBeginWithTheMostDetailedMask() {
        start(Approval.MANUAL).select(List.of(OLD));
        var site = new SiteId("mercy");
        LabelMap striped = LabelMap.generate(4, 4, 2, p -> p % 2);
        var masks = new ArrayList<>(Collections.nCopies(30, UnpaddedMasks.of(site, "plain", striped.mapped(k -> 1))));
        masks.add(UnpaddedMasks.of(site, "striped", striped));

        assertThat(MaskExamples.select(masks)).hasSize(16).startsWith(striped);
        assertThat(person().examples().firstAsText("old").orElseThrow().lines().distinct())
                .containsExactly(
                        "|" + " ".repeat(32) + ".".repeat(32) + "|", "|" + "#".repeat(32) + " ".repeat(32) + "|");
    }

    @Test
    void anAutomaticApprovalThatRacesWithADeclineHasNoEffect() {
        start(Approval.MANUAL).select(List.of(NEW, OLD));
        person().decline("new", "Ada", "");
        person().log()
                .append(AuditEntry.of(AuditEvent.AUTO_APPROVED, AuditEntry.WORKER, "")
                        .about("old", SiteDecisions.sha256(OLD))
                        .withDetails(terms));

        assertThat(start(Approval.AUTOMATIC).select(List.of(NEW, OLD))).isEmpty();
    }

    @Test
    void unreadableDataIsReviewedAgainWithBackOffAndKeepsItsApproval() {
        joined(OLD);
        isUnreadable = true;
        reviews = 0;
        SiteDriver runs = start(Approval.MANUAL);
        for (int second = 0; second < 600; second++) {
            assertThat(runs.select(List.of(OLD))).isEmpty();
            now = now.plusSeconds(1);
        }
        assertThat(reviews)
                .as("the first, and after waits of 5, 10, ... 160 seconds")
                .isEqualTo(7);
        assertThat(published).containsExactly("old awaiting approval", "old left");

        isUnreadable = false;
        now = now.plusSeconds(320);

        assertThat(runs.select(List.of(OLD))).contains(OLD);
    }

    @Test
    void anAbsentRunIsLeftButKeepsItsApprovalForADay() {
        SiteDriver runs = joined(OLD);
        assertThat(runs.select(List.of())).isEmpty();
        assertThat(runs.stage().participation().state()).isEqualTo(ParticipationState.LEFT);
        runs.deactivate();

        for (int absence = 0; absence < 2; absence++) {
            hideRuns(runs, AbsentRuns.MAX_ABSENCE);
            assertThat(runs.select(List.of(OLD))).contains(OLD);
        }

        hideRuns(runs, AbsentRuns.MAX_ABSENCE.plusSeconds(1));
        assertThat(person().examples().file("old")).doesNotExist();
        assertThat(runs.select(List.of(OLD))).isEmpty();
    }

    private void hideRuns(SiteDriver runs, Duration duration) {
        runs.select(List.of());
        now = now.plus(duration);
        runs.select(List.of());
    }

    @ParameterizedTest
    @EnumSource(names = {"MANUAL", "AUTOMATIC"})
    void afterABurstOfRunsAnUnattendedSiteReviewsOnePerHour(Approval approval) {
        SiteDriver runs = start(approval);
        List<RunSettings> open = LongStream.range(0, 30)
                .mapToObj(i -> OLD.with("name", "run-" + i))
                .toList();

        runs.select(open);
        assertThat(reviews).isEqualTo(SiteHistory.MAX_UNDECIDED_RUNS);

        now = now.plus(Duration.ofMinutes(150));
        runs.select(open);
        assertThat(reviews).isEqualTo(SiteHistory.MAX_UNDECIDED_RUNS + 2);
    }

    private static void finish(SiteDriver runs, RunSettings run) {
        runs.finished(Set.of(run.name()));
        runs.select(List.of());
    }

    private void decide(AuditEvent event) {
        person().log().append(AuditEntry.of(event, "Ada", ""));
    }

    private SiteDriver joined(RunSettings run) {
        SiteDriver runs = start(Approval.MANUAL);
        assertThat(runs.select(List.of(run))).isEmpty();
        approve(run);
        assertThat(runs.select(List.of(run))).contains(run);
        assertThat(runs.activate(run)).isEqualTo(new SiteStage.Starting());
        join(runs);
        return runs;
    }

    private static void join(SiteDriver runs) {
        runs.observe(Facts.Observed.NOTHING.with(Facts.DenoiserState.READY));
        send(runs);
        runs.join();
    }

    private static void send(SiteDriver runs) {
        new ConsentGate(runs).require(new SiteStage.Answering());
    }

    private RunOverview status(String run) {
        return new SiteStatus(person().log()).of(run);
    }

    private SiteDriver start(Approval approval) {
        return start(approval, Optional.empty());
    }

    private SiteDriver start(Approval approval, Optional<String> onlyRun) {
        return new SiteDriver(this, this, this::fetchModel, person(), approval, onlyRun, new WorkerHealth(), clock);
    }

    private void approve(RunSettings run) {
        person().approve(run.name(), person().review(run.name()).sha256(), "Ada");
    }

    private SiteDecisions person() {
        return new SiteDecisions(new AuditLog(state, "mercy", (file, line) -> {
            if (isDiskFull.getAsBoolean()) {
                throw new IOException("No space left on device");
            }
            Files.write(file, line, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        }));
    }

    private boolean fetchModel(RunSettings run) {
        assertThat(run).isEqualTo(WITH_ROUNDS);
        storedModels += isModelPublished ? 1 : 0;
        return isModelPublished;
    }

    @Override
    public boolean hasChangedFiles(RunSettings run) {
        return hasChangedFiles;
    }

    @Override
    public void discardImages() {
        isCached = false;
    }

    @Override
    public Review review(RunSettings run) {
        reviews++;
        isCached = true;
        duringReview.run();
        if (hasChangedFiles) {
            return new Review.Refusal(Obstacle.FILES_CHANGED, "Restore them.");
        }
        if (isUnreadable) {
            return new Review.Refusal(new Obstacle(Obstacle.Kind.UNREADABLE_DATA, ""), "No data.");
        }
        return run.equals(misfit)
                ? new Review.Refusal(new Obstacle(Obstacle.Kind.UNSUITABLE, ""), "It does not fit.")
                : new Review.Offer(summary, terms, List.of(LabelMap.generate(2, 2, 3, p -> p % 3)));
    }

    @Override
    public boolean hasPublishedDecline(RunSettings run) {
        return hasPublishedDecline;
    }

    @Override
    public boolean publish(RunSettings run, Announcer.Announcement announcement, boolean onlyIfFirst) {
        if (rejectsManifests) {
            return false;
        }
        published.add(run.name() + " " + announcement.participation() + (announcement.hasCopyAlarm() ? " ALARM" : ""));
        person().published(run, announcement.participation());
        return true;
    }
}
