package org.asyndgan.segmentation.prediction;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import org.asyndgan.base.AtomicFile;
import org.asyndgan.base.FolderTree;
import org.asyndgan.base.OnExit;
import org.asyndgan.base.PrivateFiles;
import org.asyndgan.imaging.access.Listing;

/** A hidden, private folder in which a mask is written before it gets its name. It is removed even after Ctrl-C. */
final class StagingFolder implements AutoCloseable {

    private static final String PREFIX = ".new";

    private final Path path;
    private final OnExit removal;
    private boolean isRemoved;

    /** Creates the output folder if necessary, and removes what killed commands have left there. */
    StagingFolder(Path out) throws IOException {
        PrivateFiles.createFolderIfMissing(out);
        Listing.all(out).stream()
                .filter(entry -> Files.isDirectory(entry) && Listing.name(entry).matches("\\" + PREFIX + "\\d+"))
                .forEach(FolderTree::discard);
        synchronized (this) {
            this.removal = new OnExit(this::remove);
            this.path = Files.createTempDirectory(out.toAbsolutePath().normalize(), PREFIX);
        }
    }

    /** Writes a private file atomically. The writer sees the target's name, whose ending may decide the format. */
    synchronized void write(Path target, AtomicFile.Writing writing) throws IOException {
        if (isRemoved) {
            throw new IOException("the command was stopped");
        }
        Path file = path.resolve(target.getFileName());
        writing.to(file);
        PrivateFiles.createFolderIfMissing(target.getParent());
        Files.move(
                PrivateFiles.restrict(file),
                target,
                StandardCopyOption.ATOMIC_MOVE,
                StandardCopyOption.REPLACE_EXISTING);
    }

    private synchronized void remove() {
        isRemoved = true;
        if (path != null) {
            FolderTree.discard(path);
        }
    }

    @Override
    public void close() {
        removal.close();
    }
}
