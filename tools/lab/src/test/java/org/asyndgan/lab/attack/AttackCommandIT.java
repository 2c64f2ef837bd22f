package org.asyndgan.lab.attack;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import javax.imageio.ImageIO;
import org.asyndgan.cli.Asyndgan;
import org.asyndgan.lab.experiment.Experiments;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** {@code asyndgan attack} on a tiny run. */
@Tag("long")
class AttackCommandIT {

    private static final int SIDE = 32;

    @TempDir
    Path folder;

    @Test
    void attacksEachSiteAndWritesNothingButItsNumbers() throws Exception {
        // Only mercy has the five training patients that a denoiser needs.
        writeSite("mercy", 7);
        writeSite("north", 6);
        writeTextures(folder.resolve("data/mercy/images"), 7);
        markHeldOut(folder.resolve("data"), 2);
        train();
        Path path = folder.resolve("runs/audited");
        List<String> before = inside(path);

        attack(0);

        JsonNode numbers = numbers(path);
        for (String site : List.of("mercy", "north")) {
            assertThat(numbers.path(site).path("reconstructions"))
                    .hasSize(8)
                    .allSatisfy(attack -> assertThat(attack.required("members")).isNotEmpty());
        }
        assertThat(number(numbers, "mercy", "denoiser, relative to a weak one")).isBetween(0.0, 1.0);
        assertThat(numbers.path("mercy").path("fromDenoiser")).hasSize(9);
        assertThat(numbers.path("north").required("fromDenoiser")).isEmpty();
        assertThat(inside(path)).isEqualTo(with(before, "audit.json", "linkage.json"));
        assertThat(path.resolve("linkage.json")).content().contains("labels, aligned: calibrated");

        Files.delete(path.resolve("audit.json"));
        Files.delete(path.resolve("linkage.json"));
        markHeldOut(path.resolve("data"), 1);

        // North has no cases in the data set, so its held-out patient does not count for the masks.
        assertThat(attack(1)).contains("Not measured", "(ADG-325)");
        assertThat(path.resolve("audit.json")).doesNotExist();
        assertThat(path.resolve("linkage.json")).hasContent("[ ]");
    }

    /** Replaces flat images, on which the site's check of its denoiser would compare nothing but resampled edges. */
    private static void writeTextures(Path images, int count) throws IOException {
        for (int i = 0; i < count; i++) {
            var picture = new BufferedImage(SIDE, SIDE, BufferedImage.TYPE_BYTE_GRAY);
            int[] values =
                    new SplittableRandom(i).ints((long) SIDE * SIDE, 0, 256).toArray();
            picture.getRaster().setPixels(0, 0, SIDE, SIDE, values);
            assertThat(ImageIO.write(picture, "png", images.resolve(i + ".png").toFile()))
                    .isTrue();
        }
    }

    private void writeSite(String site, int cases) throws IOException {
        for (int index = 0; index < cases; index++) {
            writeBar(folder.resolve("data/" + site + "/images"), index, 100 + index);
            writeBar(folder.resolve("data/" + site + "/labels"), index, 255);
        }
    }

    private static void writeBar(Path parent, int index, int value) throws IOException {
        var picture = new BufferedImage(SIDE, SIDE, BufferedImage.TYPE_BYTE_GRAY);
        for (int x = 0; x < SIDE / 2 + index; x++) {
            for (int y = 0; y < SIDE; y++) {
                picture.getRaster().setSample(x, y, 0, value);
            }
        }
        Path file = Files.createDirectories(parent).resolve(index + ".png");
        assertThat(ImageIO.write(picture, "png", file.toFile())).isTrue();
    }

    private void train() throws IOException {
        Path runFile = Files.writeString(
                folder.resolve("small.json"),
                "{\"draft\": {\"size\": 16}, \"batchSize\": 2,"
                        + " \"generator\": {\"width\": 4}, \"discriminator\": {\"width\": 4}, \"segmentation\": {\"width\": 4}}");
        execute(
                Asyndgan.commandLine(),
                0,
                "train",
                "--data=" + folder.resolve("data"),
                "--run=audited",
                "--runs=" + folder.resolve("runs"),
                "--run-file=" + runFile,
                "--image-size=" + SIDE,
                "--mode=sync",
                "--steps=10",
                "--draft-steps=3",
                "--draft-unchecked",
                "--draft-site-steps=3",
                "--segmentation-steps=5",
                "--no-baselines",
                "--no-live",
                "--accept=all");
    }

    private String attack(int exitCode) {
        String runs = "--runs=" + folder.resolve("runs");
        return execute(Experiments.commandLine(), exitCode, "attack", "--run=audited", "--images=1", runs);
    }

    private static String execute(CommandLine command, int exitCode, String... arguments) {
        var output = new StringWriter();
        var out = new PrintWriter(output, true);
        assertThat(command.setOut(out).setErr(out).execute(arguments))
                .as(output::toString)
                .isEqualTo(exitCode);
        return output.toString();
    }

    private JsonNode numbers(Path run) throws IOException {
        return new ObjectMapper().readTree(run.resolve("audit.json").toFile());
    }

    /** An attack's AUC. */
    private static double number(JsonNode numbers, String site, String attack) {
        for (JsonNode curve : numbers.path(site).path("membership")) {
            if (curve.path("name").asText().equals(attack)) {
                return curve.required("auc").required("value").asDouble();
            }
        }
        throw new AssertionError("No attack " + attack + " on " + site + " in " + numbers);
    }

    private static List<String> inside(Path path) throws IOException {
        try (Stream<Path> entries = Files.list(path)) {
            return entries.map(entry -> entry.getFileName().toString()).sorted().toList();
        }
    }

    private static List<String> with(List<String> names, String... more) {
        List<String> all = new ArrayList<>(names);
        all.addAll(List.of(more));
        return all.stream().sorted().toList();
    }

    /** Holds out the last of mercy's seven and north's six cases; an audit needs at least two. */
    private static void markHeldOut(Path data, int samples) throws IOException {
        StringBuilder manifest = new StringBuilder("file,site,split\n");
        for (String site : new String[] {"mercy", "north"}) {
            int cases = site.equals("mercy") ? 7 : 6;
            for (int sample = 0; sample < cases; sample++) {
                manifest.append(sample)
                        .append(".png,")
                        .append(site)
                        .append(sample < cases - samples ? ",train\n" : ",test\n");
            }
        }
        Files.writeString(data.resolve("manifest.csv"), manifest);
    }
}
