package org.asyndgan.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.runs.plan.LocalSettings;
import org.asyndgan.runs.plan.RunFolder;
import org.asyndgan.runs.plan.Scoring;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DatasetWarningsTest {

    private static final String LOG = """
            2026-12-01 10:00:00.000 WARN  Telemetry Stalled step=0 reason=All sites are paused.
            2026-12-01 10:00:01.000 WARN  Telemetry DatasetWarning step=0 reason=Warning: site a has no denoiser.
            """;

    @TempDir
    private Path runs;

    @Test
    void aResumedRunHasTheStoredWarnings() throws IOException {
        RunFolder folder = folderOf(RunSettings.DEFAULT);
        assertThat(new DatasetWarnings(folder).read()).isEmpty();

        new DatasetWarnings(folder).write(List.of("Too small.", "Too few."));

        assertThat(new DatasetWarnings(folder).read()).containsExactly("Too small.", "Too few.");
    }

    @Test
    void aRunOfFormat2HasThemInItsLog() throws IOException {
        Path file = Path.of("../libs/protocol/src/test/resources/org/asyndgan/protocol/run-of-format-2.json");
        RunFolder folder = folderOf(RunSettings.fromStoredJson(file, Files.readString(file)));

        assertThat(new DatasetWarnings(folder).read()).containsExactly("Warning: site a has no denoiser.");
    }

    private RunFolder folderOf(RunSettings run) throws IOException {
        RunFolder folder = RunFolder.create(runs, run.name());
        folder.keep(run, new LocalSettings("data", List.of(), Scoring.SYNTHETIC_ONLY, Map.of()));
        Files.writeString(folder.log("generator"), LOG);
        return folder;
    }
}
