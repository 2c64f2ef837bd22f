package org.asyndgan.discriminator.worker;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import org.asyndgan.discriminator.approval.AuditLog;

/** Keeps a site's workers and a purge of its state folder apart. The system releases the lock of a process that dies. */
final class PurgeLock implements AutoCloseable {

    private final FileChannel file;

    private PurgeLock(AuditLog log) throws IOException {
        this.file = FileChannel.open(log.sibling(".lock"), CREATE, WRITE);
    }

    /** Waits for a purge to end. Several workers of a site may run at once, so each locks only one random byte. */
    static PurgeLock forWorker(AuditLog log) throws IOException {
        var lock = new PurgeLock(log);
        try {
            lock.file.lock(ThreadLocalRandom.current().nextLong(Long.MAX_VALUE), 1, /* shared= */ false);
            return lock;
        } catch (IOException e) {
            lock.close();
            throw e;
        }
    }

    /** Locks all bytes; empty if a worker is running. */
    static Optional<PurgeLock> forPurge(AuditLog log) throws IOException {
        var lock = new PurgeLock(log);
        boolean isHeld = false;
        try {
            isHeld = lock.file.tryLock() != null;
            return isHeld ? Optional.of(lock) : Optional.empty();
        } catch (OverlappingFileLockException e) {
            return Optional.empty();
        } finally {
            if (!isHeld) {
                lock.close();
            }
        }
    }

    @Override
    public void close() {
        try {
            file.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
