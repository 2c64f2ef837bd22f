package org.asyndgan.discriminator.approval;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.discriminator.stage.Commitment;
import org.asyndgan.discriminator.stage.Obstacle;
import org.asyndgan.discriminator.stage.OtherWork;
import org.asyndgan.discriminator.stage.Pause;
import org.asyndgan.discriminator.stage.SiteStage;
import org.asyndgan.protocol.RunSettings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StoredStagesTest {

    /** Every form of a state that versions 0.7.0 and 0.8.0 have written. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            awaiting approval                                                    | awaiting approval
            awaiting approval: cannot load its data at the moment (ADG-203)      | blocked
            training                                                             | training its denoiser
            training: first finishes the rounds of another run                   | queued
            joined                                                               | taking part
            declined: declined by someone at the site                            | declined
            declined: the run does not fit the site's data or machine (ADG-432)  | blocked
            paused: paused by someone at the site                                | paused
            paused: the site's copy check has raised an alarm (ADG-450)          | paused
            paused: the log contradicts the site's records (ADG-451)             | paused
            paused: the site cannot save its state (ADG-301)                     | paused
            paused: the site's audit log has lost an entry (ADG-434)             | paused
            paused: its masks differ from those that it has shared (ADG-128)     | failed
            paused: approved files are missing or have changed (ADG-452)         | blocked
            failed: gave up the run (ADG-303)                                    | failed
            left: works on a newer run                                           | queued
            left: first finishes the rounds of another run                       | queued
            left: shut down by someone at the site                               | paused
            left: cannot load its data at the moment (ADG-203)                   | blocked
            left: the run is no longer open                                      | closed
            """)
    void anEarlierStateBecomesTheStageThatTheCentreWasTold(String text, String label) {
        SiteStage stage = StageCodec.decode(parse("{\"type\":\"STATE\",\"by\":\"worker\",\"text\":\"" + text + "\"}")
                .details());

        assertThat(stage.participation()).hasToString(text);
        assertThat(stage.label()).isEqualTo(label);
        assertThat(StageCodec.decode(parse(AuditJson.line(AuditEntry.of(RunSettings.DEFAULT, stage)))
                        .details()))
                .isEqualTo(stage);
    }

    /** The decoder switches on text, so the compiler cannot find a stage that it lacks. */
    @Test
    void everyKindOfStageIsReadBack() {
        List<SiteStage> stages = List.of(
                new SiteStage.Awaiting(),
                new SiteStage.Blocked(Obstacle.CONVENTIONS, Commitment.NONE),
                new SiteStage.Paused(Pause.BY_PERSON),
                new SiteStage.Queued(OtherWork.ROUNDS, Commitment.JOINED),
                new SiteStage.Declined(),
                new SiteStage.Failed(ErrorCode.ANSWER_LIMIT),
                new SiteStage.Closed(),
                new SiteStage.Starting(),
                new SiteStage.Denoising(),
                new SiteStage.Answering(),
                new SiteStage.Rounds());

        assertThat(stages).hasSize((int) Stream.of(SiteStage.class.getDeclaredClasses())
                .filter(Class::isRecord)
                .count());
        assertThat(stages)
                .allMatch(stage -> StageCodec.decode(StageCodec.encode(stage)).equals(stage));
    }

    @Test
    void aCopyAlarmWithADamagedCauseIsALostEntry() {
        String line = AuditJson.line(AuditEntry.of(RunSettings.DEFAULT, Pause.COPY_ALARM));

        assertThat(parse(line).isCopyAlarm()).isTrue();
        assertThat(parse(line.replace("COPY_ALARM", "COPY_ALARN")).type()).isEqualTo(AuditEvent.UNREADABLE);
    }

    private static AuditEntry parse(String line) {
        return AuditJson.parse(line.getBytes(UTF_8));
    }
}
