package org.asyndgan.cli.progress;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Map;
import java.util.OptionalDouble;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.protocol.EventData;
import org.asyndgan.protocol.EventData.Alerts;
import org.asyndgan.protocol.EventData.Drafted;
import org.asyndgan.protocol.EventData.SiteChanged;
import org.asyndgan.protocol.EventData.SiteStatus;
import org.asyndgan.protocol.Participation;
import org.asyndgan.protocol.RunEvent;
import org.asyndgan.protocol.SiteId;
import org.junit.jupiter.api.Test;

class TrainingWatchTest {

    private static final SiteId MERCY = new SiteId("mercy");

    private final TrainingWatch watch = new TrainingWatch();

    @Test
    void notesASiteThatDoesNotTakePart() {
        assertThat(TrainingWatch.noteOf(event(new SiteChanged(MERCY, Participation.failed(ErrorCode.ANSWER_LIMIT)))))
                .hasValueSatisfying(note -> assertThat(note).contains("mercy", "failed", "ADG-402"));
        assertThat(TrainingWatch.noteOf(event(new SiteChanged(MERCY, Participation.JOINED))))
                .isEmpty();
    }

    @Test
    void notesWhyTheRunIsStalled() {
        assertThat(TrainingWatch.noteOf(event(Alerts.of(Alerts.Kind.STALL, "ADG-438"))))
                .contains("ADG-438");
    }

    @Test
    void followsASitesOwnTrainingWithoutANote() {
        var training = event(new SiteChanged(MERCY, Participation.training(30)));

        watch.see(training);
        assertThat(watch.denoiserPercent()).hasValue(30);
        assertThat(TrainingWatch.noteOf(training)).isEmpty();

        watch.see(event(new SiteChanged(MERCY, Participation.JOINED)));
        assertThat(watch.denoiserPercent()).hasValue(100);
    }

    @Test
    void countsTheStepsOfTheDraft() {
        watch.see(new RunEvent(
                "generator", Instant.EPOCH, 1, "", new Drafted(3, OptionalDouble.of(0.4), Map.of(MERCY, 2))));
        assertThat(watch.step()).isOne();
    }

    @Test
    void notesAnAlarmOfTheCopyCheck() {
        var alarm = new RunEvent("site/mercy", Instant.EPOCH, 0, "copied", new SiteStatus(1, true));

        assertThat(TrainingWatch.noteOf(alarm))
                .hasValueSatisfying(note -> assertThat(note).contains("mercy", "ADG-450"));
    }

    @Test
    void keepsAMaskWarningOnceWhenARestartRepeatsIt() {
        TrainingWatch restarted = new TrainingWatch();
        var event = event(Alerts.of(Alerts.Kind.DATASET_WARNING, "lost"));

        restarted.see(event);
        restarted.see(event);

        assertThat(restarted.datasetWarnings()).containsExactly("lost");
    }

    private static RunEvent event(EventData data) {
        return new RunEvent("generator", Instant.EPOCH, 0, "", data);
    }
}
