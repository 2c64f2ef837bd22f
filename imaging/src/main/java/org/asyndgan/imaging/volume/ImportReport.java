package org.asyndgan.imaging.volume;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The result of an import.
 *
 * @param slices written
 * @param of slices in the source
 * @param folder the site's
 * @param leftAside files that were not used, counted under their reasons; empty if there are none
 * @param doubts in sentences without their full stop
 */
public record ImportReport(int slices, int of, Path folder, String leftAside, List<String> doubts) {

    public ImportReport {
        doubts = List.copyOf(doubts);
    }

    /** Safe to log: it names no image or patient. */
    @Override
    public String toString() {
        return "slices=" + slices + " of=" + of + " folder=" + folder + " doubts=" + doubts.size();
    }

    /** The report for the console. */
    public List<String> lines() {
        List<String> lines = new ArrayList<>();
        lines.add(slices + " of " + of + " slices written to " + folder);
        if (!leftAside.isEmpty()) {
            lines.add("Left aside: " + leftAside + ".");
        }
        doubts.forEach(doubt -> lines.add("Doubt: " + doubt + "."));
        return lines;
    }
}
