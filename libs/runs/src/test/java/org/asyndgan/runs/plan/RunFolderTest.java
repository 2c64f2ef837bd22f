package org.asyndgan.runs.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.asyndgan.base.CodedException;
import org.asyndgan.protocol.RunSettings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunFolderTest {

    @TempDir
    private Path runs;

    @Test
    void explainsHowToRepeatARunThatWasKilledBeforeItWasPlanned() {
        RunFolder.create(runs, "first");

        assertThatThrownBy(() -> RunFolder.existing(runs, "first")).hasMessageContaining("without --resume");
        assertThat(RunFolder.create(runs, "first").path()).exists();
    }

    @Test
    void refusesTheNameOfAStartedRunAndExplainsHowToResume() {
        RunFolder.create(runs, "first").markBegun();

        assertThatThrownBy(() -> RunFolder.create(runs, "first"))
                .isInstanceOf(CodedException.class)
                .hasMessageContainingAll(runs.resolve("first").toString(), "--run first-2", "--resume", "ADG-702");
    }

    @Test
    void refusesOtherSettingsWithAdviceThatWorks() {
        RunSettings run = RunSettings.DEFAULT.with("name", "first");
        LocalSettings local = new LocalSettings("data", List.of("255=1"), Scoring.ALL_REAL, Map.of());
        RunFolder folder = RunFolder.create(runs, "first");
        folder.keep(run, local);
        folder.markBegun();

        folder.requireUnchanged(run, local);
        assertThatThrownBy(() ->
                        folder.requireUnchanged(run, new LocalSettings("data", List.of(), Scoring.ALL_REAL, Map.of())))
                .hasMessageContaining("labelMap [255=1], not []");
        assertThatThrownBy(() -> folder.requireUnchanged(run.with("learningRate", 0.002), local))
                .hasMessageContainingAll("learningRate 5.0E-4, not 0.002", "--run first-2", "ADG-702");
        assertThat(RunFolder.create(runs, "first-2").path()).isDirectory();
        assertThatThrownBy(() -> RunFolder.existing(runs, "third")).hasMessageEndingWith("(ADG-130)");
    }

    @Test
    void replacesARunThatFailedBeforeItsFirstStep() throws IOException {
        RunFolder failed = RunFolder.create(runs, "first");
        failed.keep(RunSettings.DEFAULT, new LocalSettings("data", List.of(), Scoring.ALL_REAL, Map.of()));
        Files.createFile(
                Files.createDirectories(failed.stateOf("generator")).resolve("snapshot-000000000000.safetensors"));
        Files.createDirectories(failed.path().resolve("broker"));
        Files.writeString(failed.log("generator"), "it failed");

        RunFolder fresh = RunFolder.create(runs, "first");

        assertThat(fresh.log("generator")).doesNotExist();
        assertThat(fresh.settings()).doesNotExist();
    }

    @Test
    void keepsAFolderThatHoldsSomethingElse() throws IOException {
        Files.createDirectories(runs.resolve("first"));
        Files.writeString(runs.resolve("first/thesis.txt"), "years of work");

        assertThatThrownBy(() -> RunFolder.create(runs, "first")).hasMessageEndingWith("(ADG-702)");

        assertThat(runs.resolve("first/thesis.txt")).exists();
    }

    @Test
    void keepsAUsersFolderThatLooksLikeAFailedRun() throws IOException {
        Path images = Files.createDirectories(runs.resolve("study/data/mercy/images"));

        assertThatThrownBy(() -> RunFolder.create(runs, "study")).hasMessageEndingWith("(ADG-702)");

        assertThat(images).exists();
    }

    @Test
    void refusesAFileForTheFolderOfRuns() throws IOException {
        Path file = Files.createFile(runs.resolve("file"));

        assertThatThrownBy(() -> RunFolder.create(file, "first"))
                .hasMessageContainingAll(file + " is a file", "--runs", "ADG-624");
    }

    @Test
    void refusesAPathThatKafkaWouldSplit() {
        assertThatThrownBy(() -> RunFolder.create(runs.resolve("a,b"), "first"))
                .hasMessageContainingAll("comma", "--runs", "ADG-624");
    }

    @Test
    void findsTheLatestGeneratedName() throws IOException {
        assertThat(RunFolder.latestName(runs, "demo")).isEqualTo("demo");

        Files.createDirectories(runs.resolve("demo"));
        Files.createDirectories(runs.resolve("demo-2"));

        assertThat(RunFolder.latestName(runs, "demo")).isEqualTo("demo-2");
        assertThat(RunFolder.freeName(runs, "demo")).isEqualTo("demo-3");
    }
}
