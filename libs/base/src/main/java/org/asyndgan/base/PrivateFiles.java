package org.asyndgan.base;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/**
 * Creates the files and folders that hold patient data or secrets, with the modes 0600 and 0700.
 *
 * <p>The mode is set when the file is created, whatever the umask, so no other user can open it in between. A private
 * folder protects all files inside it. Missing parent folders get the usual mode.
 */
public final class PrivateFiles {

    private static final Set<PosixFilePermission> FILE = PosixFilePermissions.fromString("rw-------");
    private static final Set<PosixFilePermission> FOLDER = PosixFilePermissions.fromString("rwx------");

    private PrivateFiles() {}

    /** Creates a private folder, or makes an existing one private, and returns it. */
    public static Path createFolder(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            Path parent = folder.toAbsolutePath().getParent();
            if (!Files.exists(parent)) {
                Files.createDirectories(parent);
            }
            Files.createDirectories(folder, PosixFilePermissions.asFileAttribute(FOLDER));
        }
        return Files.setPosixFilePermissions(folder, FOLDER);
    }

    /** Creates a private folder unless it exists. For a path that a user has chosen, which may hold other things. */
    public static Path createFolderIfMissing(Path folder) throws IOException {
        return Files.isDirectory(folder) ? folder : createFolder(folder);
    }

    /** Makes a file private before it is moved out of a private folder, and returns it. */
    public static Path restrict(Path file) throws IOException {
        return Files.setPosixFilePermissions(file, FILE);
    }

    /**
     * Creates an empty private file, and returns it.
     *
     * @throws FileAlreadyExistsException if it exists
     */
    public static Path createFile(Path file) throws IOException {
        return Files.createFile(file, PosixFilePermissions.asFileAttribute(FILE));
    }

    /**
     * Writes a private file as {@link AtomicFile#write} does.
     *
     * @param writing receives an empty private file, which it must fill and not replace
     */
    public static void write(Path target, AtomicFile.Writing writing) throws IOException {
        AtomicFile.write(target, temporary -> {
            Files.deleteIfExists(temporary);
            writing.to(createFile(temporary));
        });
    }

    /** Writes a private file as {@link AtomicFile#write} does. */
    public static void write(Path target, byte[] content) throws IOException {
        write(target, temporary -> Files.write(temporary, content));
    }
}
