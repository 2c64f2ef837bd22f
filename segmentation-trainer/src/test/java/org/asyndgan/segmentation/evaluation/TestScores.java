package org.asyndgan.segmentation.evaluation;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.asyndgan.unet.TrainingSet;
import org.asyndgan.unet.TrainingSet.Kind;
import org.asyndgan.unet.UNetScore;
import org.asyndgan.unet.dice.ConfusionMatrix;
import org.asyndgan.unet.dice.PatientScore;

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
        return new PatientScore.Result(pixels);
    }

    static TrainingSet own(String... sites) {
        return new TrainingSet(Kind.OWN, List.of(sites));
    }

    static TrainingSet both(String site) {
        return new TrainingSet(Kind.BOTH, List.of(site));
    }

    /** A U-Net that scores the same on all five patients of a site. */
    public static UNetScore uNet(TrainingSet trainedOn, double mercy, double stMary) {
        return UNetScore.of(
                trainedOn,
                96,
                Map.of(
                        "mercy",
                        Collections.nCopies(5, patients(mercy).get(0)),
                        "st-mary",
                        Collections.nCopies(5, patients(stMary).get(0))));
    }
}
