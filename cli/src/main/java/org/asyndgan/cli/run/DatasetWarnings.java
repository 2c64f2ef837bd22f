package org.asyndgan.cli.run;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.FileErrors;
import org.asyndgan.base.format.Migrations;
import org.asyndgan.runs.plan.RunFolder;
import org.asyndgan.segmentation.evaluation.ResultFolder;

/** Stores the generator's warnings for the report of a resumed run, because a finished generator does not repeat them. */
record DatasetWarnings(RunFolder folder) {

    private static final String FILE = "warnings.txt";

    List<String> read() {
        Path file = folder.stateOf(WorkerCommands.GENERATOR).resolve(FILE);
        return Files.exists(file)
                ? linesOf(file)
                : Migrations.datasetWarnings(
                        folder.run().format(), () -> linesOf(folder.log(WorkerCommands.GENERATOR)));
    }

    void write(List<String> warnings) {
        new ResultFolder(folder.stateOf(WorkerCommands.GENERATOR)).writeText(FILE, String.join("\n", warnings));
    }

    private static List<String> linesOf(Path file) {
        try {
            return Files.exists(file)
                    ? new String(Files.readAllBytes(file), StandardCharsets.UTF_8)
                            .lines()
                            .toList()
                    : List.of();
        } catch (IOException e) {
            throw new CodedException(
                    ErrorCode.RESULT_UNUSABLE,
                    file + " cannot be read: " + FileErrors.reason(e) + ". Fix its permissions.",
                    e);
        }
    }
}
