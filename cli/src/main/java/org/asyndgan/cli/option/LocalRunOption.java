package org.asyndgan.cli.option;

import java.nio.file.Path;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Options that name a run on this machine. */
public final class LocalRunOption {

    @Parameters(arity = "0..1", paramLabel = "RUN", description = "Name of a run on this machine.")
    public String name;

    @Option(
            names = "--runs",
            paramLabel = "DIR",
            description = "Folder that contains the local runs (${DEFAULT-VALUE}).")
    public Path runs = Path.of("runs");

    public boolean isGiven() {
        return name != null;
    }
}
