package org.asyndgan.runs.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.asyndgan.imaging.image.VoxelCentres.LengthUnit;
import org.asyndgan.unet.TrainingSet;
import org.asyndgan.unet.UNetScore;
import org.asyndgan.unet.dice.ConfusionMatrix;
import org.asyndgan.unet.dice.PatientScore;
import org.asyndgan.unet.dice.PatientScore.Result;
import org.asyndgan.unet.dice.SurfaceScore;
import org.junit.jupiter.api.Test;

class ScoreTablesTest {

    private static final Result GOOD = new Result(
            new ConfusionMatrix(8, 2, 2, 88), Optional.of(new SurfaceScore(0.9, 3, LengthUnit.MILLIMETRES, 0, 0)));
    private static final Result MISSED = new Result(
            new ConfusionMatrix(0, 0, 10, 90), Optional.of(new SurfaceScore(0, 200, LengthUnit.MILLIMETRES, 1, 0)));

    @Test
    void givesEachClassOfEachUNetAndCountsItsMisses() {
        var tables = new ScoreTables(List.of(uNet(TrainingSet.ASYNDGAN, MISSED), uNet(TrainingSet.REAL_ALL, GOOD)));

        assertThat(tables.lines())
                .startsWith(
                        "class  U-Net trained on  Dice   surface Dice at 2 mm  HD95 in mm  missed",
                        "cord   synthetic images  0.800  0.900                 3.0         -",
                        "cord   all real images   0.800  0.900                 3.0         -",
                        "lens   synthetic images  0.400  0.450                 101.5       1",
                        "lens   all real images   0.800  0.900                 3.0         -")
                .anyMatch(line -> line.contains("diagonal"));
    }

    @Test
    void givesTheMeansOverTheClassesOnThePage() {
        assertThat(new ScoreTables(List.of(uNet(TrainingSet.ASYNDGAN, MISSED))).html())
                .containsSubsequence(
                        "\"Dice\">0.600<", "\"surface Dice at 2 mm\">0.675<", "\"HD95 in mm\">52.3<", "\"missed\">1<");
    }

    @Test
    void mentionsNeitherMissesNorPixelsIfThereAreNone() {
        assertThat(new ScoreTables(List.of(uNet(TrainingSet.ASYNDGAN, GOOD))).html())
                .doesNotContainIgnoringCase("missed", "spurious", "pixels");
    }

    @Test
    void showsOnlyDiceForScoresWithoutDistances() {
        assertThat(new ScoreTables(List.of(Reports.OURS)).lines())
                .containsExactly("class      Dice", "label 255  0.842");
    }

    /** Two patients, who differ only in the lens of the second. */
    private static UNetScore uNet(TrainingSet set, Result secondLens) {
        return UNetScore.of(set, 1, Map.of("mercy", List.of(patient(GOOD), patient(secondLens))));
    }

    private static PatientScore patient(Result lens) {
        Map<String, Result> targets = new LinkedHashMap<>();
        targets.put("cord", GOOD);
        targets.put("lens", lens);
        return new PatientScore(targets, 2);
    }
}
