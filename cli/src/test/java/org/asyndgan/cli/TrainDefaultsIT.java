package org.asyndgan.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.asyndgan.base.format.Json;
import org.asyndgan.runs.dataset.NnUNetIntegrity;
import org.asyndgan.runs.plan.RunFolder;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Runs {@code train} for a few steps with the default networks and image size. */
class TrainDefaultsIT {

    @TempDir
    Path folder;

    @Test
    @Tag("long")
    @Tag("runs")
    void defaultsFitTheWorkersMemoryAndProduceADataSet() throws Exception {
        TinyTraining.in(folder);

        List<String> lines = TinyTraining.printedBy(
                "train",
                "--data=" + folder.resolve("data"),
                "--run=defaults",
                "--runs=" + folder.resolve("runs"),
                "--image-size=128",
                "--steps=6",
                "--draft-steps=2",
                "--generator-samples=3",
                "--segmentation-steps=2",
                "--segmentation-rounds=1",
                "--draft-unchecked",
                "--draft-site-steps=2",
                "--accept=all");

        assertThat(RunFolder.existing(folder.resolve("runs"), "defaults").run().values())
                .containsEntry("mode", "ASYNC")
                .containsEntry("quorum", 0)
                .containsEntry("deadline", 0.0);
        JsonNode report =
                Json.MAPPER.readTree(folder.resolve("runs/defaults/report.json").toFile());
        assertThat(report.get("scores"))
                .extracting(uNet -> uNet.get("name").asString())
                .containsExactly("synthetic", "final", "real-all");
        assertThat(NnUNetIntegrity.verify(folder.resolve("runs/defaults/synthetic")))
                .hasSize(3);
        assertThat(Files.readString(folder.resolve("runs/defaults/synthetic/README.md")))
                .contains("planned share", "50.0 %");

        RunFolder run = RunFolder.existing(folder.resolve("runs"), "defaults");
        Path dataset = run.path().resolve("synthetic");
        assertThat(Files.getLastModifiedTime(dataset.resolve("dataset.json")))
                .isLessThan(Files.getLastModifiedTime(run.stateOf("segmenter").resolve("network.safetensors")));
        assertThat(dataset.resolve("README.md")).content().doesNotContain("Not evaluated", "HD95");
        assertThat(String.join("\n", lines))
                .containsSubsequence(
                        "The data set is written", "Median intensities", "MISMATCH", "Scoring the data set")
                .doesNotContain("...", "| ---");
        assertThat(run.path().resolve("patients.csv")).content().contains("HD95", ",real-all,");
        List<String> ending = lines.subList(lines.lastIndexOf("") + 1, lines.size());
        assertThat(ending).noneMatch(line -> line.contains("site's")).hasSizeLessThanOrEqualTo(15);
        assertThat(String.join("\n", ending))
                .containsSubsequence(
                        "synthetic images only",
                        "the final model",
                        "all real images",
                        dataset.toString(),
                        run.report().toString(),
                        "poor for most sites");
    }
}
