package org.asyndgan.cli.progress;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

class LogFileTest {

    @Test
    void aChildProcessFindsItsLogConfigurationAndFile() throws IOException {
        assertThat(configuration(LogFile.ofChild().get(0))).contains("<configuration");

        var inForeground = LogFile.ofChild(Path.of("runs", "first", "logs", "replay.log"));
        String[] file = inForeground.get(1).substring("-D".length()).split("=", 2);
        assertThat(configuration(inForeground.get(0))).contains("<defaultValue>${" + file[0] + ":-");
        assertThat(file[1])
                .isEqualTo(Path.of("runs", "first", "logs", "replay.log").toString());
    }

    @Test
    void aWorkersLogAndItsNewFolderAreOwnerOnly(@TempDir Path folder) throws IOException {
        Path log = folder.resolve("state/site.log");

        LogFile.createPrivate(log);

        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(log)))
                .isEqualTo("rw-------");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(log.getParent())))
                .isEqualTo("rwx------");
    }

    @Test
    void aThreadLogsToItsOwnFile(@TempDir Path folder) throws Exception {
        LogFile.at(folder.resolve("command.log"));
        Logger log = LoggerFactory.getLogger(LogFileTest.class);

        Thread.ofPlatform()
                .start(() -> {
                    LogFile.ofThisThread(folder.resolve("site.log"));
                    log.info("of the site");
                })
                .join();
        log.info("of the command");

        assertThat(folder.resolve("site.log")).content().contains("of the site").doesNotContain("of the command");
        assertThat(folder.resolve("command.log")).content().contains("of the command");
    }

    private static String configuration(String argument) throws IOException {
        String resource = argument.substring("-Dlogback.configurationFile=".length());
        try (InputStream in = LogFileTest.class.getClassLoader().getResourceAsStream(resource)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
