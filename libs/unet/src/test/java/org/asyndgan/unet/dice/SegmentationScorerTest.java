package org.asyndgan.unet.dice;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.Unlabelled;
import org.junit.jupiter.api.Test;

class SegmentationScorerTest {

    private final SegmentationScorer scorer = scorer();
    private int patients;

    @Test
    void givesMeansOverPatientsAndPooledDice() {
        // TP 1, FP 1, FN 1, TN 5: Dice 2/4, sensitivity 1/2, specificity 5/6.
        add(Masks.labels(2, "11..", "...."), Masks.labels(2, ".11.", "...."));
        // All four right: Dice 1, sensitivity 1, specificity 1.
        add(Masks.labels(2, "1111", "...."), Masks.labels(2, "1111", "...."));

        SegmentationScore score = score();
        assertThat(score.patients()).isEqualTo(2);
        assertThat(score.dice()).isCloseTo(0.75, within(1e-12));
        assertThat(score.sensitivity()).isCloseTo(0.75, within(1e-12));
        assertThat(score.specificity()).isCloseTo(11.0 / 12, within(1e-12));
        // 10 / 12
        assertThat(score.pooledDice()).isCloseTo(5.0 / 6, within(1e-12));
    }

    @Test
    void givesNoCreditForTheWrongClass() {
        add(Masks.labels(3, "1122", "...."), Masks.labels(3, "2211", "...."));

        SegmentationScore score = score();

        assertThat(score.dice()).isZero();
        assertThat(score.classes().get("class 1").dice()).isZero();
        assertThat(score.classes().get("class 2").dice()).isZero();
    }

    @Test
    void countsARareClassThatIsNeverFoundAsMuchAsOneThatAlwaysIs() {
        // Class 1 is found in all of four images, class 2 is in one of them and missed.
        for (int image = 0; image < 3; image++) {
            add(Masks.labels(3, "11..", "...."), Masks.labels(3, "11..", "...."));
        }
        add(Masks.labels(3, "11..", "..2."), Masks.labels(3, "11..", "...."));

        SegmentationScore score = score();

        // Of class 2: Dice 0 over the one image that has it.
        assertThat(score.classes().get("class 2").patients()).isEqualTo(1);
        assertThat(score.classes().get("class 2").dice()).isZero();
        // Not missed where it is not: sensitivity is 0 of 1 image, specificity 1 in all four.
        assertThat(score.classes().get("class 2").sensitivity()).isZero();
        assertThat(score.classes().get("class 2").specificity()).isEqualTo(1);
        assertThat(score.dice()).isEqualTo(0.5);
    }

    @Test
    void skipsImagesWithoutTheClassInTruthOrPrediction() {
        add(Masks.labels(2, "11.."), Masks.labels(2, "1..."));
        add(Masks.labels(2, "...."), Masks.labels(2, "...."));

        // 2 · 1 / (1 + 2) in the only image that counts.
        assertThat(score().dice()).isCloseTo(2.0 / 3, within(1e-12));

        add(Masks.labels(2, "...."), Masks.labels(2, "1..."));

        // Found where there is none: Dice 0.
        assertThat(score().dice()).isCloseTo(1.0 / 3, within(1e-12));
    }

    @Test
    void hasNoMeasureOfAClassThatNoImageShowsAndLeavesItOutOfTheMeans() {
        add(Masks.labels(3, "11.."), Masks.labels(3, "11.2"));

        SegmentationScore score = score();

        assertThat(score.dice()).isEqualTo(1);
        assertThat(score.classes().get("class 2").patients()).isZero();
        assertThat(score.of(List.of("class 2")).dice()).isNaN();
    }

    @Test
    void averagesASubsetOfClasses() {
        // Class 1: TP 1, FP 1. Class 2: TP 1, FN 1. Class 3: all right.
        add(Masks.labels(4, "122.3"), Masks.labels(4, "112.3"));

        assertThat(score().of(List.of("class 2")).dice()).isCloseTo(2.0 / 3, within(1e-12));
        assertThat(score().of(List.of("class 2", "class 3")).dice()).isCloseTo(5.0 / 6, within(1e-12));
    }

    @Test
    void averagesPatientsOfSeveralScorers() {
        SegmentationScorer other = scorer();
        add(Masks.labels(2, "11.."), Masks.labels(2, "11.."));
        other.add("other", Masks.labels(2, "11.."), Unlabelled.NONE, Masks.labels(2, "..11"));

        SegmentationScore both = PatientScore.mean(
                List.of(scorer.patients().get(0), other.patients().get(0)));

        assertThat(both.patients()).isEqualTo(2);
        assertThat(both.dice()).isEqualTo(0.5);
    }

    @Test
    void refusesAPredictionOfAnotherSize() {
        assertThatThrownBy(() -> add(Masks.labels(2, "1."), Masks.labels(2, "1")))
                .hasMessage("A prediction labels[1, 1] of 2 classes cannot be scored against labels[1, 2] of 2"
                        + " classes; both need the same height and width");
    }

    @Test
    void hasNoScoreWithoutImages() {
        assertThatThrownBy(this::score).hasMessage("Cannot compute a score without test images; add at least one");
    }

    @Test
    void poolsThePixelsOfAPatient() {
        scorer.add("a", Masks.labels(2, "111."), Unlabelled.NONE, Masks.labels(2, "111."));
        scorer.add("a", Masks.labels(2, "1..."), Unlabelled.NONE, Masks.labels(2, "..1."));
        scorer.add("b", Masks.labels(2, "1..."), Unlabelled.NONE, Masks.labels(2, "1..."));

        // Patient a: TP 3, FP 1, FN 1, so Dice 3/4. Patient b is exact.
        assertThat(score().patients()).isEqualTo(2);
        assertThat(score().dice()).isEqualTo(0.875);
    }

    @Test
    void scoresARegionWithoutCountingItInTheMean() {
        add(Masks.labels(3, "12.."), Masks.labels(3, "21.."));

        assertThat(score().dice()).isZero();
        assertThat(score().classes().get("whole").dice()).isEqualTo(1);
    }

    private static SegmentationScorer scorer() {
        Map<String, Set<Integer>> targets = new LinkedHashMap<>();
        List.of(1, 2, 3).forEach(k -> targets.put("class " + k, Set.of(k)));
        targets.put("whole", Set.of(1, 2, 3));
        return new SegmentationScorer(targets, 3);
    }

    private void add(LabelMap truth, LabelMap prediction) {
        scorer.add("patient " + patients++, truth, Unlabelled.NONE, prediction);
    }

    private SegmentationScore score() {
        return scorer.score();
    }
}
