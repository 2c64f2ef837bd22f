package org.asyndgan.lab.bench;

import java.io.IOException;
import java.util.stream.Stream;
import org.asyndgan.cli.Asyndgan;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The entry point of {@code asyndgan bench COMMAND}. */
@Command(
        name = "asyndgan bench",
        synopsisSubcommandLabel = "COMMAND",
        description = {"Runs the benchmark and the soak test.", ""},
        subcommands = SoakCommand.class)
public final class Bench implements Runnable {

    private static final String JMH = "JMH options, such as -p to set a parameter or -lp to list the parameters.";

    @Spec
    private CommandSpec spec;

    /** Runs one command and exits with 0 on success, 1 on failure or 2 on a usage error. */
    public static void main(String[] arguments) {
        Asyndgan.exitAfter(Bench::commandLine, arguments);
    }

    public static CommandLine commandLine() {
        return Asyndgan.complete(new CommandLine(new Bench())).setUnmatchedOptionsArePositionalParams(true);
    }

    @Override
    public void run() {
        spec.commandLine().usage(spec.commandLine().getOut());
    }

    @Command(
            mixinStandardHelpOptions = true,
            description = "Times one training step of each default network, on the engine that --engine selects.",
            footer = "  ./asyndgan bench compute -p setting=A,DEFAULT -p network=UNET")
    void compute(@Parameters(arity = "0..*", paramLabel = "OPTION", description = JMH) String... options)
            throws IOException {
        org.openjdk.jmh.Main.main(Stream.concat(
                        Stream.of(NetworkBenchmark.class.getSimpleName()),
                        Stream.of(options == null ? new String[0] : options))
                .toArray(String[]::new));
    }
}
