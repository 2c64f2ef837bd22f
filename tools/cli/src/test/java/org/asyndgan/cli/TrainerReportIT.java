package org.asyndgan.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.asyndgan.cli.plan.RunFolder;
import org.asyndgan.localstack.LocalStack;
import org.asyndgan.runtime.checkpoint.NetworkFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What can be done with a run that has ended: an export, and a hospital's own segmentation trainer. */
@Tag("long")
class TrainerReportIT {

    @TempDir
    Path folder;

    @Test
    void reportsTheScoreAlsoAfterARestart() throws IOException {
        TinyTraining tiny = TinyTraining.in(folder);
        tiny.train("first", "--mode=sync", "--no-baselines", "--no-live");
        Path exported = folder.resolve("generator.safetensors");
        Path generator = RunFolder.existing(tiny.runs(), "first").stateOf("generator");
        TinyTraining.succeed("export", "--average", "--state=" + generator, "--out=" + exported);
        assertThat(NetworkFile.read(exported).metadata()).containsKeys("site-code.mercy", "site-code.north");

        Path state = folder.resolve("state/first/segmenter");
        try (LocalStack stack = LocalStack.open(tiny.runs().resolve("first"))) {
            segment(stack);

            JsonNode scores = scores(state);
            assertThat(scores).extracting(uNet -> uNet.get("name").asText()).containsExactly("asyndgan");
            assertThat(scores.get(0).at("/score/patients").asInt()).isEqualTo(6);
            assertThat(Files.readString(state.resolve("report.html")))
                    .contains(">synthetic<")
                    .doesNotContain("What each site contributed", "{{");
            assertThat(state.resolve("network.safetensors")).exists();
            Files.delete(state.resolve("report.html"));

            segment(stack);

            assertThat(state.resolve("report.html")).exists();
            assertThat(scores(state)).isEqualTo(scores);
        }
    }

    private void segment(LocalStack stack) {
        TinyTraining.succeed(
                "segment",
                "--run=first",
                "--brokers=" + stack.broker().bootstrapServers(),
                "--registry=" + stack.registry().url(),
                "--http-port=0",
                "--test=" + folder.resolve("data/mercy"),
                "--state=" + folder.resolve("state"));
    }

    private static JsonNode scores(Path state) throws IOException {
        return new ObjectMapper()
                .readTree(state.resolve("report.json").toFile())
                .get("scores");
    }
}
