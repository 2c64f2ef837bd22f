package org.asyndgan.imaging.dataset;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.asyndgan.base.AtomicFile;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.FileErrors;
import org.asyndgan.base.FolderTree;
import org.asyndgan.base.PrivateFiles;

/**
 * Stages a site folder under a hidden name and renames it when complete, so an interrupted import leaves no partial
 * site. Only the owner can access the folder.
 */
public final class StagedFolder {

    /** Marks a folder as written by an import; other folders are never replaced. */
    public static final String OURS = "intake.txt";

    private final Path out;
    private final Path folder;
    private final String hidden;
    private final boolean overwrite;

    /** Prepares to write the folder {@code out/site}. */
    public StagedFolder(Path out, String site, boolean overwrite) {
        if (!SiteName.isAllowed(site)) {
            throw new IllegalArgumentException(SiteName.refusal(site));
        }
        this.out = out;
        this.folder = out.resolve(site);
        this.hidden = "." + site + ".import-";
        this.overwrite = overwrite;
    }

    /**
     * Writes the content into a hidden folder and then moves it into place.
     *
     * @return warnings about leftover folders, without a full stop
     * @throws CodedException ADG-633 if the folder exists and may not be replaced; ADG-637 if it cannot be written
     */
    public List<String> write(AtomicFile.Writing content) {
        if (Files.exists(folder) && !overwrite) {
            throw new CodedException(
                    ErrorCode.IMPORT_FOLDER_EXISTS,
                    "The folder " + folder + " already exists. Choose another site or folder, or replace it with"
                            + " --overwrite.");
        }
        if (Files.exists(folder) && !Files.isRegularFile(folder.resolve(OURS))) {
            throw new CodedException(
                    ErrorCode.IMPORT_FOLDER_EXISTS,
                    "The folder " + folder + " was not written by an import: it has no " + OURS + ". --overwrite"
                            + " replaces only what an import wrote; remove it yourself, or choose another site or"
                            + " folder.");
        }
        Path fresh = out.resolve(hidden + ProcessHandle.current().pid());
        try {
            FolderTree.remove(fresh);
            PrivateFiles.createFolder(fresh);
            content.to(fresh);
            return keep(fresh);
        } catch (IOException | UncheckedIOException e) {
            throw new CodedException(
                    ErrorCode.SLICES_NOT_WRITTEN,
                    "The slices cannot be written to " + folder + ": " + FileErrors.reason(e)
                            + ". Free up space or choose another folder with --out. No partial output was left behind.",
                    e);
        } finally {
            FolderTree.discard(fresh);
        }
    }

    /** Returns the final location of the folder. */
    public Path folder() {
        return folder;
    }

    /**
     * Renames the staged folder; on failure, restores the folder that it was to replace.
     *
     * @return warnings about leftover folders
     */
    private List<String> keep(Path fresh) throws IOException {
        Path former = fresh.resolveSibling(fresh.getFileName() + ".former");
        boolean isReplaced = Files.exists(folder);
        if (isReplaced) {
            // A killed import with the same process id, which is common in containers, may have left this folder.
            FolderTree.remove(former);
            Files.move(folder, former, StandardCopyOption.ATOMIC_MOVE);
        }
        try {
            Files.move(fresh, folder, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            if (isReplaced) {
                Files.move(former, folder, StandardCopyOption.ATOMIC_MOVE);
            }
            throw e;
        }
        List<String> left = new ArrayList<>();
        if (isReplaced) {
            try {
                FolderTree.remove(former);
            } catch (IOException e) {
                left.add("The folder that was replaced could not be removed (" + FileErrors.reason(e)
                        + ") and remains at " + former + "; it is unused and can be deleted");
            }
        }
        try (Stream<Path> entries = Files.list(out)) {
            entries.map(entry -> entry.getFileName().toString())
                    .filter(name ->
                            name.startsWith(hidden) && !out.resolve(name).equals(former))
                    .sorted()
                    .map(name -> "An interrupted or running import left " + out.resolve(name)
                            + "; it is unused and can be deleted")
                    .forEach(left::add);
        } catch (IOException | UncheckedIOException e) {
            // The import has succeeded; only the warnings about leftovers are lost.
        }
        return left;
    }
}
