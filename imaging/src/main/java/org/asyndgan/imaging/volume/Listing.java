package org.asyndgan.imaging.volume;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.FileErrors;

/** Lists folders, sorted by NFC-normalised name. */
final class Listing {

    /** The replacement character, which Java substitutes for bytes that the locale cannot decode. */
    private static final char UNKNOWN = '\ufffd';

    private Listing() {}

    /**
     * Lists files and folders, skipping hidden entries and broken links.
     *
     * @throws CodedException ADG-634 if the folder cannot be listed or a name cannot be read in this locale
     */
    static List<Path> of(Path folder) {
        try (Stream<Path> entries = Files.list(folder)) {
            List<Path> all = entries.filter(entry -> !name(entry).startsWith("."))
                    .filter(entry -> Files.isDirectory(entry) || Files.isRegularFile(entry))
                    .sorted(Comparator.comparing(Listing::name).thenComparing(Path::toString))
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
        return Normalizer.normalize(String.valueOf(path.getFileName()), Normalizer.Form.NFC);
    }
}
