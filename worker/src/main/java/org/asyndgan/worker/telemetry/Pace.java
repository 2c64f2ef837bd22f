package org.asyndgan.worker.telemetry;

import java.util.ArrayDeque;

/** How often something happens, over the last hundred times, by the monotonic clock. Not thread-safe. */
public final class Pace {

    private static final int WINDOW = 100;

    private final ArrayDeque<Long> nanos = new ArrayDeque<>();

    public void tick() {
        nanos.addLast(System.nanoTime());
        if (nanos.size() > WINDOW) {
            nanos.removeFirst();
        }
    }

    /** Ticks a second; 0 before the second tick. */
    public double perSecond() {
        return nanos.size() < 2 ? 0 : (nanos.size() - 1) * 1e9 / Math.max(1, nanos.getLast() - nanos.getFirst());
    }
}
