package org.asyndgan.base;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Creates and deletes folders with their contents. */
public final class FolderTree {

    private FolderTree() {}

    /**
     * Creates a folder atomically: writes it under a temporary name, then renames it.
     *
     * @param target must not exist
     * @param writing creates the folder and its contents
     * @throws IOException on failure; the temporary folder is deleted
     */
    public static void write(Path target, AtomicFile.Writing writing) throws IOException {
        Path partial = target.resolveSibling(target.getFileName() + ".part");
        remove(partial);
        Files.createDirectories(target.toAbsolutePath().getParent());
        try {
            writing.to(partial);
            Files.move(partial, target, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException | RuntimeException e) {
            discard(partial);
            throw e;
        }
    }

    /**
     * Deletes a folder recursively if it exists. Does not follow symbolic links.
     *
     * @throws IOException on failure; the folder may be partly deleted
     */
    public static void remove(Path folder) throws IOException {
        if (!Files.exists(folder)) {
            return;
        }
        List<Path> inside;
        try (Stream<Path> all = Files.walk(folder)) {
            inside = all.sorted(Comparator.reverseOrder()).toList();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
        for (Path file : inside) {
            Files.delete(file);
        }
    }

    /** Removes a temporary folder if possible. A failure is ignored, so that it cannot hide an earlier one. */
    public static void discard(Path folder) {
        try {
            remove(folder);
        } catch (IOException e) {
            // Nothing reads the folder.
        }
    }
}
