package org.asyndgan.discriminator.algorithm.round;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.FileErrors;
import org.asyndgan.base.format.Migrations;

/** What the folder with a site's U-Nets of one run says about them, for the site's staff. I/O errors are thrown as ADG-511. */
public record ModelTexts(Path folder) {

    /** The file that gives the scores, and the command that predicts. */
    public static final String SUMMARY = "README.txt";

    static final String INTENSITIES = "intensities.txt";
    static final String WARNINGS = ".warnings";
    static final String MISMATCHES = ".mismatches";

    /** The lines of the {@link #SUMMARY}; empty before the final model has arrived. */
    public List<String> summary() {
        return linesOf(SUMMARY).orElse(List.of());
    }

    /** Those of its lines that say that another U-Net is better than the final model. */
    public List<String> warnings() {
        return linesOf(WARNINGS).orElseGet(() -> Migrations.modelWarnings(summary()));
    }

    /** What the comparison of the intensities has found, with real values; empty before the validation. */
    public List<String> intensities() {
        return linesOf(INTENSITIES).orElse(List.of());
    }

    /** Those of its lines that name a class with wrong intensities. */
    public List<String> mismatches() {
        return linesOf(MISMATCHES).orElse(List.of());
    }

    private Optional<List<String>> linesOf(String name) {
        Path file = folder.resolve(name);
        try {
            return Files.exists(file) ? Optional.of(Files.readAllLines(file)) : Optional.empty();
        } catch (IOException e) {
            throw unusable(e);
        }
    }

    CodedException unusable(IOException cause) {
        return new CodedException(
                ErrorCode.STATE_FOLDER_UNUSABLE,
                "The U-Nets in " + folder + " cannot be written or read: " + FileErrors.reason(cause)
                        + ". Free disk space or fix the folder's permissions, and restart the worker.",
                cause);
    }
}
