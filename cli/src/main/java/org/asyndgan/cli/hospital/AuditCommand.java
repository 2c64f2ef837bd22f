package org.asyndgan.cli.hospital;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code asyndgan audit}: the attacks that need only data, so that a hospital can run them before it takes part. */
@Command(
        name = "audit",
        synopsisSubcommandLabel = "COMMAND",
        description =
                "Measures what a denoiser or new masks would reveal about patients. A failed attack does not prove privacy.",
        footer = "  ./asyndgan audit linkage --data samples/nuclei",
        subcommands = {MemorisationCommand.class, LinkageCommand.class})
public final class AuditCommand implements Runnable {

    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        spec.commandLine().usage(spec.commandLine().getOut());
    }
}
