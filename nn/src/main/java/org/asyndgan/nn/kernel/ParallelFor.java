package org.asyndgan.nn.kernel;

import java.util.Arrays;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;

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

    private static final ReentrantLock BUSY = new ReentrantLock();

    private static volatile Helper[] helpers = {};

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
        if (threads == 1 || count == 1 || elements < MIN_PARALLEL_ELEMENTS || !BUSY.tryLock()) {
            loop.run(0, count);
            return;
        }
        try {
            new Job(loop, count, Math.min(count, threads * PARTS_PER_THREAD)).run(helpers(threads - 1));
        } finally {
            BUSY.unlock();
        }
    }

    private static Helper[] helpers(int wanted) {
        Helper[] present = helpers;
        if (present.length < wanted) {
            Helper[] more = new Helper[wanted];
            for (int i = 0; i < wanted; i++) {
                more[i] = i < present.length ? present[i] : new Helper(i);
            }
            helpers = more;
            return more;
        }
        return present.length == wanted ? present : Arrays.copyOf(present, wanted);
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

        private volatile Job job;
        private final Thread thread;

        Helper(int number) {
            thread = new Thread(this::serve, "engine-" + (number + 1));
            thread.setDaemon(true);
            thread.start();
        }

        void give(Job next) {
            job = next;
            LockSupport.unpark(thread);
        }

        private void serve() {
            while (true) {
                Job current = job;
                if (current == null) {
                    LockSupport.park(this);
                } else {
                    current.work();
                    if (job == current) {
                        job = null;
                    }
                }
            }
        }
    }
}
