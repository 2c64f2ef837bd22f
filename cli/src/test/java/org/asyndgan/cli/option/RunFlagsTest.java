package org.asyndgan.cli.option;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.asyndgan.base.method.DiscriminatorKind;
import org.asyndgan.base.method.GeneratorKind;
import org.asyndgan.networks.RunNetworks;
import org.asyndgan.nn.architecture.Architectures;
import org.asyndgan.nn.network.LearningRate;
import org.asyndgan.protocol.RunSettings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

class RunFlagsTest {

    @Test
    void aFlagWithTheDefaultValueCountsAsGiven() {
        Map<String, Object> defaults = RunSettings.DEFAULT.values();
        assertThat(defaults.keySet()).containsAll(RunFlags.ONLY_IN_RUN_FILE);
        RunFlags.ONLY_IN_RUN_FILE.forEach(defaults::remove);
        RunFlags flags = parse(defaults.keySet().stream()
                .map(path -> RunFlags.flag(path) + "="
                        + defaults.get(path).toString().replaceAll("[\\[\\] ]", ""))
                .toArray(String[]::new));

        assertThat(flags.given()).containsOnlyKeys(defaults.keySet());
        assertThat(settings(flags)).isEqualTo(RunSettings.DEFAULT);
        assertThat(parse().given()).isEmpty();
    }

    @Test
    void flagsWinOverTheFileWhichWinsOverThePreset(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("run.json"), "{\"steps\": 7, \"generator\": {\"samples\": 1}}");

        RunSettings run = settings(parse(
                "--generator-samples=2", "--generator-real-masks", "--run-file=" + file, "--preset=paper-nuclei"));

        assertThat(run.values())
                .containsEntry("generator.samples", 2)
                .containsEntry("generator.realMasks", true)
                .containsEntry("steps", 7L)
                .containsEntry("batchSize", 2);
    }

    @Test
    void thePresetOfAnExperimentHasThePapersNetworks() {
        RunSettings paper = settings(parse("--preset=paper-brain"));

        assertThat(new RunNetworks(paper).generator())
                .isEqualTo(Architectures.of(GeneratorKind.TRANSPOSED, 2, 0, 1, 64, 9, 0.5));
        assertThat(new RunNetworks(paper).discriminator())
                .isEqualTo(Architectures.of(DiscriminatorKind.PATCH, 2, 1, 64, 3));
        assertThat(new RunNetworks(paper).generatorRate())
                .isEqualTo(new LearningRate(0.0002, 0.5))
                .isEqualTo(new RunNetworks(paper).discriminatorRate());
        assertThat(paper.values())
                .containsEntry("steps", 226_000L)
                .containsEntry("mode", "SYNC")
                .containsEntry("loss", "CROSS_ENTROPY");
    }

    @Test
    void thePresetPaperLeavesTheSizeOpenAndTrainsLongerThanTheRefiner() {
        RunFlags paper = parse("--preset=paper");

        assertThat(paper.given()).containsOnlyKeys("generator.kind", "steps");
        assertThat(settings(paper).steps()).isEqualTo(3800);
        assertThat(settings(paper).draftSteps()).isZero();
    }

    @Test
    void refusesAnUnknownPresetAndAMissingFile() {
        assertThatThrownBy(parse("--preset=papers")::given)
                .hasMessage(
                        "There is no preset 'papers'; choose one of quick, default, large, paper, paper-brain, paper-nuclei");
        assertThatThrownBy(parse("--run-file=nowhere.json")::given)
                .hasMessageStartingWith("--run-file nowhere.json cannot be read: ");
    }

    private static RunSettings settings(RunFlags flags) {
        return RunSettings.DEFAULT.with(flags.given());
    }

    private static RunFlags parse(String... arguments) {
        RunFlags flags = new RunFlags(RunSettings.DEFAULT);
        new CommandLine(CommandSpec.create()).addMixin("run", flags).parseArgs(arguments);
        return flags;
    }
}
