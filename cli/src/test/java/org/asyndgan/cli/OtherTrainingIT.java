package org.asyndgan.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import javax.imageio.ImageIO;
import org.asyndgan.kafka.SharedStack;
import org.asyndgan.kafka.link.RunAdmin;
import org.asyndgan.kafka.log.LinkSettings;
import org.asyndgan.localstack.LocalStack;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.runtime.StateFolder;
import org.asyndgan.runtime.checkpoint.Snapshot;
import org.asyndgan.runtime.checkpoint.SnapshotFolder;
import org.asyndgan.runtime.checkpoint.TrainingIdentity;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A worker whose snapshots belong to another training ends and leaves them as they are. */
@Tag("long")
@Tag("runs")
class OtherTrainingIT {

    private static final int SIDE = 32;
    private static final RunSettings RUN =
            RunSettings.DEFAULT.with("name", "third").with("image.size", SIDE);

    private static final LocalStack STACK = SharedStack.stack();

    @TempDir
    Path folder;

    @BeforeAll
    static void opensTheRun() {
        RunAdmin.open(
                LinkSettings.plain(
                        STACK.broker().bootstrapServers(), STACK.registry().url()),
                RUN,
                List.of(new SiteId("mercy")));
    }

    @BeforeEach
    void writesADataSet() throws IOException {
        for (int index = 0; index < 6; index++) {
            write("images", index, 100 + index);
            write("labels", index, 255);
        }
    }

    @Test
    void aGenerator() throws IOException {
        refuses("generator", "generator", "--sites=mercy");
    }

    @Test
    void aSite() throws IOException {
        refuses(
                "site",
                "site-mercy",
                "--name=mercy",
                "--approval=DANGEROUSLY_UNCHECKED",
                "--data=" + folder.resolve("data/mercy"));
    }

    @Test
    void aSegmentationTrainer() throws IOException {
        refuses("segment", "segmenter");
    }

    private void refuses(String worker, String role, String... more) throws IOException {
        Path state = StateFolder.open(folder.resolve("state/third").resolve(role), RUN);
        TrainingIdentity then = TrainingIdentity.of(RUN.with("seed", 99), role.replace('-', ' '));
        new SnapshotFolder(state, then, warning -> {}).save(7, Snapshot.of(Map.of()));
        Map<Path, String> before = files(state);

        String output = start(worker, more);

        assertThat(output).contains(state.toString(), "seed was 99 and is now " + RUN.seed(), "(ADG-306)");
        assertThat(files(state)).isEqualTo(before);
    }

    private String start(String worker, String... more) {
        String[] arguments = {
            worker,
            "--run=third",
            "--brokers=" + STACK.broker().bootstrapServers(),
            "--registry=" + STACK.registry().url(),
            "--state=" + folder.resolve("state")
        };
        PrintStream screen = System.err;
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        System.setErr(new PrintStream(output, true, StandardCharsets.UTF_8));
        try {
            int code = Asyndgan.commandLine()
                    .execute(
                            Stream.concat(Stream.of(arguments), Stream.of(more)).toArray(String[]::new));
            assertThat(code).isEqualTo(1);
        } finally {
            System.setErr(screen);
        }
        return output.toString(StandardCharsets.UTF_8);
    }

    private static Map<Path, String> files(Path folder) throws IOException {
        Map<Path, String> contents = new TreeMap<>();
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                contents.put(file, HexFormat.of().formatHex(Files.readAllBytes(file)));
            }
        }
        return contents;
    }

    private void write(String kind, int index, int value) throws IOException {
        BufferedImage picture = new BufferedImage(SIDE, SIDE, BufferedImage.TYPE_BYTE_GRAY);
        for (int x = 0; x < SIDE / 2 + index; x++) {
            for (int y = 0; y < SIDE; y++) {
                picture.getRaster().setSample(x, y, 0, value);
            }
        }
        Path file = folder.resolve("data/mercy").resolve(kind).resolve(index + ".png");
        Files.createDirectories(file.getParent());
        assertThat(ImageIO.write(picture, "png", file.toFile())).isTrue();
    }
}
