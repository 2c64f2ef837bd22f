package org.asyndgan.lab.experiment;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;

/** Runs the laboratory's commands in this process. */
public final class Lab {

    private Lab() {}

    /** Checks a command's exit code, and returns its output and errors. */
    public static String run(int exitCode, String... arguments) {
        PrintStream console = System.out;
        var printed = new ByteArrayOutputStream();
        System.setOut(new PrintStream(printed, true, StandardCharsets.UTF_8));
        try {
            var errors = new PrintWriter(printed, true, StandardCharsets.UTF_8);
            assertThat(Experiments.commandLine().setErr(errors).execute(arguments))
                    .isEqualTo(exitCode);
        } finally {
            System.setOut(console);
            console.print(printed.toString(StandardCharsets.UTF_8));
        }
        return printed.toString(StandardCharsets.UTF_8);
    }

    /** The cells of all printed tables, including their headers and rules. */
    public static List<List<String>> rows(String printed) {
        return printed.lines()
                .filter(line -> line.startsWith("|"))
                .map(line -> Stream.of(line.substring(1).split("\\|"))
                        .map(String::strip)
                        .toList())
                .toList();
    }
}
