package org.asyndgan.nn.kernel;

import java.util.Arrays;
import java.util.Deque;
import java.util.Objects;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;

/**
 * Runs a loop in parallel on the engine's threads.
 *
 * <p>The calling thread also executes parts, so a helper thread that starts late adds little delay. Parts write
 * disjoint elements, so results do not depend on scheduling or thread count.
 */
public final class ParallelFor {

    /** The minimum number of elements (about 40 µs of vectorised work) for which waking a thread pays off. */
    private static final long MIN_PARALLEL_ELEMENTS = 1 << 17;

    private static final int PARTS_PER_THREAD = 4;

    /** Spin iterations (a few microseconds) before the waiting caller parks. */
    private static final int SPINS = 1000;

    /** Each loop borrows its helpers, so that several networks can compute in parallel at once. */
    private static final Deque<Helper> IDLE = new ConcurrentLinkedDeque<>();

    private ParallelFor() {}

    /** A piece of a loop, from {@code from} (inclusive) to {@code to} (exclusive). */
    @FunctionalInterface
    public interface Part {
        void run(int from, int to);
    }

    /**
     * Runs {@code count} iterations and waits for all of them.
     *
     * @param elements estimated total work in array elements; small loops run on the calling thread
     */
    public static void share(int count, long elements, Part loop) {
        int threads = Threads.count();
        if (threads == 1 || count <= 1 || elements < MIN_PARALLEL_ELEMENTS) {
            loop.run(0, count);
            return;
        }
        Helper[] helpers = new Helper[Math.min(count, threads) - 1];
        Arrays.setAll(helpers, i -> Objects.requireNonNullElseGet(IDLE.poll(), Helper::new));
        try {
            new Job(loop, count, Math.min(count, threads * PARTS_PER_THREAD)).run(helpers);
        } finally {
            Arrays.asList(helpers).forEach(IDLE::push);
        }
    }

    private static final class Job {

        private final Part loop;
        private final int count;
        private final int parts;
        private final AtomicInteger next = new AtomicInteger();
        private final AtomicInteger unfinished;
        private volatile Throwable failure;

        Job(Part loop, int count, int parts) {
            this.loop = loop;
            this.count = count;
            this.parts = parts;
            this.unfinished = new AtomicInteger(parts);
        }

        void run(Helper[] helpers) {
            for (Helper helper : helpers) {
                helper.give(this);
            }
            work();
            for (int spins = 0; unfinished.get() > 0; spins++) {
                if (spins < SPINS) {
                    Thread.onSpinWait();
                } else {
                    LockSupport.parkNanos(1);
                }
            }
            if (failure instanceof RuntimeException broken) {
                throw broken;
            }
            if (failure instanceof Error broken) {
                throw broken;
            }
        }

        void work() {
            for (int part = next.getAndIncrement(); part < parts; part = next.getAndIncrement()) {
                try {
                    loop.run((int) ((long) count * part / parts), (int) ((long) count * (part + 1) / parts));
                } catch (RuntimeException | Error e) {
                    failure = e;
                } finally {
                    unfinished.decrementAndGet();
                }
            }
        }
    }

    /** A daemon thread that waits for jobs. */
    private static final class Helper {

        private final AtomicReference<Job> job = new AtomicReference<>();
        private final Thread thread;

        Helper() {
            thread = new Thread(this::serve, "engine");
            thread.setDaemon(true);
            thread.start();
        }

        void give(Job next) {
            job.set(next);
            LockSupport.unpark(thread);
        }

        private void serve() {
            while (true) {
                Job current = job.getAndSet(null);
                if (current == null) {
                    LockSupport.park(this);
                } else {
                    current.work();
                }
            }
        }
    }
}
