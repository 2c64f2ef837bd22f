package org.asyndgan.discriminator.approval;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.asyndgan.base.FileErrors;
import org.asyndgan.base.PrivateFiles;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The names of the runs that have finished without a site, as its worker last saw them. They are not in the audit log,
 * because the centre can open and finish any number of runs. They only explain, so I/O errors are merely logged.
 */
public record MissedRuns(Path file) {

    /** Completes the sentence "Run NAME has …". */
    public static final String ADVICE = "finished without this site. Ask the centre for the model and the data set.";

    private static final Logger LOG = LoggerFactory.getLogger(MissedRuns.class);

    /** Returns the names, in the order in which they were given. */
    public List<String> names() {
        try {
            return Files.exists(file) ? Files.readAllLines(file) : List.of();
        } catch (IOException e) {
            LOG.warn("Cannot read file={} because={}", file, FileErrors.reason(e));
            return List.of();
        }
    }

    /** Replaces the names, and logs each new one. */
    public void replace(List<String> names) {
        List<String> before = names();
        if (names.equals(before)) {
            return;
        }
        names.stream().filter(name -> !before.contains(name)).forEach(name -> LOG.warn("Run {} has {}", name, ADVICE));
        try {
            PrivateFiles.write(file, fresh -> Files.write(fresh, names));
        } catch (IOException e) {
            LOG.warn("Cannot write file={} because={}", file, FileErrors.reason(e));
        }
    }
}
