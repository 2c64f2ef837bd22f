package org.asyndgan.cli.plan;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;

/**
 * The exclusive right to create, replace or resume a run's folder. It ends with the process at the latest.
 *
 * <p>The lock file lies beside the folder and is never deleted, so that all processes lock the same file.
 */
public final class RunLock implements AutoCloseable {

    private final FileChannel file;

    private RunLock(FileChannel file) {
        this.file = file;
    }

    /** Locks a run's name; fails with ADG-702 if another command holds it, or ADG-703 if the folder is unusable. */
    public static RunLock acquire(Path runs, String name) {
        RunFolder folder = RunFolder.at(runs, name);
        try {
            Files.createDirectories(runs);
            var file = FileChannel.open(
                    runs.resolve("." + name + ".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            if (tryLock(file)) {
                return new RunLock(file);
            }
            file.close();
        } catch (IOException e) {
            throw folder.notWritable(e);
        }
        throw new CodedException(
                ErrorCode.RUN_EXISTS,
                "Run " + name + " in " + runs + " is in use by another command. Wait for it, stop it, or choose"
                        + " another name with --run.");
    }

    static boolean tryLock(FileChannel file) throws IOException {
        try {
            return file.tryLock() != null;
        } catch (OverlappingFileLockException e) {
            return false;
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
