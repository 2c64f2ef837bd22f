package org.asyndgan.lab.attack;

import static org.assertj.core.api.Assertions.assertThat;

import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import javax.imageio.ImageIO;
import org.asyndgan.cli.Asyndgan;
import org.asyndgan.lab.bench.Squares;
import org.asyndgan.lab.experiment.Lab;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code asyndgan attack} on a tiny run, and on data alone. */
@Tag("long")
@Tag("lab")
class AttackCommandIT {

    private static final int SIDE = 32;

    @TempDir
    Path folder;

    @Test
    void attacksEachSiteAndWritesNothing() throws Exception {
        // Only mercy has the five training patients that a denoiser needs.
        writeSite("mercy", 7);
        writeSite("north", 6);
        writeTextures(folder.resolve("data/mercy/images"), 7);
        markHeldOut(folder.resolve("data"));
        train();
        Path path = folder.resolve("runs/audited");
        List<String> before = inside(path);

        for (String site : List.of("mercy", "north")) {
            assertThat(Lab.rows(attack(0, "gradients", site)).stream().skip(2))
                    .hasSize(8)
                    .allSatisfy(
                            row -> assertThat(Double.parseDouble(row.get(1))).isBetween(-1.0, 1.0));
        }
        String ofDenoiser = attack(0, "denoiser", "mercy");
        assertThat(ofDenoiser).containsPattern("denoiser, relative to a weak one +\\| +(0\\.\\d+|1\\.000)");
        assertThat(Lab.rows(ofDenoiser.substring(ofDenoiser.lastIndexOf("\n\n|"))))
                .hasSize(2 + 9);
        assertThat(attack(1, "denoiser", "north")).contains("Not attacked", "no denoiser");
        assertThat(inside(path)).isEqualTo(before);

        Path list = path.resolve("data/mercy/file-list.json");
        Files.writeString(list, Files.readString(list).replaceFirst("\"TEST\"", "\"TRAIN\""));

        assertThat(attack(1, "denoiser,gradients", "mercy")).contains("Not attacked", "2 test images");
    }

    @Test
    void averagesEachAttackOnMasksOverFiveSplits() {
        assertThat(Lab.run(0, "attack", "--on=masks", "--data=../../samples/nuclei/tissue", "--image-size=32"))
                .contains("as a lesion (score ")
                .containsPattern("labels, aligned: span +\\| +0\\.\\d\\d +\\|.*\\| +5 +\\|")
                .contains("labels, upright: best");
    }

    @Test
    void countsFalseAlarmsAndFoundCopies() {
        Squares.write(folder.resolve("noisy/a"), 64, 10, new SplittableRandom(1));
        Squares.write(folder.resolve("noisy/b"), 64, 10, new SplittableRandom(2));
        // The third site has the second one's images, so these two are no strangers.
        Squares.write(folder.resolve("noisy/c"), 64, 10, new SplittableRandom(2));

        assertThat(copiesAt("a"))
                .containsPattern("draft \\d+ 0 [1-9]\\d* .*\\) 0 100")
                .containsPattern("data set \\d+ 0 [1-9]\\d+ ")
                .containsPattern(" 0 of \\d+ images are nearly empty");
        assertThat(copiesAt("b")).containsPattern("refiner .*\\) 100 ").containsPattern("data set \\d+ [1-9]");
    }

    @Test
    void countsFalseAndFoundMismatchesOfIntensities() {
        String table = Lab.run(0, "attack", "--on=medians", "--data=../../samples/nuclei/tissue");

        assertThat(table.replaceAll("[| ]+", " ")).containsPattern(" 20 20 0.0 % .* 100.0 % \n");
    }

    private String copiesAt(String site) {
        return Lab.run(
                        0,
                        "attack",
                        "--on=copies",
                        "--data=" + folder.resolve("noisy"),
                        "--site=" + site,
                        "--strangers=500")
                .replaceAll("[| ]+", " ");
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
                folder.resolve("small-draft.json"),
                "{\"draft\": {\"size\": 16}, \"batchSize\": 2,"
                        + " \"generator\": {\"width\": 4}, \"discriminator\": {\"width\": 4}, \"segmentation\": {\"width\": 4}}");
        String[] train = {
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
            "--accept=all"
        };
        assertThat(Asyndgan.commandLine(train).execute(train)).isZero();
    }

    private String attack(int exitCode, String parts, String site) {
        return Lab.run(
                exitCode,
                "attack",
                "--runs=" + folder.resolve("runs"),
                "--run=audited",
                "--images=1",
                "--on=" + parts,
                "--site=" + site);
    }

    private static List<String> inside(Path path) throws IOException {
        try (Stream<Path> entries = Files.list(path)) {
            return entries.map(entry -> entry.getFileName().toString()).sorted().toList();
        }
    }

    /** Holds out the last of mercy's seven and north's six cases; an audit needs at least two. */
    private static void markHeldOut(Path data) throws IOException {
        StringBuilder manifest = new StringBuilder("file,site,split\n");
        for (String site : new String[] {"mercy", "north"}) {
            int cases = site.equals("mercy") ? 7 : 6;
            for (int sample = 0; sample < cases; sample++) {
                manifest.append(sample)
                        .append(".png,")
                        .append(site)
                        .append(sample < cases - 2 ? ",train\n" : ",test\n");
            }
        }
        Files.writeString(data.resolve("manifest.csv"), manifest);
    }
}
