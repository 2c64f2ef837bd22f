package org.asyndgan.base;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.stream.Stream;

/** Atomic, durable file writes: a reader sees the old or the new content, even after a crash. */
public final class AtomicFile {

    private static final String TEMPORARY_SUFFIX = ".new";

    private AtomicFile() {}

    /** Writes the complete content to a path. */
    @FunctionalInterface
    public interface Writing {
        void to(Path file) throws IOException;
    }

    /**
     * Writes a temporary file, syncs it to disk and renames it to the target. Creates missing parent folders.
     *
     * @throws IOException on failure; the target is unchanged and the temporary file is deleted
     */
    public static void write(Path target, Writing writing) throws IOException {
        writeWithoutSync(target, temporary -> {
            writing.to(temporary);
            force(temporary, StandardOpenOption.WRITE);
        });
        syncFolder(target.toAbsolutePath().getParent());
    }

    /** Syncs a folder, so that a new file's directory entry survives a power failure. */
    public static void syncFolder(Path folder) {
        try {
            force(folder, StandardOpenOption.READ);
        } catch (IOException e) {
            // Some platforms cannot open a folder to sync it.
        }
    }

    /** Writes a file atomically. Unlike {@link #write}, it skips the sync, trading durability for speed. */
    public static void writeWithoutSync(Path target, Writing writing) throws IOException {
        Path folder = target.toAbsolutePath().getParent();
        Path temporary = target.resolveSibling(target.getFileName() + TEMPORARY_SUFFIX);
        Files.createDirectories(folder);
        try {
            writing.to(temporary);
            Files.move(temporary, target, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException | RuntimeException e) {
            remove(temporary, e);
            throw e;
        }
    }

    private static void remove(Path temporary, Exception failed) {
        try {
            Files.deleteIfExists(temporary);
        } catch (IOException e) {
            failed.addSuppressed(e);
        }
    }

    /** Deletes the temporary files of interrupted writes, if the folder exists. No write may be in progress there. */
    public static void removeUnfinished(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            return;
        }
        try (Stream<Path> files = Files.list(folder)) {
            for (Path leftover : files.filter(file -> file.toString().endsWith(TEMPORARY_SUFFIX))
                    .toList()) {
                Files.deleteIfExists(leftover);
            }
        }
    }

    private static void force(Path path, StandardOpenOption option) throws IOException {
        try (FileChannel channel = FileChannel.open(path, option)) {
            channel.force(true);
        }
    }
}
