package org.asyndgan.nn.torch;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.asyndgan.nn.backend.Engine;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
class BundledLibrariesTest {

    @Test
    void theFirstStartLoadsNothingFromAnotherPyTorch(@TempDir Path cache, @TempDir Path otherPyTorch) throws Exception {
        Path jdk = Path.of(System.getProperty("java.home"));
        // Any shared library can stand in for another PyTorch's, because the linker finds it by its file name.
        Files.copy(jdk.resolve("lib/libsyslookup.so"), otherPyTorch.resolve("libtorch_cpu.so"));
        var builder = new ProcessBuilder(
                jdk.resolve("bin/java").toString(),
                "-Dorg.bytedeco.javacpp.cachedir=" + cache,
                "-cp",
                System.getProperty("surefire.test.class.path", System.getProperty("java.class.path")),
                PrintMappedFiles.class.getName());
        builder.environment().put("LD_LIBRARY_PATH", otherPyTorch.toString());

        Process process = builder.redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(process.waitFor()).as(output).isZero();
        assertThat(output.lines().filter(line -> line.contains("libtorch_cpu.so")))
                .isNotEmpty()
                .allMatch(line -> line.contains(cache.toString()));
    }

    static final class PrintMappedFiles {

        private PrintMappedFiles() {}

        public static void main(String[] arguments) throws IOException {
            Engine.use("torch", "cpu");
            System.out.println(Files.readString(Path.of("/proc/self/maps")));
        }
    }
}
