package org.asyndgan.discriminator.algorithm;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Runs two pieces of work at the same time. */
final class Overlap {

    private Overlap() {}

    /**
     * Computes a result on a new thread while the caller does other work. Both have ended when this returns or throws,
     * so what only one of them uses needs no lock. Exceptions are rethrown unchanged, the background's if both fail.
     */
    static <T> T run(String threadName, Supplier<T> background, Runnable foreground) {
        return run(threadName, background, foreground, result -> {});
    }

    /** Also passes the result to a handler on the caller's thread, even if the foreground work has failed. */
    static <T> T run(String threadName, Supplier<T> background, Runnable foreground, Consumer<T> handler) {
        var future = CompletableFuture.supplyAsync(background, task -> new Thread(task, threadName).start());
        T result;
        try {
            foreground.run();
        } finally {
            result = await(future);
            handler.accept(result);
        }
        return result;
    }

    private static <T> T await(CompletableFuture<T> future) {
        try {
            return future.join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }
}
