package org.asyndgan.runtime.telemetry;

import java.util.ArrayDeque;

/** Measures an event rate over the last 100 ticks, using the monotonic clock. Not thread-safe. */
public final class Pace {

    private static final int WINDOW = 100;

    private final ArrayDeque<Long> nanos = new ArrayDeque<>();

    public void tick() {
        nanos.addLast(System.nanoTime());
        if (nanos.size() > WINDOW) {
            nanos.removeFirst();
        }
    }

    /** Returns ticks per second; 0 before the second tick. */
    public double perSecond() {
        return nanos.size() < 2 ? 0 : (nanos.size() - 1) * 1e9 / Math.max(1, nanos.getLast() - nanos.getFirst());
    }
}
