package org.asyndgan.cli.option;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.asyndgan.cli.Asyndgan;
import org.asyndgan.generator.worker.GeneratorProperties;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.runs.plan.Preset;
import org.asyndgan.runtime.setting.Settings;
import org.asyndgan.runtime.setting.WorkerArguments;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

public class WorkerFlagsTest {

    @Test
    void aSitesPresetAllowsTheStepsThatThePlannerHasFitted() {
        RunSettings sync = Preset.DEFAULT.settings().with("draft.steps", 200);

        assertThat(parse("site", "--preset=default").runFlags().apply(sync)).isEqualTo(sync);
        assertThat(parse("site", "--preset=quick").runFlags().apply(sync)).isNotEqualTo(sync);
    }

    @Test
    void aFlagSetsItsSettingAndNoOther() {
        WorkerArguments given =
                parse("generator", "--run=nuclei", "--sites=a,b", "--sites=c", "--http-port=80", "--exit-with-parent");

        assertThat(given.flags())
                .isEqualTo(Map.of(
                        "asyndgan.run", "nuclei",
                        "asyndgan.generator.sites", List.of("a", "b", "c"),
                        "asyndgan.http.port", "80",
                        "asyndgan.exit-with-parent", "true"));
        assertThat(Settings.bind(given, GeneratorProperties.class).sites()).containsExactly("a", "b", "c");
    }

    @Test
    void aRunFileAtASiteIsACondition(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("run.json"), "{\"image\": {\"size\": 128}}");
        WorkerArguments given = parse("site", "--run-file=" + file);

        assertThat(given.unmetCondition(
                        RunSettings.DEFAULT.with("image.size", 128).with("steps", 7)))
                .isEmpty();
        assertThat(given.unmetCondition(RunSettings.DEFAULT.with("image.size", 256))
                        .orElseThrow())
                .contains("image.size=256", "128");
    }

    @Test
    void aRunFileNamesTheRunUnlessAFlagDoes(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(
                folder.resolve("run.json"),
                RunSettings.DEFAULT.with("name", "first").toJson());

        WorkerArguments renamed = parse("generator", "--run-file=" + file, "--run=second");

        assertThat(parse("generator", "--run-file=" + file).flags()).containsEntry("asyndgan.run", "first");
        assertThat(renamed.flags()).containsEntry("asyndgan.run", "second");
        assertThat(renamed.unmetCondition(RunSettings.DEFAULT.with("name", "second")))
                .isEmpty();
    }

    @Test
    void theHelpComesFromTheSetting() {
        var generator = Asyndgan.commandLine().getSubcommands().get("generator").getCommandSpec();

        assertThat(generator.findOption("--state").description())
                .extracting(String::valueOf)
                .singleElement()
                .asString()
                .endsWith("Default: state.");
    }

    public static WorkerArguments parse(String... arguments) {
        return WorkerFlags.parse(
                Asyndgan.commandLine(arguments)
                        .getSubcommands()
                        .get(arguments[0])
                        .getCommand()
                        .getClass(),
                List.of(arguments));
    }
}
