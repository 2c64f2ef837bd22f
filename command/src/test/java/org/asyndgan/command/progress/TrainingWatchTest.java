package org.asyndgan.command.progress;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Map;
import org.asyndgan.core.protocol.RunEvent;
import org.junit.jupiter.api.Test;

class TrainingWatchTest {

    private final TrainingWatch watch = new TrainingWatch();

    @Test
    void countsFoldsOnceWhenANewEpochRepeatsAStep() {
        stepped(1, 1, 0.9);
        stepped(2, 1, 0.8);
        stepped(3, 2, 0.7);

        // Back at the snapshot of step 1.
        stepped(2, 1, 0.6);
        stepped(3, 1, 0.5);

        assertThat(watch.folds("mercy")).isEqualTo(3);
        assertThat(watch.curve("adversarialLoss", "mercy").keySet()).containsExactly(1L, 2L, 3L);
        assertThat(watch.curve("adversarialLoss", "mercy").values()).containsExactly(0.9, 0.6, 0.5);
        assertThat(watch.curve("discriminatorLoss", "mercy")).hasSize(3);
    }

    @Test
    void hasNoLossOfASiteWhoseOnlyStepWasLost() {
        stepped(1, 1, 0.9);
        watch.see(event(1, Map.of("folds.st-mary", 1.0, "adversarialLoss.st-mary", 0.4)));

        assertThat(watch.curve("adversarialLoss", "mercy")).isEmpty();
        assertThat(watch.folds("mercy")).isZero();
    }

    @Test
    void notesASiteThatDoesNotTakePart() {
        assertThat(TrainingWatch.noteOf(participation("budget spent", "ADG-425")))
                .hasValueSatisfying(note -> assertThat(note).contains("mercy", "budget spent", "ADG-425"));
        assertThat(TrainingWatch.noteOf(participation("joined", ""))).isEmpty();
    }

    @Test
    void notesAnAlarmOfTheCopyCheck() {
        var alarm = new RunEvent("site-mercy", Instant.EPOCH, "copied", 0, Map.of(), Map.of("code", "ADG-450"));

        assertThat(TrainingWatch.noteOf(alarm))
                .hasValueSatisfying(note -> assertThat(note).contains("mercy", "ADG-450"));
    }

    @Test
    void notesAChangeOfTheLimitingSiteButNotEachMeasurement() {
        Map<String, String> texts = Map.of("reason", "mercy");

        assertThat(TrainingWatch.noteOf(new RunEvent("generator", Instant.EPOCH, "bottleneck", 9, Map.of(), texts)))
                .contains("mercy");
        assertThat(TrainingWatch.noteOf(new RunEvent("generator", Instant.EPOCH, "paced", 9, Map.of(), texts)))
                .isEmpty();
    }

    @Test
    void keepsAMaskWarningOnceWhenARestartRepeatsIt() {
        TrainingWatch restarted = new TrainingWatch();
        var event = new RunEvent("generator", Instant.EPOCH, "masksDiffer", 0, Map.of(), Map.of("reason", "lost"));

        restarted.see(event);
        restarted.see(event);

        assertThat(restarted.maskWarnings()).containsExactly("lost");
    }

    private static RunEvent participation(String state, String reason) {
        return new RunEvent(
                "generator",
                Instant.EPOCH,
                "participation",
                0,
                Map.of(),
                Map.of("site", "mercy", "state", state, "reason", reason));
    }

    private void stepped(long step, int folds, double loss) {
        watch.see(event(
                step,
                Map.of("folds.mercy", (double) folds, "adversarialLoss.mercy", loss, "discriminatorLoss.mercy", 0.1)));
    }

    private static RunEvent event(long step, Map<String, Double> values) {
        return new RunEvent("generator", Instant.EPOCH, "stepped", step, values, Map.of());
    }
}
