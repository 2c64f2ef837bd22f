package org.asyndgan.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.awt.image.BufferedImage;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Error messages for invalid input. */
class WrongInputTest {

    @TempDir
    private Path folder;

    private Path data;

    @BeforeEach
    void writeValidDataSet() throws IOException {
        data = folder.resolve("data");
        for (String site : List.of("mercy", "north")) {
            for (int index = 0; index < 6; index++) {
                write(site, "images", index + ".png", 32, 100 + index);
                write(site, "labels", index + ".png", 32, index % 2 * 255);
            }
        }
    }

    @Test
    void aFolderThatIsMissing() {
        Outcome result = train(folder.resolve("nowhere"));

        assertThat(result)
                .isEqualTo(failure("There is no folder " + folder.resolve("nowhere")
                        + ". Specify a folder with the subfolders images and labels, or a DICOM export, or a parent folder with one such folder per site."
                        + " (ADG-203)"));
    }

    @Test
    void anImageWithoutItsLabel() throws IOException {
        Files.delete(data.resolve("mercy/labels/3.png"));

        assertReported(
                train(data),
                1,
                data.resolve("mercy/images/3.png") + " has no label",
                data.resolve("mercy/labels").toString(),
                "ADG-204");
    }

    @Test
    void anImageAndALabelOfDifferentSizes() throws IOException {
        write("north", "labels", "2.png", 16, 0);

        assertThat(train(data))
                .isEqualTo(failure("Image " + data.resolve("north/images/2.png")
                        + " is 32 x 32 pixels, but its label " + data.resolve("north/labels/2.png")
                        + " is 16 x 16. Export both at the same size. (ADG-205)"));
    }

    @Test
    void aSiteWithoutImages() throws IOException {
        for (int index = 0; index < 6; index++) {
            Files.delete(data.resolve("north/images/" + index + ".png"));
        }

        assertReported(train(data), 1, data.resolve("north/images").toString(), "PNG", "NIfTI", "ADG-203");
    }

    @Test
    void aFileThatIsNotAnImage() throws IOException {
        Files.writeString(data.resolve("mercy/images/1.png"), "not a picture");

        Outcome result = train(data);

        assertThat(result.exitCode()).isEqualTo(1);
        assertThat(result.error())
                .startsWith("File " + data.resolve("mercy/images/1.png") + " cannot be read: ")
                .endsWith("Save it again as PNG, TIFF or JPEG with 8 or 16 bits per sample. (ADG-206)");
    }

    @Test
    void aLabelValueThatOtherPartiesDoNotKnow() throws IOException {
        write("mercy", "labels", "1.png", 32, 7);

        Outcome result = train(data, "--image-labels=0,255", "--image-size=32", "--steps=1", "--accept=all");

        assertThat(result)
                .isEqualTo(failure("Label " + data.resolve("mercy/labels/1.png")
                        + " contains the value 7, which is not among the run's label values 0, 255. Map it to one of"
                        + " them with --label-map 7=VALUE, or train a run whose --image-labels include it. (ADG-207)"));
    }

    @Test
    void aRunNameThatCannotNameTopics() {
        assertThat(run("train", "--data=" + data, "--run=My Run", "--runs=" + folder.resolve("runs")))
                .extracting(Outcome::exitCode)
                .isEqualTo(1);
    }

    @Test
    void anUnknownFlag() {
        Outcome result = run("train", "--date=" + data, "--run=first");

        assertThat(result.exitCode()).isEqualTo(2);
        assertThat(result.error())
                .contains("--data")
                .endsWith("See ./asyndgan train --help for the options and an example.");
    }

    @Test
    void anAddressOfTheProxyWithoutAPort() {
        for (String listen : List.of("8443", "0.0.0.0:https", "0.0.0.0:70000", ":8443")) {
            assertThat(run("registry-proxy", "--kit=" + folder, "--registry=http://127.0.0.1:1", "--listen=" + listen))
                    .isEqualTo(misuse(
                            "--listen " + listen
                                    + " is not a valid address. Use HOST:PORT with a port up to 65535, such as"
                                    + " 0.0.0.0:8443.",
                            "registry-proxy"));
        }
    }

    @Test
    void settingsForARunThatAlreadyHasThem() {
        assertReported(run("replay", "first", "--brokers=127.0.0.1:1"), 2, "Run first", "--from-snapshot");
        assertReported(run("dead-letters", "first", "--brokers=127.0.0.1:1"), 2, "RUN", "--kit");
    }

    @Test
    void aMaskFolderWithoutInputImages() {
        assertReported(run("segment", "--out=" + folder), 2, "--out", "--predict");
    }

    @Test
    void comparisonsWithoutBaselines() {
        assertReported(train(data, "--compare-sites", "--no-baselines"), 1, "--compare-sites", "choose one");
    }

    private Outcome train(Path from, String... more) {
        List<String> all =
                new ArrayList<>(List.of("train", "--data=" + from, "--run=first", "--runs=" + folder.resolve("runs")));
        all.addAll(List.of(more));
        return run(all.toArray(String[]::new));
    }

    private static Outcome misuse(String sentence, String command) {
        return new Outcome(2, sentence + "\nSee ./asyndgan " + command + " --help for the options and an example.");
    }

    private Outcome run(String... arguments) {
        StringWriter error = new StringWriter();
        CommandLine command = Asyndgan.commandLine(arguments).setErr(new PrintWriter(error, true));
        int code = command.execute(arguments);
        assertThat(folder.resolve("runs/first"))
                .as("a refused run leaves nothing behind")
                .doesNotExist();
        return new Outcome(code, error.toString().strip().replace("\r\n", "\n"));
    }

    private static void assertReported(Outcome result, int exitCode, String... facts) {
        assertThat(result).isEqualTo(new Outcome(exitCode, result.error()));
        assertThat(result.error()).contains(facts);
    }

    private static Outcome failure(String sentence) {
        return new Outcome(1, sentence);
    }

    private void write(String site, String kind, String name, int side, int value) throws IOException {
        BufferedImage picture = new BufferedImage(side, side, BufferedImage.TYPE_BYTE_GRAY);
        for (int x = 0; x < side / 2; x++) {
            for (int y = 0; y < side; y++) {
                picture.getRaster().setSample(x, y, 0, value);
            }
        }
        Path file = data.resolve(site).resolve(kind).resolve(name);
        Files.createDirectories(file.getParent());
        assertThat(ImageIO.write(picture, "png", file.toFile())).isTrue();
    }

    private record Outcome(int exitCode, String error) {}
}
