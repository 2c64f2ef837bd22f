package org.asyndgan.imaging.volume;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.FileErrors;
import org.asyndgan.imaging.volume.UnusedFiles.Reason;

/** Lists folders, sorted by NFC-normalised name. */
final class Listing {

    /** The replacement character, which Java substitutes for bytes that the locale cannot decode. */
    private static final char UNKNOWN = '\ufffd';

    private Listing() {}

    /**
     * Lists files and folders, skipping hidden entries and broken links.
     *
     * @param under path prefix for reporting skipped entries
     * @throws CodedException ADG-634 if the folder cannot be listed or a name cannot be read in this locale
     */
    static List<Path> of(Path folder, String under, UnusedFiles skipped) {
        List<Path> entries = new ArrayList<>();
        for (Path entry : all(folder)) {
            String name = under + name(entry);
            if (name(entry).startsWith(".")) {
                skipped.add(Reason.HIDDEN, name);
            } else if (Files.isSymbolicLink(entry) && !Files.exists(entry)) {
                skipped.add(Reason.BROKEN_LINK, name);
            } else if (Files.isDirectory(entry) || Files.isRegularFile(entry)) {
                entries.add(entry);
            } else if (Files.exists(entry, LinkOption.NOFOLLOW_LINKS)) {
                skipped.add(Reason.OTHER_KIND, name);
            }
        }
        return entries;
    }

    private static List<Path> all(Path folder) {
        try (Stream<Path> entries = Files.list(folder)) {
            List<Path> all = entries.sorted(Comparator.comparing(Listing::name).thenComparing(Path::toString))
                    .toList();
            all.forEach(Listing::requireReadableName);
            return all;
        } catch (IOException | UncheckedIOException e) {
            throw new CodedException(
                    ErrorCode.NOTHING_TO_IMPORT,
                    "Folder " + folder + " cannot be listed: " + FileErrors.reason(e) + ".",
                    e);
        }
    }

    private static void requireReadableName(Path entry) {
        if (name(entry).indexOf(UNKNOWN) >= 0) {
            throw new CodedException(
                    ErrorCode.NOTHING_TO_IMPORT,
                    "The name of " + entry + " cannot be decoded in this locale, so two names could collide. Set"
                            + " LC_ALL=C.UTF-8, or rename it.");
        }
    }

    /** The file name, normalised to Unicode NFC. */
    static String name(Path path) {
        return Normalizer.normalize(path.getFileName().toString(), Normalizer.Form.NFC);
    }
}
