package org.asyndgan.cli.report;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.asyndgan.protocol.SiteShare;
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
                .map(pixels -> new PatientScore.Result(pixels, 6.25))
                .map(result -> new PatientScore(Map.of("255", result), 1))
                .toList();
    }

    static SegmentationScore score(double dice, Map<String, SegmentationScore> classes) {
        return new SegmentationScore(24, dice, 0.861, 0.978, 6.25, 0.83, classes);
    }

    static RunReport of(UNetScore... scores) {
        return of(List.of(), scores);
    }

    static RunReport of(List<String> warnings, UNetScore... scores) {
        var gan = new RunReport.GanSummary(
                400,
                Map.of("parameters", 1_960_257, "stepsPerSecond", 3.14),
                "The copy check ran at 1 of 1 site and raised no alarm.",
                warnings,
                "Each image is a refined draft.",
                Map.of(1L, 0.4),
                Map.of("mercy", new TreeMap<>(Map.of(1L, 0.9, 2L, 0.8))),
                Map.of("mercy", Map.of()));
        var site = new RunReport.SiteTraffic(
                "mercy", 40, 401, 400, 3_355_443, 25_690_112, Optional.of(new SiteShare(0.5, 0.25, 0.25, 0.5)));
        return new RunReport(
                        "demo",
                        7,
                        List.of(),
                        List.of(scores),
                        321.4,
                        Map.of("mode", "async <default>"),
                        Optional.empty(),
                        List.of(),
                        RoundResult.NONE)
                .with(List.of(site), gan);
    }
}
