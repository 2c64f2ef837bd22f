package org.asyndgan.segmentation.evaluation;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.asyndgan.segmentation.algorithm.UNetScore;
import org.asyndgan.segmentation.algorithm.dice.ConfusionMatrix;
import org.asyndgan.segmentation.algorithm.dice.ObjectMetrics;
import org.asyndgan.segmentation.algorithm.dice.PatientScore;

/** Patients with chosen Dice scores. */
public final class TestScores {

    private TestScores() {}

    /** One patient per score, with a single class. */
    public static List<PatientScore> patients(double... dice) {
        return Arrays.stream(dice)
                .mapToObj(one -> new PatientScore(Map.of("255", result(one)), 1))
                .toList();
    }

    static PatientScore.Result result(double dice) {
        long hits = Math.round(1000 * dice);
        return result(new ConfusionMatrix(hits, 1000 - hits, 1000 - hits, 9000));
    }

    static PatientScore.Result result(ConfusionMatrix pixels) {
        return new PatientScore.Result(pixels, 6.25, new ObjectMetrics(0.8, 0.7));
    }

    /** A U-Net that scores the same on all five patients of a site. */
    public static UNetScore uNet(String name, double mercy, double stMary) {
        return UNetScore.of(
                name,
                96,
                Map.of(
                        "mercy",
                        Collections.nCopies(5, patients(mercy).get(0)),
                        "st-mary",
                        Collections.nCopies(5, patients(stMary).get(0))));
    }
}
