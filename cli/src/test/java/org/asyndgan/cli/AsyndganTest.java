package org.asyndgan.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import org.asyndgan.cli.option.MainOptions;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class AsyndganTest {

    @Test
    void loadsOnlyTheNamedCommand() {
        CommandLine tree = Asyndgan.commandLine("demo", "--steps", "20");

        assertThat(tree.getSubcommands()).containsOnlyKeys("demo");
    }

    @Test
    void theNamedCommandHasTheSameHelpAsInTheFullTree() {
        for (String name : List.of("generator", "audit")) {
            assertThat(usage(Asyndgan.commandLine(name), name))
                    .contains("Usage: asyndgan " + name)
                    .isEqualTo(usage(Asyndgan.commandLine(), name));
        }
    }

    @Test
    void loadsAllCommandsIfNoneIsNamed() {
        assertThat(Asyndgan.commandLine("--help").getSubcommands())
                .containsKeys("demo", "train", "audit")
                .hasSameSizeAs(Asyndgan.commandLine().getSubcommands());
        assertThat(Asyndgan.commandLine("trian").getSubcommands()).containsKeys("demo", "train", "audit");
    }

    @Test
    void everySummaryEndsWithAFullStop() {
        assertSummaries(Asyndgan.commandLine());
    }

    @Test
    void everyHelpFitsFortyLinesAndHasAnExample() {
        assertShortHelp(Asyndgan.commandLine());
    }

    private static void assertShortHelp(CommandLine command) {
        assertThat(command.getUsageMessage().lines())
                .hasSizeLessThanOrEqualTo(40)
                .anyMatch(line -> line.contains("./asyndgan "));
        MainOptions main = command.getCommandSpec().userObject().getClass().getAnnotation(MainOptions.class);
        if (main != null) {
            assertThat(command.getCommandSpec().optionsMap()).containsKeys(main.value());
        }
        assertThat(command.getSubcommands().values()).allSatisfy(AsyndganTest::assertShortHelp);
    }

    @Test
    void helpAllHasTheOtherOptionsButNotThoseOfOtherRoles() {
        assertThat(output("train", "--help")).contains("--preset").doesNotContain("--generator-samples");
        assertThat(output("train", "--help-all")).contains("--preset", "--generator-samples");
        assertThat(output("site", "--help-all"))
                .contains("--withhold-slice-order")
                .doesNotContain("--segmentation-steps");
    }

    private static String output(String... arguments) {
        var text = new StringWriter();
        assertThat(Asyndgan.commandLine(arguments).setOut(new PrintWriter(text)).execute(arguments))
                .isZero();
        return text.toString();
    }

    private static void assertSummaries(CommandLine parent) {
        assertThat(parent.getSubcommands().values()).allSatisfy(command -> {
            assertThat(command.getCommandSpec().usageMessage().description()[0]).endsWith(".");
            assertSummaries(command);
        });
    }

    private static String usage(CommandLine tree, String name) {
        return tree.getSubcommands().get(name).getUsageMessage();
    }
}
