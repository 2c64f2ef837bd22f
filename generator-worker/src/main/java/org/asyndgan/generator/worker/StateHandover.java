package org.asyndgan.generator.worker;

import java.io.IOException;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.FileErrors;
import org.asyndgan.base.LockFile;

/**
 * Lets an erasure take a run's state folder over from its generators, on two bytes of a file beside that folder.
 *
 * <p>Generators share a lock on {@link #USE} while they have the run open. An erasure locks {@link #REQUEST}, at which
 * they close the run and wait, and then {@link #USE}. Locks end with their process. Not thread-safe.
 */
final class StateHandover implements AutoCloseable {

    private static final long REQUEST = 0;
    private static final long USE = 1;
    private static final Duration PERIOD = Duration.ofMillis(200);

    private final Path path;
    private final LockFile file;
    private long checkedAt = System.nanoTime();

    /** Opens the lock of an existing state folder, without taking it. I/O errors are thrown as ADG-511. */
    StateHandover(Path state) {
        this.path = state.resolveSibling(state.getFileName() + ".lock");
        try {
            this.file = new LockFile(path);
        } catch (IOException e) {
            throw failure(e);
        }
    }

    /** Waits until no erasure is in progress, and announces a generator. {@code check} may throw to abort. */
    void use(Runnable check) {
        while (isRequestedNow()) {
            check.run();
            LockSupport.parkNanos(PERIOD.toNanos());
        }
        // If this fails, an erasure has just begun, and the generator gives way at its first check.
        var _ = tryLock(USE, true);
    }

    /** Whether an erasure waits for the folder. Cheap enough to call at every poll. */
    boolean isRequested() {
        if (System.nanoTime() - checkedAt < PERIOD.toNanos()) {
            return false;
        }
        checkedAt = System.nanoTime();
        return isRequestedNow();
    }

    private boolean isRequestedNow() {
        // Java refuses overlapping locks within a process, even shared ones.
        synchronized (StateHandover.class) {
            Optional<FileLock> probe = tryLock(REQUEST, true);
            try {
                if (probe.isPresent()) {
                    probe.get().release();
                }
            } catch (IOException e) {
                throw failure(e);
            }
            return probe.isEmpty();
        }
    }

    /** Asks the generators to close the run and waits for that, calling {@code waiting} once if it has to. */
    void takeOver(Runnable waiting) {
        try {
            // The generator must still be able to open a file that root has created.
            Files.setOwner(path, Files.getOwner(path.getParent()));
        } catch (IOException e) {
            throw failure(e);
        }
        await(REQUEST);
        if (tryLock(USE, false).isEmpty()) {
            waiting.run();
            await(USE);
        }
    }

    private void await(long position) {
        while (tryLock(position, false).isEmpty()) {
            LockSupport.parkNanos(PERIOD.toNanos());
        }
    }

    private Optional<FileLock> tryLock(long position, boolean isShared) {
        try {
            return file.tryLock(position, 1, isShared);
        } catch (IOException e) {
            throw failure(e);
        }
    }

    private CodedException failure(IOException e) {
        return new CodedException(
                ErrorCode.STATE_FOLDER_UNUSABLE,
                path + " cannot be locked (" + FileErrors.reason(e)
                        + "). Use the generator's user, and a --state folder on a file system that supports locks.",
                e);
    }

    @Override
    public void close() {
        file.close();
    }
}
