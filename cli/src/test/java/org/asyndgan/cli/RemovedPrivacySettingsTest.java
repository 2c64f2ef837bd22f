package org.asyndgan.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.asyndgan.cli.plan.LocalSettings;
import org.asyndgan.cli.plan.RunFolder;
import org.asyndgan.cli.plan.Scoring;
import org.asyndgan.protocol.RunSettings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A command that is asked for differential privacy refuses to start, and never runs unprotected instead. */
class RemovedPrivacySettingsTest {

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--privacy-epsilon=8",
                "--privacy-epsilon 8",
                "--privacy-delta=1e-6",
                "--privacy-unit=patient",
                "--privacy-batch=4",
                "--privacy-ledger=ledger",
                "--set=asyndgan.site.privacy-epsilon=8",
                "--set=asyndgan.site.privacy-epsilon=",
                "--set=asyndgan.site.privacyEpsilon=8"
            })
    void inAFlag(String flag) {
        for (String command : List.of("site", "dry-run", "train", "demo")) {
            assertRefused(arguments(command, flag.split(" ", -1)));
        }
    }

    @Test
    void asAPreset() {
        assertRefused(arguments("train", "--preset=private"));
    }

    @Test
    void inAKit() throws IOException {
        Files.writeString(folder.resolve("asyndgan.properties"), "site.privacy-epsilon=8");

        String output =
                TinyTraining.refused(arguments("site", "--kit=" + folder).toArray(String[]::new));

        assertThat(output).contains("ADG-665", "site.privacy-epsilon");
    }

    @Test
    void inALocalRunThatIsResumed() {
        var local =
                new LocalSettings("data", List.of(), Scoring.ALL_REAL, Map.of("asyndgan.site.privacy-epsilon", "8"));
        RunFolder.create(folder, "first").keep(RunSettings.DEFAULT.with("name", "first"), local);

        assertRefused(List.of("train", "--run=first", "--data=data", "--runs=" + folder, "--resume"));
    }

    /** A semicolon stands for a line break. */
    @ParameterizedTest
    @CsvSource({
        "a.yml, asyndgan:;  site:;    privacy-epsilon: 8",
        "a.yml, asyndgan:;  privacy:;    epsilon: 8",
        "a.properties, asyndgan.site.privacy-ledger=ledger"
    })
    void inAFile(String name, String lines) throws IOException {
        Path file = Files.writeString(folder.resolve(name), lines.replace(';', '\n'));

        assertRefused(arguments("site", "--config=" + file));
        assertRefused(arguments("dry-run", "--config=" + file));
    }

    @ParameterizedTest
    @ValueSource(strings = {"site", "dry-run", "train"})
    void inASystemProperty(String command) {
        System.setProperty("asyndgan.site.privacy-delta", "1e-6");
        try {
            assertRefused(arguments(command));
        } finally {
            System.clearProperty("asyndgan.site.privacy-delta");
        }
    }

    @ParameterizedTest
    @CsvSource({"site, ASYNDGAN_SITE_PRIVACY_EPSILON", "train, SITE_PRIVACY_EPSILON"})
    void inTheEnvironment(String command, String variable) throws Exception {
        ProcessBuilder builder = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("surefire.test.class.path", System.getProperty("java.class.path")),
                Asyndgan.class.getName());
        builder.command().addAll(arguments(command));
        builder.environment().put(variable, "8");

        Process process = builder.redirectErrorStream(true).start();

        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertRefusal(process.waitFor(), output);
        assertThat(output).contains(variable);
    }

    /** The data folder is missing, so a command that overlooks the setting fails with another error. */
    private List<String> arguments(String command, String... flags) {
        String data = "--data=" + folder.resolve("missing");
        String state = "--state=" + folder.resolve("state");
        Path out = folder.resolve("out");
        List<String> arguments = new ArrayList<>(
                switch (command) {
                    case "site" -> List.of("site", "--name=a", data, state);
                    case "dry-run" -> List.of("site", "--name=a", data, state, "--dry-run=" + out);
                    case "train" -> List.of("train", "--run=first", data, "--runs=" + out);
                    default -> List.of(command, "--runs=" + out);
                });
        arguments.addAll(List.of(flags));
        return arguments;
    }

    /** A worker reports to standard error, and not to the command line's writer. */
    private void assertRefused(List<String> arguments) {
        PrintStream console = System.err;
        var error = new ByteArrayOutputStream();
        System.setErr(new PrintStream(error, true, UTF_8));
        try {
            String[] words = arguments.toArray(String[]::new);
            int code = Asyndgan.commandLine(words).execute(words);
            assertRefusal(code, arguments + ": " + error.toString(UTF_8));
        } finally {
            System.setErr(console);
        }
    }

    private void assertRefusal(int code, String output) {
        assertThat(output).containsOnlyOnce("ADG-426").contains("differential privacy", "docs/privacy.md");
        assertThat(code).isNotZero();
        assertThat(folder.resolve("out")).doesNotExist();
    }
}
