package org.asyndgan.command;

import picocli.CommandLine.Option;

/** The option that overrides serious warnings about a data set. */
public final class WarningOption {

    @Option(
            names = "--ignore-warnings",
            description = "Starts even if inspect finds a problem that makes scores unreliable.")
    boolean areIgnored;
}
