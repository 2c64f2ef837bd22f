package org.asyndgan.localstack;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.FileErrors;
import org.asyndgan.base.LockFile;

/**
 * The data folder of a broker or registry, with an exclusive lock.
 *
 * <p>Kafka takes its own lock too late: a second broker on the same folder corrupts the first one's metadata log before
 * it notices (seen with 4.3.1).
 */
final class DataFolder {

    /** Folders locked by this process, tracked here because a file lock only excludes other processes. */
    private static final Set<Path> LOCKED = ConcurrentHashMap.newKeySet();

    private static final long MEBIBYTE = 1 << 20;

    private final Path path;
    private final String owner;
    private LockFile lockFile;

    /** Creates the handle; {@code owner} is "broker" or "registry" and appears in error messages. */
    DataFolder(Path path, String owner) {
        this.path = path.toAbsolutePath().normalize();
        this.owner = owner;
    }

    Path path() {
        return path;
    }

    Path resolve(String name) {
        return path.resolve(name);
    }

    /** Describes the free space for an error message, such as {@code (its disk has 3 MiB left)}; empty if unknown. */
    String space() {
        try {
            return " (its disk has " + Files.getFileStore(path).getUsableSpace() / MEBIBYTE + " MiB left)";
        } catch (IOException e) {
            return "";
        }
    }

    /**
     * Creates the folder if needed and locks it.
     *
     * @throws CodedException if the folder is not writable or is already locked
     */
    void lock() {
        if (!LOCKED.add(path)) {
            throw inUse();
        }
        try {
            Files.createDirectories(path);
            Optional<LockFile> lock = LockFile.tryExclusive(path.resolve("in-use.lock"));
            if (lock.isPresent()) {
                lockFile = lock.get();
                return;
            }
        } catch (IOException e) {
            LOCKED.remove(path);
            throw new CodedException(
                    ErrorCode.FOLDER_NOT_WRITABLE,
                    "The local " + owner + " cannot write to its data folder " + path + " ("
                            + FileErrors.reason(e)
                            + "). Choose a writable folder on a disk with free space.",
                    e);
        }
        LOCKED.remove(path);
        throw inUse();
    }

    private CodedException inUse() {
        return new CodedException(
                ErrorCode.FOLDER_IN_USE,
                "The data folder " + path + " is in use by another local " + owner
                        + ". Stop that one or choose another folder.");
    }

    /** Releases the lock if this object holds it. */
    void unlock() {
        if (lockFile == null) {
            return;
        }
        lockFile.close();
        lockFile = null;
        LOCKED.remove(path);
    }
}
