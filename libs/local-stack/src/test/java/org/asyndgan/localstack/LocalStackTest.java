package org.asyndgan.localstack;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
class LocalStackTest {

    @TempDir
    private Path folder;

    @Test
    void refusesALowLimitOnOpenFiles() throws IOException {
        assertThat(preparedUnder(256)).contains("ADG-117", "256", "640", "ulimit -n");
    }

    @Test
    void acceptsTheUsualLimitOnOpenFiles() throws IOException {
        assertThat(preparedUnder(1024)).contains("stack prepared");
    }

    private String preparedUnder(int limit) throws IOException {
        Process process = new ProcessBuilder(
                        "sh",
                        "-c",
                        "ulimit -n " + limit + " && exec \"$@\"",
                        "sh",
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        Prepare.class.getName(),
                        folder.toString())
                .redirectErrorStream(true)
                .start();
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    static final class Prepare {

        private Prepare() {}

        public static void main(String[] arguments) {
            LocalStack.prepare(Path.of(arguments[0])).close();
            System.out.println("stack prepared");
        }
    }
}
