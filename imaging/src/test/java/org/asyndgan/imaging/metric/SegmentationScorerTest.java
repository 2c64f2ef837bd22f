package org.asyndgan.imaging.metric;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import org.junit.jupiter.api.Test;

class SegmentationScorerTest {

    private final SegmentationScorer scorer = new SegmentationScorer(0);

    @Test
    void givesMeansOverImagesAndPooledDice() {
        // TP 1, FP 1, FN 1, TN 5: Dice 2/4, sensitivity 1/2, specificity 5/6; outlines 1 pixel apart at
        // the ends: {0, 1} both ways, 0.95 between.
        scorer.add(Masks.labels(2, "11..", "...."), Masks.labels(2, ".11.", "...."));
        // All four right: Dice 1, sensitivity 1, specificity 1, distance 0.
        scorer.add(Masks.labels(2, "1111", "...."), Masks.labels(2, "1111", "...."));

        SegmentationScore score = score();
        assertThat(score.images()).isEqualTo(2);
        assertThat(score.dice()).isCloseTo(0.75, within(1e-12));
        assertThat(score.sensitivity()).isCloseTo(0.75, within(1e-12));
        assertThat(score.specificity()).isCloseTo(11.0 / 12, within(1e-12));
        assertThat(score.hd95()).isCloseTo(0.475, within(1e-12));
        // 10 / 12
        assertThat(score.pooledDice()).isCloseTo(5.0 / 6, within(1e-12));
    }

    @Test
    void givesNothingForPixelsThatWereFoundInTheWrongClass() {
        scorer.add(Masks.labels(3, "1122", "...."), Masks.labels(3, "2211", "...."));

        SegmentationScore score = score();

        assertThat(score.dice()).isZero();
        assertThat(score.classes().get("class 1").dice()).isZero();
        assertThat(score.classes().get("class 2").dice()).isZero();
    }

    @Test
    void countsARareClassThatIsNeverFoundAsMuchAsOneThatAlwaysIs() {
        // Class 1 is found in all of four images, class 2 is in one of them and missed.
        for (int image = 0; image < 3; image++) {
            scorer.add(Masks.labels(3, "11..", "...."), Masks.labels(3, "11..", "...."));
        }
        scorer.add(Masks.labels(3, "11..", "..2."), Masks.labels(3, "11..", "...."));

        SegmentationScore score = score();

        // Of class 2: Dice 0, and the diagonal of 2 x 4 pixels for a distance, over the one image that has it.
        assertThat(score.classes().get("class 2").images()).isEqualTo(1);
        assertThat(score.classes().get("class 2").dice()).isZero();
        assertThat(score.classes().get("class 2").hd95()).isCloseTo(Math.sqrt(20), within(1e-12));
        // Not missed where it is not: sensitivity is 0 of 1 image, specificity 1 in all four.
        assertThat(score.classes().get("class 2").sensitivity()).isZero();
        assertThat(score.classes().get("class 2").specificity()).isEqualTo(1);
        assertThat(score.dice()).isEqualTo(0.5);
        assertThat(score.hd95()).isCloseTo(Math.sqrt(20) / 2, within(1e-12));
    }

    @Test
    void leavesOutImagesThatNeitherHaveAClassNorWereGivenOne() {
        scorer.add(Masks.labels(2, "11.."), Masks.labels(2, "1..."));
        scorer.add(Masks.labels(2, "...."), Masks.labels(2, "...."));

        // 2 · 1 / (1 + 2) in the only image that counts.
        assertThat(score().dice()).isCloseTo(2.0 / 3, within(1e-12));

        scorer.add(Masks.labels(2, "...."), Masks.labels(2, "1..."));

        // Found where there is none: Dice 0.
        assertThat(score().dice()).isCloseTo(1.0 / 3, within(1e-12));
    }

    @Test
    void hasNoMeasureOfAClassThatNoImageShowsAndLeavesItOutOfTheMeans() {
        scorer.add(Masks.labels(3, "11.."), Masks.labels(3, "11.2"));

        SegmentationScore score = score();

        assertThat(score.dice()).isEqualTo(1);
        assertThat(score.classes().get("class 2").images()).isZero();
        assertThat(score.of(List.of("class 2")).dice()).isNaN();
    }

    @Test
    void givesTheMeansOfSomeClassesAlone() {
        // Class 1: TP 1, FP 1. Class 2: TP 1, FN 1. Class 3: all right.
        scorer.add(Masks.labels(4, "122.3"), Masks.labels(4, "112.3"));

        assertThat(score().of(List.of("class 2")).dice()).isCloseTo(2.0 / 3, within(1e-12));
        assertThat(score().of(List.of("class 2", "class 3")).dice()).isCloseTo(5.0 / 6, within(1e-12));
    }

    @Test
    void addsUpWhatOthersHaveCompared() {
        SegmentationScorer other = new SegmentationScorer(0);
        scorer.add(Masks.labels(2, "11.."), Masks.labels(2, "11.."));
        other.add(Masks.labels(2, "11.."), Masks.labels(2, "..11"));

        scorer.addAll(other);

        assertThat(score().images()).isEqualTo(2);
        assertThat(score().dice()).isEqualTo(0.5);
    }

    @Test
    void refusesAPredictionOfAnotherSize() {
        assertThatThrownBy(() -> scorer.add(Masks.labels(2, "1."), Masks.labels(2, "1")))
                .hasMessage("A prediction labels[1, 1] of 2 classes cannot be scored against labels[1, 2] of 2"
                        + " classes; both need the same height and width");
    }

    @Test
    void hasNoScoreWithoutImages() {
        assertThatThrownBy(this::score).hasMessage("Cannot compute a score without test images; add at least one");
    }

    private SegmentationScore score() {
        return scorer.score(k -> "class " + k);
    }
}
