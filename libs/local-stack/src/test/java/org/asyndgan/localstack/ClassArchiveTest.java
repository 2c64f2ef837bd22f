package org.asyndgan.localstack;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClassArchiveTest {

    @TempDir
    Path folder;

    @Test
    @Tag("long")
    void letsAChildMapItsLibrariesOnceItIsMade() throws Exception {
        ClassArchive archive = ofKafkaClients();
        assertThat(archive.flags()).isEmpty();
        archive.make();
        List<String> command = new ArrayList<>(List.of(System.getProperty("java.home") + "/bin/java"));
        command.addAll(archive.flags());
        command.addAll(
                List.of("-Xlog:class+load", "-cp", archive.classPath(), "--dry-run", TopicPartition.class.getName()));

        byte[] loaded = new ProcessBuilder(command).start().getInputStream().readAllBytes();

        assertThat(new String(loaded, StandardCharsets.UTF_8)).contains("TopicPartition source: shared objects file");
    }

    @Test
    void leavesNoPartialFileWhenItIsCancelled() throws Exception {
        Thread making = new Thread(ofKafkaClients()::make);
        making.start();
        while (making.isAlive() && !Files.exists(folder.resolve("libraries.log"))) {
            Thread.onSpinWait();
        }

        making.interrupt();
        making.join();

        assertThat(folder.toFile().list()).containsExactly("libraries.log");
    }

    private ClassArchive ofKafkaClients() throws Exception {
        var jar = TopicPartition.class.getProtectionDomain().getCodeSource().getLocation();
        return new ClassArchive(folder, List.of(Path.of(jar.toURI()).toString()), List.of());
    }

    @Test
    void putsTheArchivedJarsFirst() {
        var archive = new ClassArchive(folder, List.of("a.jar"), List.of("classes", "a.jar"));

        assertThat(archive.classPath()).isEqualTo("a.jar:classes");
    }

    @Test
    void givesNoFlagsIfItCannotBeWritten() throws IOException {
        Path noFolder = Files.createFile(folder.resolve("file"));

        var archive = new ClassArchive(noFolder, List.of("a.jar"), List.of());

        archive.make();

        assertThat(archive.flags()).isEmpty();
    }
}
