package org.asyndgan.runtime.checkpoint;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.asyndgan.base.AtomicFile;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.FileErrors;
import org.asyndgan.base.PrivateFiles;

/** Keeps the three latest snapshots as files such as {@code snapshot-000000000123.safetensors}. Not thread-safe. */
public final class SnapshotFolder implements SnapshotStore {

    private static final int KEPT = 3;
    private static final String NAME_PATTERN = "snapshot-\\d+\\.safetensors";

    private final Path folder;
    private final TrainingIdentity identity;
    private final Consumer<String> warnings;

    /** Creates a store that reports corrupt snapshots and failed deletions to {@code warnings}. */
    public SnapshotFolder(Path folder, TrainingIdentity identity, Consumer<String> warnings) {
        this.folder = folder;
        this.identity = identity;
        this.warnings = warnings;
    }

    /** Whether a folder holds snapshots, damaged or not. */
    public static boolean isUsed(Path folder) {
        return !latestFirst(folder).isEmpty();
    }

    /**
     * Returns the latest intact snapshot in a folder, regardless of its identity.
     *
     * @return empty if there is no snapshot at all
     * @throws SnapshotException ADG-302 if all are damaged
     */
    public static Optional<SnapshotFile> latestIn(Path folder, Consumer<String> warnings) {
        List<Path> files = latestFirst(folder);
        Optional<SnapshotFile> latest =
                files.stream().flatMap(file -> open(file, warnings).stream()).findFirst();
        if (latest.isEmpty() && !files.isEmpty()) {
            throw new SnapshotException(
                    ErrorCode.SNAPSHOT_UNREADABLE,
                    "None of the " + files.size() + " snapshots in " + folder
                            + " can be read. Restore the folder from a backup, or move it away to start over.",
                    null);
        }
        return latest;
    }

    /**
     * Replaces the content of every snapshot in a folder, keeping its step, identity and owner. Damaged and unfinished
     * ones are deleted. No worker may be using the folder.
     *
     * @return the number of snapshots rewritten
     */
    public static <S> int rewriteAll(Path folder, Class<S> state, UnaryOperator<Snapshot<S>> change)
            throws IOException {
        AtomicFile.removeUnfinished(folder);
        int count = 0;
        for (Path path : latestFirst(folder)) {
            // Unlike damage, a lack of permission is no reason to delete a snapshot.
            Files.newInputStream(path).close();
            Optional<SnapshotFile> file = open(path, warning -> {});
            if (file.isEmpty()) {
                Files.delete(path);
                continue;
            }
            Snapshot<S> changed = change.apply(file.get().read(state));
            PrivateFiles.write(path, written -> {
                SnapshotFile.write(written, file.get().step(), file.get().identity(), changed);
                Files.setOwner(written, Files.getOwner(path));
            });
            count++;
        }
        return count;
    }

    @Override
    public void save(long step, Snapshot<?> snapshot) {
        Path target = folder.resolve(String.format(Locale.ROOT, "snapshot-%012d.safetensors", step));
        try {
            PrivateFiles.write(target, file -> SnapshotFile.write(file, step, identity, snapshot));
        } catch (IOException e) {
            throw new SnapshotException(
                    ErrorCode.SNAPSHOT_NOT_WRITTEN,
                    "The snapshot of step " + step + " could not be written to " + folder + " (" + FileErrors.reason(e)
                            + "); earlier ones are untouched. Free space or fix the folder's permissions.",
                    e);
        }
        keepLatest(KEPT);
    }

    @Override
    public void keepOnlyLatest() {
        keepLatest(1);
    }

    private void keepLatest(int count) {
        try {
            for (Path old : latestFirst(folder).stream().skip(count).toList()) {
                Files.deleteIfExists(old);
            }
            AtomicFile.removeUnfinished(folder);
        } catch (IOException e) {
            warnings.accept("Old snapshots in " + folder + " cannot be removed (" + FileErrors.reason(e)
                    + "); new ones are still written. Fix the folder's permissions, or remove them by hand.");
        }
    }

    @Override
    public <S> Optional<Snapshot<S>> latest(Class<S> state) {
        return latestIn(folder, warnings).map(file -> {
            requireSame(file.identity());
            return file.read(state);
        });
    }

    /**
     * Checks that a worker can resume from this folder. Writes nothing; fails in the same cases as {@link #latest}.
     *
     * @return whether there is a snapshot
     */
    public boolean requireSameTraining() {
        return latest(Object.class).isPresent();
    }

    /** All intact snapshots, for a replay. Identities are not checked, because a replay compares weights. */
    public <S> List<Snapshot<S>> oldestFirst(Class<S> state) {
        return latestFirst(folder).stream()
                .flatMap(file -> open(file, warnings).stream())
                .sorted(Comparator.comparingLong(SnapshotFile::step))
                .map(file -> file.read(state))
                .toList();
    }

    private void requireSame(TrainingIdentity saved) {
        List<String> differences = identity.differences(saved);
        if (!differences.isEmpty()) {
            throw new SnapshotException(
                    ErrorCode.OTHER_TRAINING,
                    "The snapshots in " + folder + " belong to a different training: " + String.join(", ", differences)
                            + ". Restore the previous values to resume, or start a new run with another state"
                            + " folder. Nothing was changed.",
                    null);
        }
    }

    private static Optional<SnapshotFile> open(Path file, Consumer<String> warnings) {
        try {
            return Optional.of(new SnapshotFile(file));
        } catch (IOException e) {
            warnings.accept(file.getFileName() + " is damaged and was skipped: " + e.getMessage());
            return Optional.empty();
        }
    }

    private static List<Path> latestFirst(Path folder) {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> file.getFileName().toString().matches(NAME_PATTERN))
                    .sorted(Comparator.comparingInt(
                                    (Path file) -> file.toString().length())
                            .thenComparing(Comparator.naturalOrder())
                            .reversed())
                    .toList();
        } catch (IOException | UncheckedIOException e) {
            throw new SnapshotException(
                    ErrorCode.SNAPSHOT_UNREADABLE,
                    "The snapshots in " + folder + " cannot be listed (" + FileErrors.reason(e)
                            + "). Fix the folder's permissions.",
                    e);
        }
    }
}
