package org.asyndgan.cli;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code asyndgan privacy}: privacy audits. */
@Command(
        name = "privacy",
        synopsisSubcommandLabel = "COMMAND",
        description = "Measures what attacks can learn about patients.",
        footer = "  ./asyndgan privacy audit --run demo",
        subcommands = AuditCommand.class)
public final class PrivacyCommand implements Runnable {

    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        spec.commandLine().usage(spec.commandLine().getOut());
    }
}
