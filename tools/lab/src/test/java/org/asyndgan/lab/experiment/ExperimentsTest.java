package org.asyndgan.lab.experiment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExperimentsTest {

    @TempDir
    Path folder;

    @Test
    void refusesRunsThatItHasNotStarted() throws IOException {
        Files.writeString(Files.createDirectories(folder.resolve("demo")).resolve("report.html"), "");

        assertThat(Lab.run(1, "quality", "--data=DATA", "--run=demo", "--runs=" + folder))
                .contains("ADG-702", "--runs", "this build");
    }

    @Test
    void asksForMonaiBeforeItTrains() {
        System.setProperty(Monai.PYTHON_VARIABLE, folder.resolve("no-python").toString());
        try {
            assertThat(Lab.run(1, "quality", "--data=DATA", "--run=demo", "--runs=" + folder))
                    .contains("micromamba create", "MONAI_PYTHON", "--seeds 0");
            assertThat(folder.resolve("demo")).doesNotExist();
        } finally {
            System.clearProperty(Monai.PYTHON_VARIABLE);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "quality --generator-samples=2, need --stages",
        "quality --stages=DRAFT --data=DATA, leave out --data",
        "attack --on=masks, either --run or --data",
        "attack --on=weights --run=r --image-size=32, has its own --image-size"
    })
    void rejectsOptionsThatDoNotFitTogether(String line, String message) {
        assertThat(Lab.run(1, line.split(" ", -1))).contains(message);
    }

    @Test
    void theHelpFitsFortyLines() {
        assertThat(Experiments.commandLine().getSubcommands().values())
                .allMatch(command -> command.getUsageMessage().lines().count() <= 40);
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
