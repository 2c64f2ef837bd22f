package org.asyndgan.cli;

import java.lang.reflect.Method;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.asyndgan.cli.option.MainOptions;
import org.asyndgan.protocol.RunSettings;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.ParseResult;

/** Gives a command a short {@code --help} and a complete {@code --help-all}, both with the options in groups. */
final class CommandHelp {

    private static final String ALL = "--help-all";
    private static final int WIDTH = 100;
    private static final int OPTION_WIDTH = 26;

    private CommandHelp() {}

    static void addTo(CommandLine command) {
        CommandSpec spec = command.getCommandSpec().mixinStandardHelpOptions(true);
        if (hasTwoForms(spec)) {
            // picocli allows only one option with usageHelp, so both forms are names of one option.
            OptionSpec standard = spec.findOption("--help");
            spec.remove(standard)
                    .addOption(standard.toBuilder()
                            .names("-h", "--help", ALL)
                            .description("Shows the main options, or all.")
                            .build());
        }
        UsageMessageSpec usage = spec.usageMessage()
                .width(WIDTH)
                .longOptionsMaxWidth(OPTION_WIDTH)
                .abbreviateSynopsis(true);
        if (usage.footer().length > 0 && usage.footerHeading().isEmpty()) {
            usage.footerHeading(usage.footer().length == 1 ? "%nExample:%n" : "%nExamples:%n");
        }
        usage.sectionMap().put(UsageMessageSpec.SECTION_KEY_OPTION_LIST, CommandHelp::options);
    }

    /** A command that is a method gets its arguments by position, so its help option must stay in place. */
    private static boolean hasTwoForms(CommandSpec command) {
        return !(command.userObject() instanceof Method);
    }

    private static String options(Help help) {
        CommandSpec spec = help.commandSpec();
        ParseResult parsed = spec.root().commandLine().getParseResult();
        boolean listsAll =
                !hasTwoForms(spec) || (parsed != null && parsed.expandedArgs().contains(ALL));
        List<OptionSpec> listed = spec.options().stream()
                .filter(option -> !option.hidden() && (listsAll || isMain(spec, option)))
                .toList();
        StringBuilder text = new StringBuilder();
        listed.stream()
                .collect(Collectors.groupingBy(Group::of, TreeMap::new, Collectors.toList()))
                .forEach((group, options) -> text.append(help.createHeading("%n%s:%n", group.heading))
                        .append(help.optionListExcludingGroups(
                                options,
                                help.createDefaultLayout(listed, List.of(), help.colorScheme()),
                                null,
                                help.parameterLabelRenderer())));
        return listsAll || listed.isEmpty()
                ? text.toString()
                : text + help.createHeading("%s lists all options.%n", ALL);
    }

    private static boolean isMain(CommandSpec command, OptionSpec option) {
        MainOptions main = command.userObject().getClass().getAnnotation(MainOptions.class);
        return main == null
                ? Group.of(option) != Group.PROCESS
                : List.of(main.value()).contains(option.longestName());
    }

    private enum Group {
        OWN("Options", ""),
        PRIVACY("Privacy and approval", "withhold-.*|send-real-scores|copy-check|approval|allow|min-patients"),
        RUN("Run settings", "run-file|preset"),
        DRAFT("Draft (the sites' denoisers and the centre's draft network)", "draft-.*"),
        CONNECTION("Connection", "kit|federation|(admin-)?brokers|registry"),
        PROCESS("Process", "config|set|threads|exit-with-parent|engine|device|help(-all)?|version");

        private final String heading;
        private final String names;

        Group(String heading, String names) {
            this.heading = heading;
            this.names = names;
        }

        static Group of(OptionSpec option) {
            if (option.userObject() instanceof RunSettings.Help) {
                return option.longestName().startsWith("--draft-") ? DRAFT : RUN;
            }
            return Stream.of(values())
                    .filter(group -> option.longestName().substring(2).matches(group.names))
                    .findFirst()
                    .orElse(OWN);
        }
    }
}
