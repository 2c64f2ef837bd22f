package org.asyndgan.cli.report;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.asyndgan.segmentation.algorithm.RoundResult;
import org.asyndgan.unet.TrainingSet;
import org.asyndgan.unet.TrainingSet.Kind;
import org.asyndgan.unet.UNetScore;
import org.asyndgan.unet.dice.ConfusionMatrix;
import org.asyndgan.unet.dice.PatientScore;
import org.asyndgan.unet.dice.SegmentationScore;

/** Made-up reports of three sites. */
public final class Reports {

    public static final UNetScore OURS = uNet(TrainingSet.ASYNDGAN, 0.842);
    public static final UNetScore POOLED = uNet(TrainingSet.REAL_ALL, 0.880);
    public static final UNetScore MERCY = uNet(new TrainingSet(Kind.OWN, List.of("mercy")), 0.811);
    static final UNetScore OTHER = uNet(new TrainingSet(Kind.OWN, List.of("st-mary")), 0.705);

    private Reports() {}

    static UNetScore uNet(TrainingSet trainedOn, double dice) {
        List<PatientScore> five = patients(dice, dice, dice, dice, dice);
        return UNetScore.of(trainedOn, 96, Map.of("mercy", five, "st-mary", five));
    }

    public static List<PatientScore> patients(double... dice) {
        return Arrays.stream(dice)
                .mapToLong(one -> Math.round(1000 * one))
                .mapToObj(hits -> new ConfusionMatrix(hits, 1000 - hits, 1000 - hits, 9000))
                .map(pixels -> new PatientScore.Result(pixels))
                .map(result -> new PatientScore(Map.of("255", result), 1))
                .toList();
    }

    static SegmentationScore score(double dice, Map<String, SegmentationScore> classes) {
        return new SegmentationScore(24, dice, 0.861, 0.978, 0.83, classes);
    }

    static RunReport of(UNetScore... scores) {
        return of(List.of(), scores);
    }

    static RunReport of(List<String> warnings, UNetScore... scores) {
        return new RunReport("demo", 7, List.of(scores), 321.4, Map.of("mode", "async"), warnings, RoundResult.NONE);
    }
}
