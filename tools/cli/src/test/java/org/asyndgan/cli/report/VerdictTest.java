package org.asyndgan.cli.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.asyndgan.cli.report.Reports.MERCY;
import static org.asyndgan.cli.report.Reports.OTHER;
import static org.asyndgan.cli.report.Reports.OURS;
import static org.asyndgan.cli.report.Reports.POOLED;

import java.util.List;
import org.asyndgan.segmentation.algorithm.TrainingSet;
import org.asyndgan.segmentation.algorithm.UNetScore;
import org.junit.jupiter.api.Test;

class VerdictTest {

    private static final String OURS_ALONE =
            "A U-Net trained on the synthetic images alone reaches Dice 0.84 (0.84 to 0.84) on 10 held-out patients"
                    + " (or images without a patient id)";

    @Test
    void startsByComparingSyntheticWithAllRealImages() {
        assertThat(Reports.of(OURS, POOLED, MERCY, OTHER).verdict())
                .startsWith(OURS_ALONE + ". All real images together give 0.88, clearly more.");
    }

    @Test
    void saysSoWhenASiteDoesBetterAlone() {
        UNetScore weak = Reports.uNet(TrainingSet.ASYNDGAN, 0.7);

        assertThat(Reports.of(weak, POOLED, MERCY, OTHER).verdict())
                .contains("own patients, its own images beat the synthetic ones at 2 of 2 sites");
    }

    @Test
    void worksWithoutBaselines() {
        assertThat(Reports.of(OURS).verdict())
                .isEqualTo(OURS_ALONE + ". The copy check ran at 1 of 1 site and raised no alarm.");
    }

    @Test
    void endsWithTheWarningsAboutMasks() {
        assertThat(Reports.of(List.of("Warning: one.", "Warning: two."), OURS).verdict())
                .endsWith("raised no alarm. Warning: one. Warning: two.");
    }

    @Test
    void reportsGridArtefacts() {
        assertThat(new ImageArtifacts(0.31, 0.02, 0.9).text()).contains("31.0 %", "2.0 %", "generator.kind");
    }

    @Test
    void reportsThatTheImagesAreNearlyAllTheSame() {
        assertThat(new ImageArtifacts(0.02, 0.02, 0.1).text()).contains("0.10 times", "learningRate");
    }
}
