package org.asyndgan.runs.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.asyndgan.runs.report.Reports.MERCY;
import static org.asyndgan.runs.report.Reports.OTHER;
import static org.asyndgan.runs.report.Reports.OURS;
import static org.asyndgan.runs.report.Reports.POOLED;

import java.util.List;
import org.asyndgan.unet.TrainingSet;
import org.asyndgan.unet.UNetScore;
import org.junit.jupiter.api.Test;

class VerdictTest {

    private static final String OURS_ALONE =
            "A U-Net trained only on the synthetic images reaches Dice 0.84 on 10 real test patients (95 % interval 0.84 to 0.84)";

    @Test
    void startsByComparingSyntheticWithAllRealImages() {
        assertThat(Reports.of(OURS, POOLED, MERCY, OTHER).verdict())
                .startsWith(OURS_ALONE + ", against 0.88 with all real images (clearly more).");
    }

    @Test
    void saysSoWhenASiteDoesBetterAlone() {
        UNetScore weak = Reports.uNet(TrainingSet.ASYNDGAN, 0.7);

        assertThat(Reports.of(weak, POOLED, MERCY, OTHER).verdict())
                .contains("clearly worse (at 2 of 2 sites) on its own patients");
    }

    @Test
    void worksWithoutBaselines() {
        assertThat(Reports.of(OURS).verdict()).isEqualTo(OURS_ALONE + ".");
    }

    @Test
    void startsWithTheWarningsAboutMasks() {
        assertThat(Reports.of(List.of("Warning: one.", "Warning: two."), OURS).verdict())
                .startsWith("Warning: one. Warning: two. A U-Net");
    }
}
