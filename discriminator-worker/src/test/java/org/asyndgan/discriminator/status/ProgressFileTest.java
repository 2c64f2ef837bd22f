package org.asyndgan.discriminator.status;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Instant;
import org.asyndgan.discriminator.algorithm.round.Activity;
import org.asyndgan.discriminator.stage.SiteStage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProgressFileTest {

    private Instant now = Instant.parse("2027-01-01T10:00:00Z");

    @TempDir
    Path folder;

    @Test
    void anotherProcessReadsTheStepAndTheTimeLeftUntilTheWorkerFallsSilent() {
        trainFor(20);
        RunProgress progress = ProgressFile.read(file()).orElseThrow();

        assertThat(progress.text(now, true))
                .isEqualTo("The site is training: step 20 of 1,220, with about 60 minutes left for that.");
        assertThat(progress.text(now, false)).doesNotContain("220");
        assertThat(progress.text(now.plusSeconds(61), true))
                .contains("last report", "10:01:00Z, the site was training")
                .doesNotContain("left");
    }

    @Test
    void aWorkerThatOnlyWaitsGivesNoEstimate() {
        ProgressFile progress = trainFor(20);
        now = now.plusSeconds(90);
        progress.keepAlive();

        assertThat(ProgressFile.read(file()).orElseThrow().text(now, true))
                .isEqualTo("The site is training: step 20 of 1,220.");
    }

    private ProgressFile trainFor(int steps) {
        var progress = new ProgressFile(file(), () -> now);
        for (int step = 1; step <= steps; step++) {
            now = now.plusSeconds(3);
            progress.report(new SiteStage.Denoising(), new Activity("training", step, 1220));
        }
        return progress;
    }

    private Path file() {
        return folder.resolve("progress.json");
    }
}
