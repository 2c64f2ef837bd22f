package org.asyndgan.localstack;

import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.asyndgan.base.CodedException;

/**
 * A local broker and a local schema registry, started in parallel.
 *
 * <p>Not thread-safe.
 */
public final class LocalStack implements AutoCloseable {

    private final LocalBroker broker;
    private final LocalRegistry registry;

    private LocalStack(LocalBroker broker, LocalRegistry registry) {
        this.broker = broker;
        this.registry = registry;
    }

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

    /** Assigns the addresses without starting the servers, so that clients can be launched in parallel. */
    public static LocalStack prepare(Path folder) {
        return new LocalStack(
                LocalBroker.prepare(folder.resolve("broker")), LocalRegistry.prepare(folder.resolve("registry")));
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
            closeOnceStarted(registryStarts);
            throw e;
        }
        try {
            registryStarts.join();
        } catch (CompletionException e) {
            broker.close();
            throw e.getCause() instanceof CodedException known ? known : e;
        }
    }

    public LocalBroker broker() {
        return broker;
    }

    public LocalRegistry registry() {
        return registry;
    }

    /** Stops the broker and the registry, and keeps their data. */
    @Override
    public void close() {
        registry.close();
        broker.close();
    }

    private void closeOnceStarted(CompletableFuture<Void> registryStarts) {
        try {
            registryStarts.join();
            registry.close();
        } catch (CompletionException e) {
            // Only the broker's failure is reported.
        }
    }
}
