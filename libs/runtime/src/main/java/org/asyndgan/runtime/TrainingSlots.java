package org.asyndgan.runtime;

import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Limits how many workers of one process train a network at the same time. More trainings than cores would end no sooner, and each
 * would hold its buffers and checkpoints. Only work that waits for no other worker may take a slot. Thread-safe.
 */
public final class TrainingSlots {

    private final Semaphore free;

    public TrainingSlots(int count) {
        this.free = new Semaphore(count);
    }

    /** Returns a worker's claim to a slot, which holds none yet. */
    public Claim claim() {
        return new Claim();
    }

    /** Closing it frees its slot, after which it may take another. Not thread-safe. */
    public final class Claim implements AutoCloseable {

        private boolean hasSlot;

        private Claim() {}

        /** Whether this holds a slot, after waiting for one for up to this long. */
        public boolean await(Duration limit) {
            try {
                hasSlot = hasSlot || free.tryAcquire(limit.toNanos(), TimeUnit.NANOSECONDS);
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
            return hasSlot;
        }

        @Override
        public void close() {
            if (hasSlot) {
                hasSlot = false;
                free.release();
            }
        }
    }
}
