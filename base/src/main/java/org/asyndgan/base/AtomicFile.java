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

    private static final String UNFINISHED = ".new";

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
        Path folder = target.toAbsolutePath().getParent();
        Path fresh = target.resolveSibling(target.getFileName() + UNFINISHED);
        Files.createDirectories(folder);
        try {
            writing.to(fresh);
            force(fresh, StandardOpenOption.WRITE);
            Files.move(fresh, target, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException | RuntimeException e) {
            remove(fresh, e);
            throw e;
        }
        try {
            force(folder, StandardOpenOption.READ);
        } catch (IOException e) {
            // Some platforms cannot open a folder to sync it.
        }
    }

    private static void remove(Path fresh, Exception failed) {
        try {
            Files.deleteIfExists(fresh);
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
            for (Path left :
                    files.filter(file -> file.toString().endsWith(UNFINISHED)).toList()) {
                Files.deleteIfExists(left);
            }
        }
    }

    private static void force(Path path, StandardOpenOption option) throws IOException {
        try (FileChannel channel = FileChannel.open(path, option)) {
            channel.force(true);
        }
    }
}
