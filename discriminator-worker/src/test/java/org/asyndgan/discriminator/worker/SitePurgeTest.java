package org.asyndgan.discriminator.worker;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.asyndgan.discriminator.approval.AuditLog;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SitePurgeTest {

    private final List<String> lines = new ArrayList<>();

    @TempDir
    Path state;

    @Test
    void removesAnEvaluationAndADryRunThatAreNamedAfterTheirRuns() throws IOException {
        List<Path> files = List.of(
                write("first/site-mercy/network.safetensors"),
                write("first/site-mercy/run.json"),
                write("first/results/" + SitePurge.MARKER),
                write("first/results/settings.json"),
                write("second/" + SitePurge.MARKER),
                write("second/site-mercy/network.safetensors"),
                write("second/never-sent/reconstruction-1.png"));

        purge();

        assertThat(files).noneMatch(Files::exists);
    }

    @ParameterizedTest
    @CsvSource({
        "annotations, masks.json",
        "letters, never-sent/a.txt",
        "study/results, settings.json",
        "data/site-mercy, images/1.png"
    })
    void keepsAndNamesAFolderThatOnlyLooksLikeItsOwn(String folder, String name) throws IOException {
        Path file = write(folder + "/" + name);

        purge();

        assertThat(file).exists();
        assertThat(lines).anyMatch(line -> line.startsWith("Kept " + state.resolve(folder) + ":"));
    }

    @Test
    void namesTheRealImagesThatItKeeps() throws IOException {
        Path report = write("evaluation/report.html");
        Path trainer = write("first/segmenter/rounds.json").getParent();

        purge();

        for (Path kept : List.of(report, trainer)) {
            assertThat(kept).exists();
            assertThat(lines).anyMatch(line -> line.startsWith("Kept " + kept + ":") && line.contains("real images"));
        }
    }

    private void purge() {
        SitePurge.run(new AuditLog(state, "mercy"), "Ada", lines::add);
    }

    private Path write(String name) throws IOException {
        Path file = state.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, "");
    }
}
