package org.asyndgan.localstack;

import com.sun.management.UnixOperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;

/**
 * A local broker and a local schema registry, started in parallel.
 *
 * <p>Not thread-safe.
 */
public record LocalStack(LocalBroker broker, LocalRegistry registry) implements AutoCloseable {

    /** The registry's process keeps about 310 jars open; the rest is for sockets and the broker's log segments. */
    private static final int MIN_OPEN_FILES = 640;

    /** The broker's log segments and sockets for one site, and the pipes to its process. */
    private static final int OPEN_FILES_PER_SITE = 16;

    /**
     * Starts both servers on free ports, with their data in the subfolders {@code broker} and {@code registry}.
     *
     * @throws CodedException if either fails to start, in which case the other is stopped
     */
    public static LocalStack open(Path folder) {
        LocalStack stack = prepare(folder);
        stack.start();
        return stack;
    }

    /**
     * Assigns the addresses without starting the servers, so that clients can be launched in parallel.
     *
     * @throws CodedException ADG-117 if the limit on open files is too low
     */
    public static LocalStack prepare(Path folder) {
        requireOpenFiles(0);
        return new LocalStack(
                new LocalBroker(folder.resolve("broker"), settings -> {}),
                new LocalRegistry(folder.resolve("registry")));
    }

    /** Fails with ADG-117 if this process may not open enough files to serve this many sites. */
    public static void requireOpenFiles(int sites) {
        // An unlimited count is reported as -1.
        long limit = ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
                ? unix.getMaxFileDescriptorCount()
                : -1;
        long needed = Math.max(MIN_OPEN_FILES, MIN_OPEN_FILES / 2 + (long) OPEN_FILES_PER_SITE * sites);
        if (limit >= 0 && limit < needed) {
            throw new CodedException(
                    ErrorCode.TOO_FEW_OPEN_FILES,
                    "A process may open only " + limit + " files, but the local broker and schema registry need "
                            + needed + ". Raise the limit, for example with ulimit -n " + Math.max(4096, needed) + ".");
        }
    }

    /**
     * Starts the broker and the registry in parallel.
     *
     * @throws CodedException if either fails to start, in which case the other is stopped
     */
    public void start() {
        var registryStarts = CompletableFuture.runAsync(registry::start);
        try {
            broker.start();
        } catch (CodedException e) {
            // Only the broker's failure is reported.
            registryStarts
                    .thenRun(registry::close)
                    .exceptionally(unreported -> null)
                    .join();
            throw e;
        }
        try {
            registryStarts.join();
        } catch (CompletionException e) {
            broker.close();
            throw e.getCause() instanceof CodedException known ? known : e;
        }
    }

    /** Stops the broker and the registry, and keeps their data. */
    @Override
    public void close() {
        registry.close();
        broker.close();
    }
}
