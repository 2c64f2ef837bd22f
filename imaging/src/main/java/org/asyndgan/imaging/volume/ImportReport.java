package org.asyndgan.imaging.volume;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The result of an import.
 *
 * @param slices the number of slices written
 * @param of the number of slices in the source
 * @param folder the site folder
 * @param skipped the skipped files, counted by reason; empty if there are none
 * @param warnings messages without a full stop
 */
public record ImportReport(int slices, int of, Path folder, String skipped, List<String> warnings) {

    public ImportReport {
        warnings = List.copyOf(warnings);
    }

    /** Returns a summary that is safe to log, because it names no image or patient. */
    @Override
    public String toString() {
        return "slices=" + slices + " of=" + of + " folder=" + folder + " warnings=" + warnings.size();
    }

    /** The report for the console. */
    public List<String> lines() {
        List<String> lines = new ArrayList<>();
        lines.add(slices + " of " + of + " slices written to " + folder);
        if (!skipped.isEmpty()) {
            lines.add("Skipped: " + skipped + ".");
        }
        warnings.forEach(warning -> lines.add("Warning: " + warning + "."));
        return lines;
    }
}
