package org.asyndgan.imaging.volume;

import java.util.ArrayList;
import java.util.List;

/**
 * Notes collected during an import.
 *
 * @param unused skipped files
 * @param warnings warnings for the user
 * @param facts how each patient was processed, for {@code intake.txt}
 */
record ImportNotes(UnusedFiles unused, List<String> warnings, List<String> facts) {

    ImportNotes() {
        this(new UnusedFiles(), new ArrayList<>(), new ArrayList<>());
    }
}
