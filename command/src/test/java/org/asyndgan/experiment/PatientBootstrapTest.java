package org.asyndgan.experiment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.asyndgan.experiment.TestScores.patients;
import static org.asyndgan.experiment.TestScores.result;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.asyndgan.imaging.metric.ConfusionMatrix;
import org.asyndgan.imaging.metric.PatientScore;
import org.junit.jupiter.api.Test;

class PatientBootstrapTest {

    private static final List<PatientScore> SPREAD = patients(0.2, 0.4, 0.5, 0.6, 0.8);

    @Test
    void agreesWithTheBinomialDistribution() {
        double[] half = IntStream.range(0, 100).mapToDouble(i -> i % 2).toArray();

        Estimate dice = of(patients(half)).estimate();

        // 0.5 ± 1.96 · √(0.25 / 100)
        assertThat(dice.value()).isEqualTo(0.5);
        assertThat(dice.low()).isCloseTo(0.402, within(0.013));
        assertThat(dice.high()).isCloseTo(0.598, within(0.013));
    }

    @Test
    void pairsDifferencesAndRatios() {
        assertThat(of(SPREAD)
                        .minus(of(patients(0.1, 0.3, 0.4, 0.5, 0.7)))
                        .estimate()
                        .text(3))
                .isEqualTo("0.100 (0.100 to 0.100)");
        assertThat(of(SPREAD)
                        .dividedBy(of(patients(0.1, 0.2, 0.25, 0.3, 0.4)))
                        .estimate()
                        .text(3))
                .isEqualTo("2.000 (2.000 to 2.000)");
    }

    @Test
    void averagesSeedsWithinEachPatient() {
        var repeated = PatientBootstrap.ofDice(List.of(SPREAD, SPREAD, SPREAD));
        var opposite = PatientBootstrap.ofDice(List.of(SPREAD, patients(0.8, 0.6, 0.5, 0.4, 0.2)));

        assertThat(repeated.estimate().text(6)).isEqualTo(of(SPREAD).estimate().text(6));
        assertThat(opposite.estimate().text(3)).isEqualTo("0.500 (0.500 to 0.500)");
    }

    @Test
    void averagesOverPatientsAndThenOverAnnotatedClassesLikeTheScore() {
        var absent = result(new ConfusionMatrix(0, 0, 0, 9));
        var onlyPredicted = result(new ConfusionMatrix(0, 3, 0, 6));
        List<PatientScore> two = List.of(
                new PatientScore(
                        new TreeMap<>(Map.of("a", result(0.9), "b", result(0.2), "c", absent, "region", result(1))), 3),
                new PatientScore(
                        new TreeMap<>(Map.of("a", result(0.7), "b", absent, "c", onlyPredicted, "region", result(1))),
                        3));

        // (0.8 + 0.2) / 2, and too few patients for an interval.
        assertThat(of(two).estimate().text(3)).isEqualTo("0.500");
        assertThat(PatientScore.mean(two).dice()).isCloseTo(0.5, within(1e-12));
    }

    @Test
    void hasNoRatioToZero() {
        assertThat(of(SPREAD).dividedBy(of(patients(0, 0, 0, 0, 0))).estimate().text(3))
                .isEqualTo("-");
    }

    private static PatientBootstrap of(List<PatientScore> patients) {
        return PatientBootstrap.ofDice(List.of(patients));
    }
}
