package org.asyndgan.cli.progress;

import static org.assertj.core.api.Assertions.assertThat;

import org.asyndgan.base.ErrorCode;
import org.asyndgan.protocol.Participation;
import org.asyndgan.protocol.RunEvent.DatasetWarning;
import org.asyndgan.protocol.RunEvent.SiteChanged;
import org.asyndgan.protocol.RunEvent.Stalled;
import org.asyndgan.protocol.RunEvent.Stepped;
import org.asyndgan.protocol.SiteId;
import org.junit.jupiter.api.Test;

class TrainingWatchTest {

    private static final SiteId MERCY = new SiteId("mercy");

    private final TrainingWatch watch = new TrainingWatch();

    @Test
    void notesASiteThatDoesNotTakePart() {
        assertThat(TrainingWatch.noteOf(new SiteChanged(MERCY, Participation.failed(ErrorCode.ANSWER_LIMIT))))
                .hasValueSatisfying(note -> assertThat(note).contains("mercy", "failed", "ADG-402"));
        assertThat(TrainingWatch.noteOf(new SiteChanged(MERCY, Participation.JOINED)))
                .isEmpty();
    }

    @Test
    void notesWhyTheRunIsStalled() {
        assertThat(TrainingWatch.noteOf(new Stalled("ADG-438"))).contains("ADG-438");
    }

    @Test
    void followsASitesOwnTrainingWithoutANote() {
        var training = new SiteChanged(MERCY, Participation.training(30));

        watch.see(training);
        assertThat(watch.denoiserPercent()).hasValue(30);
        assertThat(TrainingWatch.noteOf(training)).isEmpty();

        watch.see(new SiteChanged(MERCY, Participation.JOINED));
        assertThat(watch.denoiserPercent()).hasValue(100);
    }

    @Test
    void averagesTheDenoisersBecauseTheyTakeTurns() {
        watch.see(new SiteChanged(MERCY, Participation.training(20)));
        watch.see(new SiteChanged(new SiteId("north"), Participation.training(80)));

        assertThat(watch.denoiserPercent()).hasValue(50);
    }

    @Test
    void countsTheSteps() {
        watch.see(new Stepped(1, 0));
        assertThat(watch.step()).isOne();
    }

    @Test
    void keepsAMaskWarningOnceWhenARestartRepeatsIt() {
        TrainingWatch restarted = new TrainingWatch();
        var event = new DatasetWarning("lost");

        restarted.see(event);
        restarted.see(event);

        assertThat(restarted.datasetWarnings()).containsExactly("lost");
    }
}
