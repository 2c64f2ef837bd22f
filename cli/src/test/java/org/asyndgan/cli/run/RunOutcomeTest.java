package org.asyndgan.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import org.asyndgan.imaging.image.VoxelCentres.LengthUnit;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteScore;
import org.asyndgan.runs.dataset.TestSamples;
import org.asyndgan.runs.plan.LocalSettings;
import org.asyndgan.runs.plan.RunFolder;
import org.asyndgan.runs.plan.Scoring;
import org.asyndgan.segmentation.algorithm.DatasetValidation;
import org.asyndgan.unet.TrainingSet;
import org.asyndgan.unet.TrainingSet.Kind;
import org.asyndgan.unet.UNetScore;
import org.asyndgan.unet.dice.ConfusionMatrix;
import org.asyndgan.unet.dice.PatientScore;
import org.asyndgan.unet.dice.SurfaceScore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunOutcomeTest {

    private static final List<String> SITES = List.of("a", "b", "c", "d");
    private static final RunFolder DEMO = new RunFolder(Path.of("runs/demo").toAbsolutePath());

    @Test
    void theDemoEndsWithItsScoresItsFilesAndWhatToTryNext() {
        List<UNetScore> scores = new ArrayList<>(
                List.of(uNet(TrainingSet.ASYNDGAN, site -> 0.8), uNet(TrainingSet.REAL_ALL, site -> 0.85)));
        for (TrainingSet set : TrainingSet.of(Kind.OWN, SITES)) {
            // On all patients: (0.9 + 3 x 0.1) / 4 = 0.3 for site a, and (0.9 + 3 x 0.3) / 4 = 0.45 for the others.
            double elsewhere = set.owner().equals("a") ? 0.1 : 0.3;
            scores.add(uNet(set, site -> site.equals(set.owner()) ? 0.9 : elsewhere));
        }

        List<String> lines = new RunOutcome(DEMO, scores, 2, DatasetValidation.NONE).lines(/* isDemo= */ true);

        assertThat(lines).hasSizeLessThanOrEqualTo(15).allMatch(line -> line.length() <= 100);
        assertThat(String.join("\n", lines))
                .containsSubsequence(
                        "20 real test patients",
                        "Dice (95 % interval)    surface Dice  HD95 in mm",
                        "synthetic images only   0.800 (0.800 to 0.800)  0.900         12.5",
                        "all real images         0.850",
                        "one site's real images  0.300 to 0.450",
                        "own patients, its real images give 0.900 on average, and the synthetic ones 0.800",
                        "The data set is UNVALIDATED. Read the 2 warnings",
                        " runs/demo/synthetic",
                        " runs/demo/report.html",
                        "./asyndgan evaluate --synthetic runs/demo/synthetic ",
                        "segment --weights evaluation",
                        "./asyndgan train --data");
    }

    @Test
    void saysWhetherEverySiteHasValidatedTheDataSet() {
        List<UNetScore> scores = List.of(uNet(TrainingSet.ASYNDGAN, _ -> 0.8));

        assertThat(new RunOutcome(DEMO, scores, 0, validationWith(0.8, 0.8, 0.8)).lines(/* isDemo= */ true))
                .contains("The sites have validated the data set.");
        assertThat(new RunOutcome(DEMO, scores, 1, validationWith(0.8, 0.8, 0.2)).lines(/* isDemo= */ true))
                .contains("The sites have validated the data set only in part. Read the warning above.");
    }

    /** Each site's own images give 0.9. */
    private static DatasetValidation validationWith(double... dice) {
        Map<String, SiteScore> scores = new HashMap<>();
        for (double own : dice) {
            scores.put(SITES.get(scores.size()), new SiteScore(own, 0.9, /* optimistic= */ false, List.of()));
        }
        return new DatasetValidation(scores, Map.of(), dice.length);
    }

    @Test
    void namesNoBaselineThatWasNotTrained() {
        var outcome = new RunOutcome(DEMO, List.of(uNet(TrainingSet.ASYNDGAN, site -> 0.8)), 0, DatasetValidation.NONE);

        assertThat(String.join("\n", outcome.lines(/* isDemo= */ true))).doesNotContain("real images", "warning");
    }

    @Test
    void advisesToEvaluateWithWeightsOnlyIfThereIsAFinalModel() {
        UNetScore synthetic = uNet(TrainingSet.ASYNDGAN, _ -> 0.8);
        var without = new RunOutcome(DEMO, List.of(synthetic), 0, DatasetValidation.NONE);
        var with =
                new RunOutcome(DEMO, List.of(synthetic, uNet(TrainingSet.FINAL, _ -> 0.8)), 0, DatasetValidation.NONE);

        assertThat(without.lines(/* isDemo= */ true)).anyMatch(line -> line.endsWith("runs/demo/synthetic \\"));
        assertThat(with.lines(/* isDemo= */ true))
                .anyMatch(line -> line.endsWith("--weights runs/demo \\"))
                .allMatch(line -> line.length() <= 100);
    }

    @Test
    void advisesNnUNetForADataSetThatIsNotPoor(@TempDir Path folder) {
        var run = new RunFolder(folder);
        run.keep(RunSettings.DEFAULT, new LocalSettings("data", List.of(), Scoring.SYNTHETIC_ONLY, Map.of()));
        TestSamples.export(folder, TestSamples.PICTURES, 1);
        var outcome = new RunOutcome(run, List.of(uNet(TrainingSet.ASYNDGAN, _ -> 0.8)), 0, DatasetValidation.NONE);

        assertThat(outcome.lines(/* isDemo= */ false).getLast()).contains("nnUNetv2_train");
    }

    @Test
    void doesNotAdviseNnUNetForAPoorDataSet(@TempDir Path folder) {
        var run = new RunFolder(folder);
        run.keep(RunSettings.DEFAULT, new LocalSettings("data", List.of(), Scoring.SYNTHETIC_ONLY, Map.of()));
        var outcome = new RunOutcome(run, List.of(uNet(TrainingSet.ASYNDGAN, site -> 0.2)), 1, validationWith(0.2));

        assertThat(String.join("\n", outcome.lines(/* isDemo= */ false)))
                .contains("is POOR.", "./asyndgan evaluate")
                .doesNotContain("nnU");
    }

    @Test
    void neitherNamesNorRecommendsADataSetWithCopies(@TempDir Path folder) throws IOException {
        var run = new RunFolder(folder);
        Files.createDirectory(run.copies());
        var outcome = new RunOutcome(run, List.of(uNet(TrainingSet.ASYNDGAN, _ -> 0.8)), 1, DatasetValidation.NONE);

        assertThat(String.join("\n", outcome.lines(/* isDemo= */ false)))
                .contains("0.800", "withheld", "report.html")
                .doesNotContain("data set is in", "--synthetic", "nnU");
    }

    @Test
    void quotesAPathThatAShellWouldSplit() {
        assertThat(RunOutcome.shown(Path.of("/data/Ann's runs"))).isEqualTo("'/data/Ann'\\''s runs'");
    }

    /** A U-Net that scores the same on all five patients of a site. */
    private static UNetScore uNet(TrainingSet trainedOn, ToDoubleFunction<String> diceAtSite) {
        Map<String, List<PatientScore>> patients = new TreeMap<>();
        for (String site : SITES) {
            long hits = Math.round(1000 * diceAtSite.applyAsDouble(site));
            var pixels = new ConfusionMatrix(hits, 1000 - hits, 1000 - hits, 9000);
            var result = new PatientScore.Result(
                    pixels, Optional.of(new SurfaceScore(0.9, 12.5, LengthUnit.MILLIMETRES, 0, 0)));
            patients.put(site, Collections.nCopies(5, new PatientScore(Map.of("255", result), 1)));
        }
        return UNetScore.of(trainedOn, 96, patients);
    }
}
