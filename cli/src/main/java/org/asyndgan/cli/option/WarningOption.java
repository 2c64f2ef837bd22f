package org.asyndgan.cli.option;

import java.util.List;
import java.util.Set;
import org.asyndgan.imaging.problem.WarningCode;
import picocli.CommandLine.Option;

/** The option that overrides serious warnings about a data set. */
public final class WarningOption {

    @Option(names = "--accept", paramLabel = "CODE", split = ",", description = WarningCode.HELP)
    private List<String> codes = List.of();

    public Set<WarningCode> accepted() {
        return WarningCode.parse(codes);
    }
}
