package org.asyndgan.segmentation.algorithm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.asyndgan.imaging.intensity.IntensityVerdict.MATCH;
import static org.asyndgan.imaging.intensity.IntensityVerdict.MISMATCH;
import static org.asyndgan.imaging.intensity.IntensityVerdict.UNCHECKED;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.asyndgan.protocol.SiteScore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DatasetValidationTest {

    private static final SiteScore GOOD = new SiteScore(0.8, 0.8, false, List.of());
    private static final SiteScore LOW = new SiteScore(0.6, 0.8, false, List.of());
    private static final SiteScore OPTIMISTIC = new SiteScore(0.9, 0.5, true, List.of());

    @ParameterizedTest
    @CsvSource({
        "0.71, 0.83, false, have validated",
        "0.44, 0.83, false, set is POOR",
        "0.48, 0.53, false, have validated",
        "0.44, 0.83, true, set is POOR",
        "0.05, 0.04, false, set is UNVALIDATED"
    })
    void twoSitesThatAgreeDecideWhateverAThirdReports(
            double dice, double ownDice, boolean isOptimistic, String verdict) {
        var honest = new SiteScore(dice, ownDice, isOptimistic, List.of());

        assertThat(of(honest).text()).as("in a run with one site").contains(verdict);
        for (boolean claimsOptimism : List.of(false, true)) {
            assertThat(of(honest, honest, new SiteScore(0, 1, claimsOptimism, List.of()))
                            .text())
                    .contains(verdict);
            assertThat(of(honest, honest, new SiteScore(1, 0, claimsOptimism, List.of()))
                            .text())
                    .contains(verdict);
        }
    }

    @Test
    void reportsASiteThatDisagreesAndKeepsItsScoreOutOfTheEvidence() {
        DatasetValidation validation = of(GOOD, GOOD, new SiteScore(0, 1, false, List.of()));

        assertThat(validation.isValidated()).isFalse();
        assertThat(validation.text())
                .contains(
                        "Dice 0.80, against 0.80",
                        "POOR for 1 of the 3 sites",
                        "At site c, its U-Net has less than 0.8");
    }

    @Test
    void optimisticScoresOnlySecondAScoreOnTestPatients() {
        assertThat(of(OPTIMISTIC, OPTIMISTIC, LOW).text()).contains("set is UNVALIDATED");
        assertThat(of(OPTIMISTIC, OPTIMISTIC).text())
                .contains("set is UNVALIDATED", "No site has five test patients with a finding");
        assertThat(of(OPTIMISTIC, GOOD, LOW).text()).contains("have validated");
    }

    @Test
    void twoSitesThatDisagreeGiveNoVerdict() {
        assertThat(of(LOW, GOOD).text()).contains("set is UNVALIDATED", "POOR for 1 of the 2 sites");
    }

    @Test
    void optimisticScoresCannotOutweighTwoSitesWithTestPatients() {
        assertThat(of(LOW, LOW, OPTIMISTIC, OPTIMISTIC, OPTIMISTIC).verdict())
                .isEqualTo(DatasetValidation.Verdict.POOR);
    }

    @Test
    void namesAClassThatNoSiteCouldScore() {
        DatasetValidation validation = of(
                new SiteScore(0.9, 0.9, false, List.of("cyst", "tumour")),
                new SiteScore(0.9, 0.9, true, List.of("tumour")),
                new SiteScore(0.9, 0.9, false, List.of("tumour")));

        assertThat(validation.isValidated()).isFalse();
        assertThat(validation.text()).contains("UNVALIDATED for tumour,");
    }

    @Test
    void oneSiteOfSeveralCannotValidateAClass() {
        var honest = new SiteScore(0.9, 0.9, false, List.of("tumour"));

        assertThat(of(GOOD, honest, honest).text()).contains("UNVALIDATED for tumour,");
        assertThat(of(OPTIMISTIC, OPTIMISTIC, honest).text()).contains("UNVALIDATED for tumour,");
        assertThat(of(GOOD, GOOD, honest).isValidated()).isTrue();
    }

    @Test
    void theOnlyScoreAmongSeveralSitesGivesNoVerdict() {
        assertThat(new DatasetValidation(Map.of("a", LOW), Map.of(), 3).text())
                .contains("set is UNVALIDATED", "Too few sites");
        assertThat(new DatasetValidation(Map.of("a", GOOD), Map.of(), 3).text())
                .contains("set is UNVALIDATED", "Too few sites");
    }

    @Test
    void wrongIntensitiesAreAVoteForPoorWhateverTheScore() {
        Map<String, SiteScore> scores = of(GOOD, GOOD, GOOD).scores();
        var atOne = new DatasetValidation(scores, Map.of("a", MATCH, "b", MISMATCH), 3);
        var atTwo = new DatasetValidation(scores, Map.of("a", MISMATCH, "b", MISMATCH), 3);

        assertThat(atOne.isValidated()).isFalse();
        assertThat(atOne.text()).contains("have validated", "POOR for 1 of the 3", "At site b, the intensities");
        assertThat(atTwo.text()).contains("set is POOR", "Dice 0.80", "At sites a, b, the intensities");
        assertThat(atOne.anonymousText()).contains("At 1 site, no class's median intensity differs");
        assertThat(atTwo.anonymousText())
                .contains("At 2 sites, the intensities")
                .doesNotContain("a, b");
        assertThat(atTwo.hasPoorScores()).isFalse();
    }

    @Test
    void aLowScoreAtOneSiteAndWrongIntensitiesAtAnotherAreTwoVotes() {
        assertThat(new DatasetValidation(of(LOW, GOOD, GOOD).scores(), Map.of("b", MISMATCH), 3).text())
                .contains("set is POOR", "At site a, its U-Net", "At site b, the intensities");
    }

    @Test
    void withoutRoundsOnlyTheIntensitiesCanGiveAVerdict() {
        assertThat(new DatasetValidation(Map.of(), Map.of("a", MISMATCH, "b", MISMATCH, "c", MATCH), 0).isPoor())
                .isTrue();
        assertThat(new DatasetValidation(Map.of(), Map.of("a", MISMATCH, "b", UNCHECKED), 0).text())
                .contains("set is UNVALIDATED", "At site a, the intensities");
        assertThat(new DatasetValidation(Map.of(), Map.of("a", MATCH), 0).text())
                .contains("set is UNVALIDATED", "--segmentation-rounds 0")
                .doesNotContain("five patients");
    }

    @Test
    void readsAResultThatAnEarlierReleaseHasStored(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("rounds.json"), """
                {"syntheticScores": {"a": {"dice": 0.6, "ownDice": 0.8, "optimistic": false, "omitted": []}},
                 "finalScores": {}, "sentUpdates": {"a": 0}, "averagedUpdates": 0, "shrunk": false, "absent": []}""");

        assertThat(RoundResult.read(file).validation()).isEqualTo(of(LOW));
    }

    /** The sites are named a, b, c and so on. */
    private static DatasetValidation of(SiteScore... scores) {
        Map<String, SiteScore> bySite = new HashMap<>();
        for (SiteScore score : scores) {
            bySite.put(Character.toString('a' + bySite.size()), score);
        }
        return new DatasetValidation(bySite, Map.of(), scores.length);
    }
}
