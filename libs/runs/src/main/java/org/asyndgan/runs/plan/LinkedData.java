package org.asyndgan.runs.plan;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.asyndgan.base.AtomicFile;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.FileErrors;
import org.asyndgan.base.Progress;
import org.asyndgan.base.Sha256;

/**
 * The folder {@code data} of a run of format 1 or 2: an ordinary data set with a manifest, whose files are links to the user's,
 * and their checksums. Its sites have approved those links, so it is never converted.
 */
final class LinkedData {

    private static final String FILE = "SHA256SUMS";

    private LinkedData() {}

    static boolean isOne(Path data) {
        return Files.exists(data.resolve(FILE));
    }

    /** Fails with ADG-711 if a file is missing or has changed. */
    static void requireUnchanged(Path data) {
        try {
            List<Checksum> sums = Checksum.readAll(data);
            long checked = 0;
            for (Checksum sum : sums) {
                Path file = data.resolve(sum.file());
                if (!sum.matches(file)) {
                    throw new CodedException(
                            ErrorCode.RUN_DATA_CHANGED,
                            "File " + (Files.isSymbolicLink(file) ? Files.readSymbolicLink(file) : file)
                                    + (Files.exists(file) ? " has changed" : " has been removed")
                                    + " since the run started. Restore it, resume with the --data to which it has moved, or start a new run.");
                }
                Progress.report("files checked", ++checked, sums.size());
            }
        } catch (IOException e) {
            throw new CodedException(
                    ErrorCode.RUN_DATA_CHANGED,
                    "The run's images cannot be read in " + data + ": " + FileErrors.reason(e) + ".",
                    e);
        }
    }

    /**
     * Looks for each of the run's files below a folder. One that the user had linked in from elsewhere may have stayed there.
     * Nothing changes until every file has been found, and each link is replaced atomically.
     *
     * @throws CodedException ADG-711 if a file is in neither place, or the folder has none of them
     */
    static void follow(Path data, Path moved) throws IOException {
        List<Checksum> before = Checksum.readAll(data);
        List<Checksum> after = new ArrayList<>();
        Map<Path, Path> targets = new LinkedHashMap<>();
        for (Checksum sum : before) {
            Path entry = data.resolve(sum.file());
            Path former = sum.file().isAbsolute() ? entry : Files.readSymbolicLink(entry);
            Optional<Path> found = find(sum, former, moved);
            if (found.isEmpty() && !sum.matches(former)) {
                throw notFound(moved + " has no unchanged copy of " + former);
            }
            if (sum.file().isAbsolute()) {
                after.add(new Checksum(sum.sha256(), found.orElse(former)));
            } else {
                found.ifPresent(target -> targets.put(entry, target));
                after.add(sum);
            }
            Progress.report("files found", after.size(), before.size());
        }
        if (targets.isEmpty()) {
            throw notFound(moved + " has none of the run's files");
        }
        Path fresh = data.resolve(".link");
        for (Map.Entry<Path, Path> link : targets.entrySet()) {
            Files.deleteIfExists(fresh);
            Files.createSymbolicLink(fresh, link.getValue());
            Files.move(fresh, link.getKey(), StandardCopyOption.ATOMIC_MOVE);
        }
        Checksum.writeAll(after, data);
    }

    /** The former folder's real path is unknown once it is gone, so every ending of the file's path is tried. */
    private static Optional<Path> find(Checksum sum, Path former, Path moved) throws IOException {
        for (int first = 0; first < former.getNameCount(); first++) {
            Path candidate = moved.resolve(former.subpath(first, former.getNameCount()));
            if (sum.matches(candidate)) {
                // If the file is a link itself, its data file may be beside it and not beside its target.
                return Optional.of(
                        candidate.toAbsolutePath().getParent().toRealPath().resolve(candidate.getFileName()));
            }
        }
        return Optional.empty();
    }

    private static CodedException notFound(String what) {
        return new CodedException(
                ErrorCode.RUN_DATA_CHANGED,
                what + ". Set --data to the folder with which the run began, wherever it is now, or start a new run.");
    }

    /**
     * An entry of {@code SHA256SUMS}.
     *
     * @param file a link, relative to the run's data folder, or the absolute path of a detached header's data file
     */
    private record Checksum(String sha256, Path file) {

        private static final String BETWEEN = "  ";
        private static final int DIGITS = 64;
        private static final String START = "[0-9a-f]{" + DIGITS + "}" + BETWEEN;
        private static final Pattern ENTRY = Pattern.compile(START + ".+", Pattern.DOTALL);

        /** A file name may contain line breaks, so only one that precedes a hash or the end of the file ends an entry. */
        private static final Pattern END = Pattern.compile("\n(?=" + START + "|\\z)");

        static List<Checksum> readAll(Path folder) throws IOException {
            List<Checksum> all = new ArrayList<>();
            for (String entry :
                    END.splitAsStream(Files.readString(folder.resolve(FILE))).toList()) {
                if (!ENTRY.matcher(entry).matches()) {
                    throw new IOException(FILE + " is damaged; restore it, or start a new run");
                }
                all.add(new Checksum(entry.substring(0, DIGITS), Path.of(entry.substring(DIGITS + BETWEEN.length()))));
            }
            return all;
        }

        static void writeAll(List<Checksum> all, Path folder) throws IOException {
            List<String> lines =
                    all.stream().map(sum -> sum.sha256 + BETWEEN + sum.file).toList();
            AtomicFile.write(folder.resolve(FILE), file -> Files.write(file, lines));
        }

        /** Whether this file exists and has the checksum. */
        boolean matches(Path other) throws IOException {
            return Files.isRegularFile(other) && Sha256.ofFile(other).equals(sha256);
        }
    }
}
