package org.asyndgan.discriminator.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.asyndgan.base.CodedException;
import org.asyndgan.worker.setting.WorkerArguments;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DryRunTest {

    private static final Path SAMPLES = Path.of("../samples/nuclei/fluorescence-a");

    @TempDir
    Path folder;

    @Test
    void saysWhatIsSentBesideWhatIsUsual() {
        String summary = run(Map.of("asyndgan.site.send-real-scores", true));

        assertThat(summary)
                .contains("; manifest.csv does not name a patient for each.")
                .contains("It also sends the losses", "send-real-scores")
                .contains(
                        "Neither its images nor its masks are protected by differential privacy (no privacy-epsilon)");
    }

    @Test
    void repeatsTheIdsAndBeginsNoRun() throws IOException {
        run(Map.of());
        List<String> first = files("leaves/masks");
        Files.move(folder.resolve("leaves"), folder.resolve("first"));
        run(Map.of());

        assertThat(files("leaves/masks")).isEqualTo(first);
        assertThat(files("state")).containsExactly("site-mercy.secret");
    }

    @Test
    void refusesAFolderThatHoldsSomething() throws IOException {
        Path there = Files.createDirectories(folder.resolve("leaves"));
        Files.writeString(there.resolve("older.png"), "");

        assertThatThrownBy(() -> run(Map.of()))
                .isInstanceOf(CodedException.class)
                .hasMessageContainingAll(there.toString(), "not empty", "--dry-run", "ADG-424");
    }

    @Test
    void saysThatTheFolderCannotBeWritten() throws IOException {
        Files.writeString(folder.resolve("leaves"), "in the way");

        assertThatThrownBy(() -> run(Map.of()))
                .isInstanceOf(CodedException.class)
                .hasMessageStartingWith("Folder " + folder.resolve("leaves") + " of the dry run cannot be written: ")
                .hasMessageContainingAll("--dry-run", "ADG-424");
    }

    private String run(Map<String, Object> more) {
        Map<String, Object> settings = new HashMap<>(Map.of(
                "asyndgan.site.name",
                "mercy",
                "asyndgan.site.data",
                SAMPLES.toString(),
                "asyndgan.state",
                folder.resolve("state").toString()));
        settings.putAll(more);
        return DiscriminatorWorker.dryRun(
                new WorkerArguments(settings, Map.of(), UnaryOperator.identity()), folder.resolve("leaves"));
    }

    private List<String> files(String under) throws IOException {
        try (Stream<Path> files = Files.list(folder.resolve(under))) {
            return files.map(file -> file.getFileName().toString()).sorted().toList();
        }
    }
}
