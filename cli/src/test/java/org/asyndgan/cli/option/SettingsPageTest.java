package org.asyndgan.cli.option;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.asyndgan.cli.Asyndgan;
import org.asyndgan.generator.worker.GeneratorProperties;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.runtime.setting.Settings;
import org.asyndgan.runtime.setting.SettingsGroup;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.Model.OptionSpec;

/** Generates docs/settings.md from the commands' options, and fails if the page is out of date. */
class SettingsPageTest {

    private static final Map<String, String> WITHOUT_FLAG = Map.of(
            "asyndgan.engine.backend",
                    "The engine that computes the networks: `nd4j`, or `torch` in a build with [libtorch](gpu.md). Default: `nd4j`.",
            "asyndgan.engine.device", "Where libtorch computes: `cpu` or `cuda`. Default: `cpu`.",
            "asyndgan.http.allowed-hosts",
                    "Further host names under which the worker's pages and metrics may be requested.",
            "asyndgan.http.host", "The address on which the worker serves its pages and metrics. Default: `127.0.0.1`.",
            "asyndgan.http.linger",
                    "How long a finished worker keeps serving, so that its last metrics can be collected. Default: `0s`.",
            "asyndgan.link.dangerously-allow-plain-text",
                    "Allows unencrypted connections to other machines. Use it only in an isolated network.",
            "asyndgan.link.kafka", "Properties of the Kafka clients, such as `security.protocol`.",
            "asyndgan.link.registry-client", "Properties of the schema registry's client, such as its credentials.",
            "asyndgan.site-page.dangerously-open-to-other-machines",
                    "Lets other machines open a site's page, which shows real images.");

    private final StringBuilder page = new StringBuilder("""
# Settings

This page lists the settings of a run and of each worker. It is generated from the program's help by `SettingsPageTest`.
For the options of a command, such as `train`, run it with `--help`, or with `--help-all` for the rare ones.

A **run's settings** are fixed when the run starts, and every party trains with the same ones. The centre writes them in a run file, which is JSON.
The common ones also have a flag: `--image-size 128` is the same as `{"image": {"size": 128}}` in the file given to `--run-file`.
In brackets are the values of a generator that is started without a run file. `train` and `plan` take many from the data and a [preset](tutorial.md#choose-a-preset) instead, and print what they chose.

A **worker's settings** are its own, and may change at a restart. They can also come from a YAML file given to `--config`, under the key in brackets,
or from environment variables: `--brokers` is `ASYNDGAN_LINK_BROKERS`. In that file, `${NAME}` or `${NAME:default}` stands for an environment variable. An unknown or empty setting is an error.
""");
    private final Set<String> listed = new HashSet<>();

    @Test
    void thePageIsUpToDate() throws IOException {
        addSection("A run", "generator", RunSettings.Help.class::isInstance);
        page.append(
                "\nThe remaining settings of a run are rarely changed or are found from the data. Set them in the run file:\n\n");
        addWithoutFlag("", RunSettings.class);
        addSection(
                "All workers",
                "generator",
                setting -> setting instanceof RecordComponent part
                        && part.getDeclaringRecord() != GeneratorProperties.class);
        for (String worker : List.of("generator", "site", "segment")) {
            addSection(
                    "`" + worker + "`",
                    worker,
                    setting -> setting instanceof RecordComponent part && !listed.contains(Settings.nameOf(part)));
        }
        page.append("\n## Without a flag\n\nSet these with `--set` or `--config`:\n\n");
        properties()
                .map(Settings::nameOf)
                .filter(name -> !listed.contains(name))
                .sorted()
                .forEach(name -> page.append(
                        "- `" + name + "`: " + Objects.requireNonNull(WITHOUT_FLAG.get(name), name) + "\n"));
        Path generated = Files.writeString(Path.of("target/settings.md"), page);

        assertThat(Path.of("../docs/settings.md"))
                .as("copy cli/%s to docs", generated)
                .hasSameTextualContentAs(generated);
    }

    private static Stream<RecordComponent> properties() {
        return new ClassFileImporter()
                        .withImportOption(new ImportOption.DoNotIncludeTests())
                        .withImportOption(location -> location.contains("Properties.class"))
                        .importPackages("org.asyndgan")
                        .stream()
                        .filter(type -> type.isAnnotatedWith(SettingsGroup.class))
                        .flatMap(type -> Stream.of(type.reflect().getRecordComponents()));
    }

    private void addWithoutFlag(String prefix, Class<?> group) {
        for (RecordComponent setting : group.getRecordComponents()) {
            String path = prefix + setting.getName();
            if (setting.getType().isRecord()) {
                addWithoutFlag(path + ".", setting.getType());
            } else if (RunFlags.ONLY_IN_RUN_FILE.contains(path)) {
                String value = RunSettings.DEFAULT.values().get(path).toString();
                page.append("- `" + path + "`: "
                        + setting.getAnnotation(RunSettings.Help.class).value()
                        + (value.isEmpty() ? "" : " (" + value + ")") + ".\n");
            }
        }
    }

    private void addSection(String title, String command, Predicate<Object> isIncluded) {
        page.append("\n## " + title + "\n\n");
        for (OptionSpec option : Asyndgan.commandLine(command)
                .getSubcommands()
                .get(command)
                .getCommandSpec()
                .options()) {
            if (isIncluded.test(option.userObject())) {
                String key = "";
                if (option.userObject() instanceof RecordComponent setting) {
                    listed.add(Settings.nameOf(setting));
                    key = " (`" + Settings.nameOf(setting) + "`)";
                }
                page.append("- `" + option.longestName() + "`" + key + ": " + String.join(" ", option.description())
                        + "\n");
            }
        }
    }
}
