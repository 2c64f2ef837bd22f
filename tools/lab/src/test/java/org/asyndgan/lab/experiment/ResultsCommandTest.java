package org.asyndgan.lab.experiment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ResultsCommandTest {

    @TempDir
    Path folder;

    @Test
    void refusesRunsThatItHasNotStarted() throws IOException {
        Files.writeString(Files.createDirectories(folder.resolve("demo")).resolve("report.html"), "");
        var errors = new StringWriter();

        int status = Experiments.commandLine()
                .setErr(new PrintWriter(errors, true))
                .execute("results", "--only=demo", "--runs=" + folder);

        assertThat(status).isNotZero();
        assertThat(errors.toString()).contains("ADG-702", "--runs", "this build");
    }

    @Test
    void resumesOnlyWithTheBuildThatStartedTheRuns() throws IOException {
        Path jar = Files.writeString(folder.resolve("nn.jar"), "one version");
        Path runs = folder.resolve("runs");
        BuildStamp.of(List.of(jar)).claim(runs);
        Files.createDirectory(runs.resolve("demo"));

        BuildStamp.of(List.of(Files.copy(jar, folder.resolve("moved.jar")))).claim(runs);

        Files.writeString(jar, "the next version");
        assertThatThrownBy(() -> BuildStamp.of(List.of(jar)).claim(runs)).hasMessageContaining("ADG-702");
    }
}
