package org.asyndgan.lab.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.asyndgan.cli.Asyndgan;
import org.asyndgan.lab.experiment.Experiments;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/** Every flag costs documentation and tests, so adding one is a decision. */
class FlagCountTest {

    private static final Set<String> OF_EVERY_COMMAND =
            Set.of("--help", "--help-all", "--version", "--engine", "--device");

    /** Counts the flags that the help lists. One that several commands have counts once. */
    @Test
    void allCommandsTogetherHaveAtMost110Flags() {
        List<String> flags = Stream.of(Asyndgan.commandLine(), Experiments.commandLine(), Bench.commandLine())
                .flatMap(FlagCountTest::flags)
                .distinct()
                .sorted()
                .toList();

        assertThat(flags).contains("--unguarded", "--tuning", "--withhold-body").hasSizeLessThanOrEqualTo(110);
    }

    private static Stream<String> flags(CommandLine command) {
        Stream<String> own = command.getCommandSpec().options().stream()
                .filter(option -> !option.hidden() && !OF_EVERY_COMMAND.contains(option.longestName()))
                .map(OptionSpec::longestName);
        return Stream.concat(own, command.getSubcommands().values().stream().flatMap(FlagCountTest::flags));
    }
}
