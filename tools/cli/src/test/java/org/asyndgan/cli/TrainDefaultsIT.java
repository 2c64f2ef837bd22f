package org.asyndgan.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.nio.file.Files;
import java.nio.file.Path;
import org.asyndgan.cli.plan.RunFolder;
import org.asyndgan.cli.report.NnUNetIntegrity;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code train} for a few steps with the default networks and image size. */
class TrainDefaultsIT {

    @TempDir
    Path folder;

    @Test
    void defaultsFitTheWorkersMemoryAndProduceADataSet() throws Exception {
        TinyTraining.in(folder);

        TinyTraining.succeed(
                "train",
                "--data=" + folder.resolve("data"),
                "--run=defaults",
                "--runs=" + folder.resolve("runs"),
                "--image-size=128",
                "--steps=2",
                "--generator-samples=3",
                "--segmentation-steps=2",
                "--no-baselines",
                "--no-live",
                "--accept=all");

        // Every step waits for every site, however long that takes.
        assertThat(RunFolder.existing(folder.resolve("runs"), "defaults").run().values())
                .containsEntry("mode", "SYNC")
                .containsEntry("quorum", 0)
                .containsEntry("deadline", 0.0);
        JsonNode report = new ObjectMapper()
                .readTree(folder.resolve("runs/defaults/report.json").toFile());
        assertThat(report.get("sites").findValuesAsText("gradients")).containsExactly("2", "2");
        assertThat(report.get("sites").findValues("bytesOut")).hasSize(2).allMatch(bytes -> bytes.asLong() > 0);
        assertThat(report.get("sites").findValuesAsText("actual")).containsExactly("0.5", "0.5");
        assertThat(report.at("/training/generator/parameters").asLong()).isPositive();
        assertThat(NnUNetIntegrity.verify(folder.resolve("runs/defaults/synthetic")))
                .hasSize(3);
        assertThat(Files.readString(folder.resolve("runs/defaults/report.html")))
                .contains("nnUNetv2_train", "planned share", "50.0 %");
    }
}
