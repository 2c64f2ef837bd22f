package org.asyndgan.base;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.FutureTask;
import java.util.function.LongFunction;

/**
 * Computes the next elements of a sequence on the common pool while the caller uses the current one.
 *
 * <p>Results and errors are those of calling the function directly, in any order. Not thread-safe.
 */
public final class Prefetcher<T> {

    private final LongFunction<T> sequence;
    private final int depth;
    private final Map<Long, FutureTask<T>> pending = new HashMap<>();

    /**
     * Creates an idle prefetcher.
     *
     * @param sequence a pure, thread-safe function
     * @param depth the number of elements that are computed ahead
     */
    public Prefetcher(LongFunction<T> sequence, int depth) {
        this.sequence = sequence;
        this.depth = depth;
    }

    public T get(long position) {
        FutureTask<T> task = pending.remove(position);
        pending.keySet().removeIf(other -> other < position || other > position + depth);
        for (long next = position + 1; next <= position + depth; next++) {
            pending.computeIfAbsent(next, this::submit);
        }
        if (task == null) {
            return sequence.apply(position);
        }
        task.run(); // Does nothing if the pool has started it.
        try {
            return task.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return sequence.apply(position);
        } catch (ExecutionException e) {
            // Repeats the error on the caller's thread.
            return sequence.apply(position);
        }
    }

    private FutureTask<T> submit(long position) {
        var task = new FutureTask<>(() -> sequence.apply(position));
        ForkJoinPool.commonPool().execute(task);
        return task;
    }
}
