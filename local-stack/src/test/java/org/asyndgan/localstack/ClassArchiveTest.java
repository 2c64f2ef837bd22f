package org.asyndgan.localstack;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClassArchiveTest {

    @TempDir
    Path folder;

    @Test
    void letsAChildMapItsLibraries() throws IOException {
        ClassArchive archive = ClassArchive.ofRegistry();
        List<String> command = new ArrayList<>(List.of(System.getProperty("java.home") + "/bin/java"));
        command.addAll(archive.flags());
        command.addAll(List.of(
                "-Xlog:class+load", "-cp", archive.classPath(), "--dry-run", "io.quarkus.runner.GeneratedMain"));

        byte[] loaded = new ProcessBuilder(command).start().getInputStream().readAllBytes();

        assertThat(new String(loaded, StandardCharsets.UTF_8)).contains("GeneratedMain source: shared objects file");
    }

    @Test
    void putsTheArchivedJarsFirst() {
        var archive = new ClassArchive(folder, "libraries", List.of("a.jar"), List.of("classes", "a.jar"));

        assertThat(archive.classPath()).isEqualTo("a.jar:classes");
    }

    @Test
    void givesNoFlagsIfItCannotBeWritten() throws IOException {
        Path noFolder = Files.createFile(folder.resolve("file"));

        assertThat(new ClassArchive(noFolder, "libraries", List.of("a.jar"), List.of()).flags())
                .isEmpty();
    }
}
