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
import org.asyndgan.protocol.EventData.SiteStep;
import org.asyndgan.protocol.EventData.Stepped;
import org.asyndgan.protocol.Participation;
import org.asyndgan.protocol.RunEvent;
import org.asyndgan.protocol.SiteId;
import org.junit.jupiter.api.Test;

class TrainingWatchTest {

    private static final SiteId MERCY = new SiteId("mercy");

    private final TrainingWatch watch = new TrainingWatch();

    @Test
    void countsFoldsOnceWhenANewEpochRepeatsAStep() {
        stepped(MERCY, 1, 1, 0.9);
        stepped(MERCY, 2, 1, 0.8);
        stepped(MERCY, 3, 2, 0.7);

        // Back at the snapshot of step 1.
        stepped(MERCY, 2, 1, 0.6);
        stepped(MERCY, 3, 1, 0.5);

        assertThat(watch.folds(MERCY)).isEqualTo(3);
        assertThat(watch.steps(MERCY).keySet()).containsExactly(1L, 2L, 3L);
        assertThat(watch.steps(MERCY).values())
                .extracting(SiteStep::adversarialLoss)
                .containsExactly(0.9, 0.6, 0.5);
        assertThat(watch.steps(MERCY).values())
                .allMatch(part -> part.discriminatorLoss().isPresent());
    }

    @Test
    void hasNoLossOfASiteWhoseOnlyStepWasLost() {
        stepped(MERCY, 1, 1, 0.9);
        stepped(new SiteId("st-mary"), 1, 1, 0.4);

        assertThat(watch.steps(MERCY)).isEmpty();
        assertThat(watch.folds(MERCY)).isZero();
    }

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
    void keepsTheDraftsLossApartFromTheDiscriminators() {
        watch.see(new RunEvent(
                "generator", Instant.EPOCH, 1, "", new Drafted(3, OptionalDouble.of(0.4), Map.of(MERCY, 2))));
        assertThat(watch.step()).isOne();

        stepped(MERCY, 2, 1, 0.9);
        assertThat(watch.draftLosses()).isEqualTo(Map.of(1L, 0.4));
        assertThat(watch.steps(MERCY)).containsOnlyKeys(2L);
        assertThat(watch.folds(MERCY)).isEqualTo(3);
    }

    @Test
    void notesAnAlarmOfTheCopyCheck() {
        var alarm = new RunEvent("site/mercy", Instant.EPOCH, 0, "copied", new SiteStatus(1, true));

        assertThat(TrainingWatch.noteOf(alarm))
                .hasValueSatisfying(note -> assertThat(note).contains("mercy", "ADG-450"));
    }

    @Test
    void givesNoAdviceOnASlowSiteBecauseAllShareOneMachine() {
        assertThat(TrainingWatch.noteOf(event(Alerts.of(Alerts.Kind.BOTTLENECK_CHANGED, "mercy"))))
                .isEmpty();
        assertThat(TrainingWatch.noteOf(event(Alerts.of(Alerts.Kind.PACE, "mercy"))))
                .isEmpty();
    }

    @Test
    void keepsAMaskWarningOnceWhenARestartRepeatsIt() {
        TrainingWatch restarted = new TrainingWatch();
        var event = event(Alerts.of(Alerts.Kind.DATASET_WARNING, "lost"));

        restarted.see(event);
        restarted.see(event);

        assertThat(restarted.datasetWarnings()).containsExactly("lost");
    }

    private void stepped(SiteId site, long step, int folds, double loss) {
        var part = new SiteStep(folds, 0, 1, loss, 0.5, OptionalDouble.of(0.1), OptionalDouble.empty());
        watch.see(
                new RunEvent("generator", Instant.EPOCH, step, "", new Stepped(10, 100, 1e-4, 0, Map.of(site, part))));
    }

    private static RunEvent event(EventData data) {
        return new RunEvent("generator", Instant.EPOCH, 0, "", data);
    }
}
