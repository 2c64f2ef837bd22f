package org.asyndgan.lab.experiment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.cli.Asyndgan;
import org.asyndgan.fixture.FakeDenoiser;
import org.asyndgan.generator.algorithm.dataset.GeneratorFile;
import org.asyndgan.lab.bench.Squares;
import org.asyndgan.lab.experiment.StageImages.Stage;
import org.asyndgan.runs.dataset.SyntheticFolder;
import org.asyndgan.runs.plan.LocalData;
import org.asyndgan.runs.plan.RunFolder;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** {@code quality} and the hostile site, on a tiny run of three sites. */
@Tag("long")
@Tag("lab")
class FinishedRunTest {

    /** The synthetic squares are fainter than the real ones, so the rounds can improve on them. */
    @RegisterExtension
    static final FakeDenoiser DENOISER = new FakeDenoiser(0.5);

    private static final double GREY_LEVEL = 2.0 / 255;

    private static final List<String> SITES = List.of("east", "north", "west");

    @TempDir
    private static Path folder;

    /** The tests are the same with and without MONAI on the machine, unless they ask for it. */
    @BeforeEach
    void hideMonai() {
        System.setProperty(Monai.PYTHON_VARIABLE, folder.resolve("no-python").toString());
    }

    @AfterEach
    void restoreProperties() {
        System.clearProperty(Monai.PYTHON_VARIABLE);
        System.clearProperty("org.asyndgan.home");
    }

    @BeforeAll
    static void train() throws IOException {
        for (String site : SITES) {
            Squares.write(folder.resolve("data/" + site), 16, 30, new SplittableRandom(SITES.indexOf(site)));
        }
        Path runFile = Files.writeString(folder.resolve("run.json"), """
                {"steps": 6, "draft": {"steps": 3, "siteSteps": 2, "unchecked": true},
                 "segmentation": {"steps": 40, "batchSize": 4, "width": 4, "depth": 1}}""");
        String[] train = {
            "train",
            "--data=" + folder.resolve("data"),
            "--runs=" + folder,
            "--run=r",
            "--accept=all",
            "--run-file=" + runFile
        };
        assertThat(Asyndgan.commandLine(train).execute(train)).isZero();
    }

    @Test
    void comparesTheFinalModelWithItsAlternatives() {
        String printed = Lab.run(0, "quality", "--runs=" + folder, "--run=r");
        List<List<String>> rows = Lab.rows(printed);

        assertThat(printed).containsOnlyOnce("micromamba create");

        assertThat(rows).extracting(row -> row.get(0)).contains("synthetic", "final", "fedavg", "real-all");
        assertThat(dice(rows, "final")).isGreaterThan(dice(rows, "synthetic"));
        assertThat(rows.getLast())
                .hasSize(7)
                .startsWith("r")
                .filteredOn(cell -> cell.matches("\\d\\.\\d{3}"))
                .hasSize(6);
        assertThat(folder.resolve("r/baselines/unets/fedavg-seed1.json")).isNotEmptyFile();
    }

    @Test
    @Tag("tools")
    void printsTheRatioOfMonaiBesideOurs() {
        System.clearProperty(Monai.PYTHON_VARIABLE);
        System.setProperty("org.asyndgan.home", "../..");
        boolean isPresent = Monai.find().isPresent();
        if (!isPresent) {
            System.out.println("SKIPPED: a test of quality. " + Monai.HOW_TO_INSTALL);
        }
        assumeTrue(isPresent);

        List<List<String>> rows = rows("quality");

        assertThat(rows.get(rows.size() - 2)).startsWith("r", "our U-Net");
        assertThat(rows.getLast()).hasSize(6).startsWith("r", "MONAI 2-D");
        // The squares differ from their background by four times the noise.
        assertThat(Double.parseDouble(rows.getLast().get(3))).isGreaterThan(0.95);
        assertThat(Double.parseDouble(rows.getLast().get(2))).isGreaterThan(0.5);
    }

    @Test
    void aHostileSiteChangesNoVerdictAndItsFarWeightsAreRefused() {
        List<List<String>> rows = rows("attack", "--on=rounds", "--site=east");
        List<List<String>> attacks = rows.subList(2, rows.size());

        assertThat(attacks).hasSize(6);
        assertThat(attacks)
                .extracting(row -> row.get(1))
                .containsOnly(attacks.get(0).get(1));
        assertThat(attacks)
                .filteredOn(row -> List.of("unchanged", "negated", "random").contains(row.get(0)))
                .extracting(row -> row.get(4))
                .containsExactly("5", "5", "5");
        assertThat(attacks.get(0)).startsWith("none").endsWith("0");
    }

    @Test
    void scoresAStageForEachSeedAndTheirMean() {
        List<List<String>> rows = rows("quality", "--stages=DRAFT", "--seeds=2", "--generator-samples=30").stream()
                .filter(row -> row.size() == 4 && row.get(1).matches("1|2|mean"))
                .toList();

        assertThat(rows).extracting(row -> row.get(1)).containsExactly("1", "2", "mean");
        double[] dice =
                rows.stream().mapToDouble(row -> Double.parseDouble(row.get(2))).toArray();
        assertThat(dice[0]).isNotEqualTo(dice[1]);
        assertThat(dice[2]).isCloseTo((dice[0] + dice[1]) / 2, within(0.0011));
    }

    @Test
    void findsNoDriftInTheRealImages() {
        List<List<String>> rows = rows("quality", "--stages=REAL", "--seeds=0");

        assertThat(rows.getFirst()).endsWith("difference in spreads");
        assertThat(Double.parseDouble(rows.getLast().getLast())).isCloseTo(0, within(0.25));
    }

    @Test
    void generatesTheStagesOfTheRunsOwnImages() {
        RunFolder run = RunFolder.existing(folder, "r");

        rows(
                "quality",
                Stream.concat(
                                Stream.of("--steer=share=0.1"),
                                Stream.of(Stage.values()).map(stage -> "--stages=" + stage))
                        .toArray(String[]::new));

        assertThat(Stage.values())
                .allSatisfy(stage -> assertThat(run.path().resolve("stages/" + stage + ".png"))
                        .isNotEmptyFile());
        GeneratorFile generator = GeneratorFile.read(RunFolder.findResult(run.path(), GeneratorFile.NAME));
        var images = new StageImages(
                run,
                LocalData.of(run),
                generator,
                run.run(),
                generator.sites(),
                SteeringSettings.of(Map.of("share", 0.1)));
        assertThat(images.of(Stage.REFINER).samples())
                .containsExactlyElementsOf(SyntheticFolder.of(run.path()).samples());
        assertThat(images.of(Stage.STEERED).samples())
                .as("the data set, of which a tenth is steered")
                .containsAnyElementsOf(SyntheticFolder.of(run.path()).samples())
                .isNotEqualTo(SyntheticFolder.of(run.path()).samples());
        Path export = folder.resolve("exported");
        images.of(Stage.REFINER).export(export, run.run(), generator);
        assertThat(new SyntheticFolder(export).imageFiles())
                .zipSatisfy(
                        SyntheticFolder.of(run.path()).imageFiles(),
                        (file, own) -> assertThat(file).hasSameBinaryContentAs(own));
        assertThat(images.of(Stage.NEW_MASKS).samples())
                .zipSatisfy(SyntheticFolder.of(run.path()).samples(), (draft, refined) -> {
                    assertThat(draft.labels()).isEqualTo(refined.labels());
                    // After three steps, the refiner adds little but its initial grain of up to one grey level.
                    FloatTensor change = draft.image().plus(-1, refined.image());
                    assertThat(change.norm() / Math.sqrt(change.size())).isStrictlyBetween(0.0, 2 * GREY_LEVEL);
                });
    }

    private static List<List<String>> rows(String command, String... options) {
        return Lab.rows(Lab.run(
                0,
                Stream.concat(Stream.of(command, "--runs=" + folder, "--run=r"), Stream.of(options))
                        .toArray(String[]::new)));
    }

    private static double dice(List<List<String>> rows, String name) {
        String cell = rows.stream()
                .filter(row -> row.get(0).equals(name))
                .findFirst()
                .orElseThrow()
                .get(1);
        return Double.parseDouble(cell.substring(0, cell.indexOf(' ')));
    }
}
