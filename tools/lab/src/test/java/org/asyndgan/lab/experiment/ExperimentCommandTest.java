package org.asyndgan.lab.experiment;

import static org.assertj.core.api.Assertions.assertThat;

import java.awt.image.BufferedImage;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import javax.imageio.ImageIO;
import org.asyndgan.base.LazyList;
import org.asyndgan.cli.Asyndgan;
import org.asyndgan.cli.dataset.SyntheticFolder;
import org.asyndgan.cli.plan.LocalData;
import org.asyndgan.cli.plan.RunFolder;
import org.asyndgan.generator.algorithm.dataset.GeneratorFile;
import org.asyndgan.lab.bench.Squares;
import org.asyndgan.lab.experiment.StageImages.Stage;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class ExperimentCommandTest {

    @TempDir
    Path folder;

    @BeforeEach
    void writeTwoSites() throws IOException {
        for (String part : List.of("mercy/images", "mercy/labels", "north/images", "north/labels")) {
            Path files = Files.createDirectories(folder.resolve("data/" + part));
            for (int i = 0; i < 6; i++) {
                var picture = new BufferedImage(32, 32, BufferedImage.TYPE_BYTE_GRAY);
                int[] values = new int[32 * (16 + i)];
                Arrays.fill(values, part.endsWith("labels") ? 255 : 100 + i);
                picture.getRaster().setPixels(0, 0, 16 + i, 32, values);
                ImageIO.write(picture, "png", files.resolve(i + ".png").toFile());
            }
        }
    }

    @Test
    void rejectsResultsOfOtherSettingsOrFiles() throws Exception {
        run(0, experiment("--segmentation-steps=1", "--steps=2"));

        assertThat(folder.resolve("out/utility.csv")).content().contains(",both,");

        // 500 steps show each of the few images more than 40 times.
        assertThat(run(1, experiment()))
                .contains(
                        "discriminator.augmented was false and is now true",
                        "segmentation.steps was 1 and is now 1000",
                        "steps was 2 and is now 1300.");

        Path labels = folder.resolve("data/north/labels");
        Path swapped = Files.move(labels.resolve("0.png"), folder.resolve("swapped.png"));
        Files.move(labels.resolve("1.png"), labels.resolve("0.png"));
        Files.move(swapped, labels.resolve("1.png"));
        assertThat(run(1, experiment("--segmentation-steps=1", "--steps=2")))
                .contains("site north was", "ADG-623")
                .doesNotContain("site mercy was");
    }

    @Test
    void rejectsResultsFromBeforeTheCurrentUNetMethod() throws IOException {
        run(0, experiment("--segmentation-steps=1", "--steps=2"));
        Path settings = folder.resolve("out/settings.json");
        Files.writeString(settings, Files.readString(settings).replaceAll(".*u-net-method.*", ""));

        assertThat(run(1, experiment("--segmentation-steps=1", "--steps=2")))
                .contains("u-net-method was not set", "ADG-623");
    }

    @Test
    void guardsCountsFalseAlarmsAndFoundCopies() {
        Squares.write(folder.resolve("noisy/a"), 64, 10, new SplittableRandom(1));
        Squares.write(folder.resolve("noisy/b"), 64, 10, new SplittableRandom(2));
        // The third site has the second one's images, so these two are no strangers.
        Squares.write(folder.resolve("noisy/c"), 64, 10, new SplittableRandom(2));
        var out = new StringWriter();

        Experiments.commandLine()
                .setOut(new PrintWriter(out, true))
                .execute("guards", "--data=" + folder.resolve("noisy"));

        assertThat(out.toString().replace("|", ""))
                .containsPattern("a  draft  \\d+  0  [1-9]\\d* .*\\)  0  100")
                .containsPattern("a  data set  \\d+  0  [1-9]\\d+ ")
                .containsPattern("b  refiner .*\\)  100 ")
                .containsPattern("b  data set  \\d+  [1-9]")
                .contains("a: 0 of ");
    }

    @Test
    void comparesAFinishedRunWithTheDraftsOfItsOwnImages() {
        Squares.write(folder.resolve("noisy/a"), 16, 20, new SplittableRandom(1));
        String[] train = {
            "train",
            "--data=" + folder.resolve("noisy"),
            "--runs=" + folder,
            "--run=r",
            "--accept=all",
            runFile(
                    """
                {"steps": 6, "draft": {"steps": 3, "siteSteps": 2, "unchecked": true}, "segmentation": {"steps": 1}}""")
        };
        assertThat(Asyndgan.commandLine(train).execute(train)).isZero();
        RunFolder run = RunFolder.existing(folder, "r");

        run(0, "compare", "--runs=" + folder, "--run=r");

        run(0, "stages", "--runs=" + folder, "--run=r");

        assertThat(run.path().resolve("baselines/unets/fedavg-seed1.json")).isNotEmptyFile();
        assertThat(Stage.values()).allSatisfy(stage -> assertThat(run.path().resolve("stages/" + stage + ".png"))
                .isNotEmptyFile());
        GeneratorFile generator = GeneratorFile.read(RunFolder.findResult(run.path(), GeneratorFile.NAME));
        var images = new StageImages(run, LocalData.of(run), generator, run.run(), generator.sites());
        assertThat(LazyList.concat(images.of(Stage.REFINER)))
                .containsExactlyElementsOf(SyntheticFolder.of(run.path()).samples());
        assertThat(LazyList.concat(images.of(Stage.NEW_MASKS)))
                .zipSatisfy(SyntheticFolder.of(run.path()).samples(), (draft, refined) -> {
                    assertThat(draft.labels()).isEqualTo(refined.labels());
                    // Three steps of the refiner change an image far less than other noise would.
                    assertThat(draft.image().plus(-1, refined.image()).norm())
                            .isStrictlyBetween(0.0, 0.02 * draft.image().norm());
                });
    }

    @Test
    void rejectsInvalidOptions() {
        String spinning = runFile("{\"segmentation\": {\"augmentation\": \"spin=3@0.2\"}}");
        assertThat(run(1, "experiment", "--data=data", "--out=out", spinning)).contains("spin=3@0.2", "strong, none");
        assertThat(run(1, "gaussians", "--seeds=0", "--out=" + folder.resolve("out")))
                .isEqualTo("--seeds 0 must be 1 or more");
    }

    @Test
    void keepsASiteNamedAllApartFromAllSites() throws IOException {
        Files.move(folder.resolve("data/north"), folder.resolve("data/all"));

        run(0, experimentOn("own-all,real-all", "--segmentation-steps=1", "--steps=2"));

        assertThat(folder.resolve("out/unets/own-all-seed1.json")).isNotEmptyFile();
        assertThat(folder.resolve("out/unets/real-all-seed1.json")).isNotEmptyFile();
    }

    @Test
    void gaussiansRejectsAnUnwritableFolder() throws IOException {
        Path file = Files.writeString(folder.resolve("file"), "in the way");

        assertThat(run(1, "gaussians", "--steps=1", "--out=" + file.resolve("out")))
                .contains("gaussians.json cannot be written: Not a directory", "ADG-624");
    }

    @Test
    void theHelpFitsFortyLines() {
        assertThat(Experiments.commandLine().getSubcommands().values())
                .allMatch(command -> command.getUsageMessage().lines().count() <= 40);
    }

    private static String run(int exitCode, String... arguments) {
        var error = new StringWriter();
        assertThat(Experiments.commandLine()
                        .setErr(new PrintWriter(error, true))
                        .execute(arguments))
                .as(error::toString)
                .isEqualTo(exitCode);
        return error.toString().strip();
    }

    private String runFile(String json) {
        try {
            return "--run-file=" + Files.writeString(folder.resolve("run.json"), json);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String[] experiment(String... more) {
        return experimentOn("both-mercy", more);
    }

    private String[] experimentOn(String sets, String... more) {
        Stream<String> always = Stream.of(
                "experiment",
                "--data=" + folder.resolve("data"),
                "--out=" + folder.resolve("out"),
                "--train-on=" + sets,
                "--accept=all",
                "--image-size=16",
                runFile(
                        "{\"image\": {\"fit\": \"CROP\", \"loadSize\": 32, \"views\": 2},"
                                + " \"generator\": {\"width\": 4}, \"discriminator\": {\"width\": 4}, \"segmentation\": {\"width\": 4}}"),
                "--image-symmetry=dihedral",
                "--draft-site-steps=1",
                "--draft-unchecked");
        return Stream.concat(always, Stream.of(more)).toArray(String[]::new);
    }
}
