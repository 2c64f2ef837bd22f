package org.asyndgan.cli;

import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Keeps the heap near the size of its live data. The serial collector enlarges its old generation up to the maximum before it
 * first collects there, so a run with half a GiB of live data would take most of the machine's memory. Not thread-safe.
 */
final class HeapLimit {

    /** The heap may always grow by this much between two collections, and a large one by half. */
    private static final long MIN_GROWTH_BYTES = 512L << 20;

    private static final long POLL_MILLIS = 500;

    private final LongSupplier heapBytes;
    private final Runnable collection;
    private long limitBytes;

    HeapLimit(LongSupplier heapBytes, Runnable collection) {
        this.heapBytes = heapBytes;
        this.collection = collection;
        this.limitBytes = nextLimit();
    }

    /** Watches this process's heap until it exits. */
    static void start() {
        var limit = new HeapLimit(Runtime.getRuntime()::totalMemory, System::gc);
        var _ = Executors.newSingleThreadScheduledExecutor(
                        Thread.ofPlatform().name("heap").daemon().factory())
                .scheduleWithFixedDelay(limit::pollOnce, POLL_MILLIS, POLL_MILLIS, TimeUnit.MILLISECONDS);
    }

    void pollOnce() {
        if (heapBytes.getAsLong() > limitBytes) {
            collection.run();
            limitBytes = nextLimit();
        }
    }

    private long nextLimit() {
        long bytes = heapBytes.getAsLong();
        return bytes + Math.max(MIN_GROWTH_BYTES, bytes / 2);
    }
}
