package org.asyndgan.lab.experiment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.asyndgan.cli.Asyndgan;
import org.asyndgan.lab.bench.Squares;
import org.asyndgan.protocol.RunSettings;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What we measure with {@code train} must be the run that a federation gets from {@code plan}. */
@Tag("long")
class SameRunFileTest {

    @TempDir
    Path folder;

    @Test
    void trainAndPlanWriteTheSameRunFileWhateverTheMachine() throws Exception {
        for (String site : List.of("mercy", "north")) {
            Path images = folder.resolve("data").resolve(site);
            Squares.write(images, 256, 7, new SplittableRandom(site.hashCode()));
            succeed(
                    "inspect",
                    "--generator-real-masks",
                    "--data=" + images,
                    "--profile=" + folder.resolve(site + ".json"));
        }

        Path planned = folder.resolve("planned.json");
        succeed("plan", folder + "/mercy.json", folder + "/north.json", "--out=" + planned, "--accept=all");
        String onOneCore = runFile("one/run", 1, "train", "--run=run", "--runs=one");
        String onManyCores = runFile("many/run", 32, "train", "--run=run", "--runs=many");

        assertThat(List.of(onOneCore, onManyCores)).containsOnly(Files.readString(planned));
        assertThat(RunSettings.fromJson(onOneCore).values())
                .containsEntry("image.size", 256)
                .containsEntry("steps", 800L + 500);
    }

    private static void succeed(String... arguments) {
        assertThat(Asyndgan.commandLine(arguments).execute(arguments)).isZero();
    }

    /** Starts a command in a JVM that sees this many cores, and kills it once it has written its run file. */
    private String runFile(String results, int cores, String... arguments) throws Exception {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-XX:ActiveProcessorCount=" + cores,
                "-cp",
                System.getProperty("java.class.path"),
                Asyndgan.class.getName()));
        command.addAll(List.of(arguments));
        command.addAll(List.of("--data=data", "--accept=all"));
        Path log = folder.resolve("command.log");
        Path file = folder.resolve(results).resolve("run.json");
        Process process = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            await().forever().until(() -> Files.exists(file) || !process.isAlive());
        } finally {
            List<ProcessHandle> children = process.descendants().toList();
            process.destroyForcibly().waitFor();
            children.forEach(ProcessHandle::destroyForcibly);
        }
        assertThat(file).as(Files.readString(log)).exists();
        return Files.readString(file);
    }
}
