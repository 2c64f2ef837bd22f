package org.asyndgan.imaging.access;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.FileErrors;

/** Lists folders and names their entries. */
public final class Listing {

    /** The replacement character, which Java substitutes for bytes that the locale cannot decode. */
    private static final char UNKNOWN = '\ufffd';

    /** What Windows, WSL, macOS and network drives add to a folder. WSL may store the colon as a private character. */
    private static final Pattern SYSTEM = Pattern.compile(
            "(?i)thumbs\\.db|desktop\\.ini|@eadir|__macosx|\\.DS_Store|\\._.*|.*[:\\uf03a]Zone\\.Identifier");

    private Listing() {}

    /** Whether the entry is named like one that an operating system creates by itself. */
    public static boolean isSystemFile(Path entry) {
        return SYSTEM.matcher(name(entry)).matches();
    }

    /** Whether the entry is a dot file or a system file. */
    public static boolean isHidden(Path entry) {
        return name(entry).startsWith(".") || isSystemFile(entry);
    }

    /** Lists all entries in order; fails with ADG-203 if the folder cannot be read. */
    public static List<Path> all(Path folder) {
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.sorted().toList();
        } catch (IOException | UncheckedIOException e) {
            throw new CodedException(
                    ErrorCode.NO_IMAGES,
                    "Folder " + folder + " cannot be listed (" + FileErrors.reason(e)
                            + "). Give this user read permission.",
                    e);
        }
    }

    /**
     * Finds the file of this name in any letter case. A broken link counts, so that reading it fails.
     *
     * @param code of the error if there are several
     */
    public static Optional<Path> named(Path folder, String name, ErrorCode code) {
        List<Path> found = beginningWith(folder, name).stream()
                .filter(file -> name(file).length() == name.length())
                .toList();
        if (found.size() > 1) {
            throw new CodedException(
                    code,
                    "Files " + found.get(0) + " and " + found.get(1).getFileName()
                            + " differ only in letter case, so either could be meant. Keep one of them.");
        }
        // A folder that cannot be listed may still let a known name be opened.
        return found.stream()
                .findFirst()
                .or(() -> Optional.of(folder.resolve(name)).filter(Files::isRegularFile));
    }

    /** The files whose names begin like this in any letter case; none if the folder cannot be listed. */
    public static List<Path> beginningWith(Path folder, String start) {
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.filter(entry -> name(entry).regionMatches(true, 0, start, 0, start.length()))
                    .filter(entry -> !Files.isDirectory(entry))
                    .sorted()
                    .toList();
        } catch (IOException | UncheckedIOException _) {
            return List.of();
        }
    }

    /** Lists the files and folders by NFC name, without hidden entries and broken links. */
    public static List<Path> of(Path folder) {
        return all(folder).stream()
                .filter(entry -> !isHidden(entry) && (Files.isDirectory(entry) || Files.isRegularFile(entry)))
                .map(Listing::requireDecodable)
                .sorted(Comparator.comparing(Listing::name))
                .toList();
    }

    /** Returns the entry; fails with ADG-203 if the locale cannot decode its name, so that two names could collide. */
    public static Path requireDecodable(Path entry) {
        if (name(entry).indexOf(UNKNOWN) >= 0) {
            throw new CodedException(
                    ErrorCode.NO_IMAGES,
                    "The name of " + entry + " cannot be decoded in this locale. Set LC_ALL=C.UTF-8, or rename it.");
        }
        return entry;
    }

    /** The file name, normalised to Unicode NFC. */
    public static String name(Path path) {
        return Normalizer.normalize(String.valueOf(path.getFileName()), Normalizer.Form.NFC);
    }

    /** The first three names, such as {@code "a, b, c, …"}. */
    public static String some(Collection<String> names) {
        return String.join(", ", names.stream().limit(3).toList()) + (names.size() > 3 ? ", …" : "");
    }
}
