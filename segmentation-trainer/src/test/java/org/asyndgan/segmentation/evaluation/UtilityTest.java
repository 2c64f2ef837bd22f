package org.asyndgan.segmentation.evaluation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.asyndgan.segmentation.evaluation.TestScores.both;
import static org.asyndgan.segmentation.evaluation.TestScores.own;
import static org.asyndgan.segmentation.evaluation.TestScores.patients;
import static org.asyndgan.segmentation.evaluation.TestScores.uNet;

import java.util.List;
import java.util.Map;
import org.asyndgan.unet.TrainingSet;
import org.asyndgan.unet.UNetScore;
import org.junit.jupiter.api.Test;

class UtilityTest {

    private final Utility utility = Utility.of(List.of(
            uNet(TrainingSet.ASYNDGAN, 0.7, 0.7),
            uNet(TrainingSet.FEDAVG, 0.8, 0.8),
            uNet(own("mercy"), 0.8, 0.1),
            uNet(own("st-mary"), 0.2, 0.9),
            uNet(both("mercy"), 0.85, 0.6),
            uNet(both("st-mary"), 0.6, 0.88)));

    @Test
    void reportsThatOwnImagesWinOnOwnPatientsAlthoughTheyLoseOnAll() {
        assertThat(utility.verdict())
                .isEqualTo(
                        "A U-Net trained only on the synthetic images reaches Dice 0.70 on 10 real test patients"
                                + " (95 % interval 0.70 to 0.70), against 0.80 with FedAvg (clearly more)."
                                + " Compared with a site’s own images, the synthetic ones are clearly worse (at 2 of 2 sites) on its own patients,"
                                + " and clearly better (at 2 of 2 sites) on other sites’ patients;"
                                + " pre-training on them clearly helps (at 1 of 2 sites) and clearly hurts (at 1 of 2 sites) on its own patients.");
    }

    @Test
    void explainsFedAvgOnlyIfItIsShown() {
        assertThat(utility.markdown()).contains("FedAvg, from random weights");
        assertThat(Utility.of(List.of(uNet(TrainingSet.ASYNDGAN, 1, 1))).markdown())
                .doesNotContain("fedavg");
    }

    @Test
    void hasThreeRowsPerSite() {
        assertThat(utility.tables().get(1).rows())
                .extracting(row -> String.join("|", row).replaceAll(" \\(.*?\\)", ""))
                .hasSize(6)
                .startsWith(
                        "mercy|own images|0.800|-|0.100|-",
                        "mercy|synthetic images|0.700|-0.100|0.700|0.600",
                        "mercy|both|0.850|0.050|0.600|0.500");
        assertThat(utility.csv())
                .contains("\nst-mary,own,5,both - own,-0.0200,-0.0200,-0.0200\n", "\nst-mary,others,5,own,0.2000,");
    }

    @Test
    void doesNotCallADifferenceWithinItsIntervalClear() {
        var synthetic = UNetScore.of(TrainingSet.ASYNDGAN, 1, Map.of("a", patients(0.5, 0.5, 0.5, 0.5, 0.5)));
        var own = UNetScore.of(own("a"), 1, Map.of("a", patients(0.1, 0.9, 0.2, 0.9, 0.5)));

        assertThat(Utility.of(List.of(synthetic, own)).verdict())
                .endsWith("the synthetic ones are not clearly different on its own patients.");
    }

    @Test
    void concludesNothingFromTooFewPatients() {
        var synthetic = UNetScore.of(TrainingSet.ASYNDGAN, 1, Map.of("a", patients(0.5)));
        var own = UNetScore.of(own("a"), 1, Map.of("a", patients(0.7)));
        var both = UNetScore.of(both("a"), 1, Map.of("a", patients(0.9)));

        assertThat(Utility.of(List.of(synthetic, own, both)).verdict())
                .contains("1 real test patient (too few for an interval)", "too few test patients to tell")
                .doesNotContain("helps", "worse");
    }

    @Test
    void countsOnlySitesWithEnoughPatients() {
        var synthetic = UNetScore.of(
                TrainingSet.ASYNDGAN, 1, Map.of("a", patients(0.5), "b", patients(0.5, 0.5, 0.5, 0.5, 0.5)));
        var real = Map.of("a", patients(0.1), "b", patients(0.7, 0.7, 0.7, 0.7, 0.7));

        assertThat(Utility.of(List.of(synthetic, UNetScore.of(own("a"), 1, real), UNetScore.of(own("b"), 1, real)))
                        .verdict())
                .contains("clearly worse (at 1 of the 1 site with enough test patients) on its own patients")
                .doesNotContain("better");
    }

    @Test
    void findsTheOwnPatientsOfJoinedSitesAndNoneOfASiteWithoutTests() {
        assertThat(Utility.of(List.of(uNet(own("mercy", "st-mary"), 1, 1), uNet(own("mary"), 1, 1)))
                        .sites())
                .extracting(site -> site.ownPatients().patients())
                .containsExactly(0, 10);
    }
}
