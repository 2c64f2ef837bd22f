package org.asyndgan.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import javax.imageio.ImageIO;

/** Runs {@code asyndgan train} on two sites of small images, with minimal steps and feature maps. */
public record TinyTraining(Path folder) {

    static final int SIDE = 32;

    /** Writes the images into {@code data}. */
    public static TinyTraining in(Path folder) throws IOException {
        TinyTraining run = new TinyTraining(folder);
        for (String site : new String[] {"mercy", "north"}) {
            for (int index = 0; index < 6; index++) {
                run.write(site, index);
            }
        }
        Files.writeString(
                folder.resolve("small.json"),
                "{\"draft\": {\"size\": 16}, \"batchSize\": 2,"
                        + " \"generator\": {\"width\": 4}, \"discriminator\": {\"width\": 4}, \"segmentation\": {\"width\": 4}}");
        return run;
    }

    void write(String site, int index) throws IOException {
        write(site, "images", index, 100 + index);
        write(site, "labels", index, 255);
    }

    private void write(String site, String kind, int index, int value) throws IOException {
        BufferedImage picture = new BufferedImage(SIDE, SIDE, BufferedImage.TYPE_BYTE_GRAY);
        for (int x = 0; x < SIDE / 2 + index; x++) {
            for (int y = 0; y < SIDE; y++) {
                picture.getRaster().setSample(x, y, 0, value);
            }
        }
        Path file = folder.resolve("data").resolve(site).resolve(kind).resolve(index + ".png");
        Files.createDirectories(file.getParent());
        assertThat(ImageIO.write(picture, "png", file.toFile())).isTrue();
    }

    Path runs() {
        return folder.resolve("runs");
    }

    /** Trains, and fails with the command's output if it does not succeed. */
    void train(String run, String... more) {
        String[] arguments = {
            "train",
            "--data=" + folder.resolve("data"),
            "--run=" + run,
            "--runs=" + runs(),
            "--image-size=" + SIDE,
            "--steps=10",
            "--run-file=" + folder.resolve("small.json"),
            "--draft-unchecked",
            "--draft-site-steps=3",
            "--segmentation-steps=5"
        };
        succeed(Stream.concat(Stream.of(arguments), Stream.of(more)).toArray(String[]::new));
    }

    /** Runs a command that must succeed; a failure includes its output. */
    public static void succeed(String... arguments) {
        StringWriter output = new StringWriter();
        assertThat(execute(output, arguments))
                .as(() -> "exit code of " + List.of(arguments) + ", which printed\n" + output)
                .isZero();
    }

    /** Runs a command that must succeed, and returns the lines that it printed to standard output. */
    public static List<String> printedBy(String... arguments) {
        PrintStream console = System.out;
        var printed = new ByteArrayOutputStream();
        System.setOut(new PrintStream(printed, true, StandardCharsets.UTF_8));
        try {
            succeed(arguments);
        } finally {
            System.setOut(console);
            console.print(printed.toString(StandardCharsets.UTF_8));
        }
        return printed.toString(StandardCharsets.UTF_8).lines().toList();
    }

    /** Runs a command that must fail, and returns its output. */
    public static String refused(String... arguments) {
        StringWriter output = new StringWriter();
        assertThat(execute(output, arguments))
                .as(() -> "exit code of " + List.of(arguments) + ", which printed\n" + output)
                .isEqualTo(1);
        return output.toString();
    }

    private static int execute(StringWriter output, String... arguments) {
        int code = Asyndgan.commandLine(arguments)
                .setOut(new PrintWriter(output, true))
                .setErr(new PrintWriter(output, true))
                .execute(arguments);
        System.out.print(output);
        return code;
    }
}
