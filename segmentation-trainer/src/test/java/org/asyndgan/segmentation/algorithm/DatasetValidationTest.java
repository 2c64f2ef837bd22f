package org.asyndgan.segmentation.algorithm;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.asyndgan.protocol.SiteScore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DatasetValidationTest {

    @Test
    void namesAClassThatNoSiteCouldScore() {
        var validation = new DatasetValidation(List.of(
                new SiteScore(0.9, 0.9, false, List.of("cyst", "tumour")),
                new SiteScore(0.9, 0.9, false, List.of("tumour"))));

        assertThat(validation.isValidated()).isFalse();
        assertThat(validation.text()).contains("UNVALIDATED for tumour,");
    }

    @Test
    void oneSiteOfThreeCannotMakeADataSetPoor() {
        var good = new SiteScore(0.85, 0.85, false, List.of());

        assertThat(new DatasetValidation(List.of(good, good, new SiteScore(0, 1, false, List.of()))).isPoor())
                .isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "0.71, 0.83, false, have validated",
        "0.44, 0.83, false, is POOR",
        "0.48, 0.53, false, have validated",
        "0.44, 0.83, true, is POOR",
        "0.83, 0.83, true, is UNVALIDATED",
        "0.05, 0.04, false, is UNVALIDATED"
    })
    void judgesADiceByThatFromOwnImages(double dice, double ownDice, boolean isOptimistic, String verdict) {
        assertThat(new DatasetValidation(List.of(new SiteScore(dice, ownDice, isOptimistic, List.of()))).text())
                .contains(verdict);
    }

    @Test
    void optimisticScoresCannotOutweighTestPatients() {
        assertThat(new DatasetValidation(List.of(
                                new SiteScore(0.6, 0.8, false, List.of()), new SiteScore(0.9, 0.5, true, List.of())))
                        .isPoor())
                .isTrue();
    }

    @Test
    void aGoodMeanDoesNotHideAPoorSite() {
        assertThat(new DatasetValidation(List.of(
                                new SiteScore(0.6, 0.8, false, List.of()), new SiteScore(0.8, 0.8, false, List.of())))
                        .text())
                .contains("partly validated", "POOR for 1 of the 2 sites");
    }
}
