package org.asyndgan.lab.experiment;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.asyndgan.unet.TrainingSet;
import org.asyndgan.unet.UNetScore;
import org.asyndgan.unet.dice.ConfusionMatrix;
import org.asyndgan.unet.dice.PatientScore;
import org.junit.jupiter.api.Test;

class GainTableTest {

    @Test
    void averagesOverSeedsAndKeepsASitesOwnPatientsApartFromTheOthers() {
        List<String> sites = List.of("a", "b");
        List<TrainingSet> own = TrainingSet.of(TrainingSet.Kind.OWN, sites);
        List<UNetScore> scores = List.of(
                score(own.get(0), 90, 10),
                score(own.get(0), 70, 30),
                score(own.get(1), 40, 50),
                score(own.get(1), 40, 70),
                score(TrainingSet.ASYNDGAN, 70, 50));

        assertThat(GainTable.of(scores, sites).rows())
                .containsExactly(
                        List.of("own images", "0.700 / 0.300", "0.800 / 0.200", "0.600 / 0.400"),
                        List.of("synthetic images", "0.600 / 0.600", "0.700 / 0.500", "0.500 / 0.700"));
    }

    private static UNetScore score(TrainingSet set, int percentAtA, int percentAtB) {
        return UNetScore.of(set, 1, Map.of("a", List.of(patient(percentAtA)), "b", List.of(patient(percentAtB))));
    }

    private static PatientScore patient(int dicePercent) {
        int wrong = 100 - dicePercent;
        var pixels = new ConfusionMatrix(dicePercent, wrong, wrong, wrong);
        return new PatientScore(Map.of("lesion", new PatientScore.Result(pixels)), 1);
    }
}
