package org.asyndgan.cli;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.JvmErrors;
import org.asyndgan.base.OnExit;
import org.asyndgan.cli.progress.LogFile;
import org.asyndgan.runs.dataset.Versions;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import picocli.CommandLine.UnmatchedArgumentException;

/** The entry point: {@code asyndgan SUBCOMMAND}. */
@Command(
        name = "asyndgan",
        versionProvider = Asyndgan.Version.class,
        synopsisSubcommandLabel = "COMMAND",
        description = {"Trains one image generator over Apache Kafka, across sites that never share their images."},
        commandListHeading = "",
        footerHeading = "%n",
        footer = {
            "Getting started:",
            "  ./asyndgan demo                         train on sample data in a few minutes",
            "  ./asyndgan train --data DIR --run NAME  the same on your own images",
            "  ./asyndgan COMMAND --help               options and an example for a command",
            "  ./asyndgan quality --help               comparisons with baselines, in a source checkout",
            "  ./asyndgan bench --help                 benchmarks and a crash-recovery soak test"
        })
public final class Asyndgan implements Runnable {

    private static final int USAGE = 2;

    @Spec
    private CommandSpec spec;

    /** Runs one command and exits with 0 on success, 1 on failure or 2 on a usage error. */
    public static void main(String[] arguments) {
        exitAfter(() -> commandLine(arguments), arguments);
    }

    /** Runs a command line as {@link #main} does. */
    public static void exitAfter(Supplier<CommandLine> command, String... arguments) {
        // Keeps case conversion in libraries independent of the user's locale (the Turkish dotless i).
        Locale.setDefault(Locale.ROOT);
        HeapLimit.start();
        System.exit(run(command, arguments));
    }

    /** Runs the command, and reports the linkage and out-of-memory errors that picocli does not catch. */
    private static int run(Supplier<CommandLine> command, String... arguments) {
        try {
            return command.get().execute(arguments);
        } catch (LinkageError | OutOfMemoryError e) {
            return reportFailure(e, System.err::println);
        }
    }

    /** Builds only the subcommand that the arguments name, if any, because building them all slows start-up. */
    public static CommandLine commandLine(String... arguments) {
        CommandLine root = new CommandLine(new Asyndgan());
        List<CommandGroup.Entry> all = CommandGroup.ALL.stream()
                .flatMap(group -> group.entries().stream())
                .toList();
        List<CommandGroup.Entry> named = all.stream()
                .filter(command -> arguments.length > 0 && arguments[0].equals(command.name()))
                .toList();
        (named.isEmpty() ? all : named).forEach(command -> root.addSubcommand(command.type()));
        root.getHelpSectionMap()
                .put(
                        UsageMessageSpec.SECTION_KEY_COMMAND_LIST,
                        help -> CommandGroup.ALL.stream()
                                .map(CommandGroup::render)
                                .collect(Collectors.joining()));
        return complete(root);
    }

    /** Adds the common options and error handling to a root command. */
    public static CommandLine complete(CommandLine root) {
        addCommonOptions(root);
        return root.setCaseInsensitiveEnumValuesAllowed(true)
                .setExecutionStrategy(new ExclusiveOutputs())
                .setParameterExceptionHandler(Asyndgan::reportUsageError)
                .setExecutionExceptionHandler((e, command, parsed) -> reportFailure(e, command.getErr()::println));
    }

    /**
     * Gives a command and its subcommands the engine options and --help, which lists the options in their order and the
     * footer as examples. A command that is a method must declare {@code mixinStandardHelpOptions} itself, or picocli
     * shifts its arguments.
     */
    private static void addCommonOptions(CommandLine command) {
        CommandHelp.addTo(command);
        EngineOption.addTo(command.getCommandSpec());
        command.getSubcommands().values().forEach(Asyndgan::addCommonOptions);
    }

    @Override
    public void run() {
        spec.commandLine().usage(spec.commandLine().getOut());
    }

    private static int reportUsageError(ParameterException error, String[] arguments) {
        CommandLine command = error.getCommandLine();
        command.getErr().println(error.getMessage());
        UnmatchedArgumentException.printSuggestions(error, command.getErr());
        command.getErr()
                .println("See ./" + command.getCommandSpec().qualifiedName()
                        + " --help for the options and an example.");
        return USAGE;
    }

    private static int reportFailure(Throwable failure, Consumer<String> errors) {
        LogFile.anywhere();
        LoggerFactory.getLogger(Asyndgan.class).error("The command failed", failure);
        // After Ctrl-C, work fails because its temporary files are being removed.
        if (!OnExit.hasBegun()) {
            errors.accept(message(failure));
        }
        return CommandLine.ExitCode.SOFTWARE;
    }

    /**
     * Returns the message of the first cause that has an error code, or else of the outermost exception. The message
     * for an unexpected exception includes its class.
     */
    private static String message(Throwable failure) {
        return JvmErrors.message(failure)
                .or(() -> CodedException.in(failure).map(Throwable::getMessage))
                .orElseGet(() -> uncoded(failure));
    }

    private static String uncoded(Throwable failure) {
        Throwable cause = failure;
        while ((cause instanceof CompletionException || cause instanceof ExecutionException)
                && cause.getCause() != null) {
            cause = cause.getCause();
        }
        String message = Objects.requireNonNullElse(cause.getMessage(), "");
        boolean isExpected = cause instanceof IllegalArgumentException || cause instanceof IllegalStateException;
        if (isExpected && !message.isBlank()) {
            return message;
        }
        return "Unexpected error: " + cause.getClass().getSimpleName() + (message.isBlank() ? "" : ": " + message)
                + ". The stack trace is in " + LogFile.description() + ".";
    }

    static final class Version implements CommandLine.IVersionProvider {

        @Override
        public String[] getVersion() {
            Map<String, String> versions = Versions.all();
            return new String[] {
                "asyndgan " + versions.get("asyndgan"),
                "Java " + versions.get("java") + ", Kafka " + versions.get("kafka") + ", ND4J " + versions.get("nd4j")
                        + ", Apicurio Registry " + versions.get("registry")
            };
        }
    }
}
