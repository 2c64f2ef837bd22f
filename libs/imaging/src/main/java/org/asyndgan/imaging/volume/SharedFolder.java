package org.asyndgan.imaging.volume;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.asyndgan.imaging.access.FileMemo;

/**
 * Gives a path to each of several scans that share a folder, so that a case can be one of them.
 *
 * <p>{@code FOLDER/scan of NAME} does not exist on disk. It stands for the scan to which {@code FOLDER/NAME} belongs, which
 * stays true when files are added.
 */
public final class SharedFolder {

    private static final String PREFIX = "scan of ";

    /** A flat export has all its cases in one folder, whose headers must not be read once per case. */
    private static final FileMemo<List<DicomScan>> SCANS = new FileMemo<>(InstantSource.system(), DicomScan::in);

    private SharedFolder() {}

    public static Path entryOf(DicomScan scan) {
        Path first = scan.files().getFirst();
        return first.resolveSibling(PREFIX + first.getFileName());
    }

    /** The files for which an entry stands, or else the entry itself. */
    public static List<Path> filesOf(Path entry) {
        return scanOf(entry).map(DicomScan::files).orElse(List.of(entry));
    }

    /** The scan for which an entry stands; empty for any other path, or if its file is gone. */
    static Optional<DicomScan> scanOf(Path entry) {
        String name = String.valueOf(entry.getFileName());
        if (!name.startsWith(PREFIX) || Files.exists(entry)) {
            return Optional.empty();
        }
        Path member = entry.resolveSibling(name.substring(PREFIX.length()));
        try {
            return SCANS.get(entry.resolveSibling("")).stream()
                    .filter(scan -> scan.files().contains(member))
                    .findFirst();
        } catch (IOException _) {
            // Reading the entry will fail, and explain why.
            return Optional.empty();
        }
    }
}
