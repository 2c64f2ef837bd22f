package org.asyndgan.runtime;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;

/**
 * A request to stop a worker or a run, triggered by Ctrl-C, SIGTERM, the exit of the parent process, or a test.
 *
 * <p>Thread-safe. The worker completes its current poll, saves its state and exits.
 */
public final class StopSignal implements AutoCloseable {

    private static final Duration SHUTDOWN_LIMIT = Duration.ofSeconds(60);

    private final CountDownLatch requested = new CountDownLatch(1);
    private final CountDownLatch closed = new CountDownLatch(1);
    private final AtomicReference<String> reason = new AtomicReference<>("");

    /** Returns a signal triggered by Ctrl-C and SIGTERM. Shutdown waits up to a minute for it to be closed. */
    public static StopSignal ofThisProcess() {
        StopSignal stop = new StopSignal();
        Runtime.getRuntime().addShutdownHook(new Thread(stop::onShutdown, "stop-run"));
        return stop;
    }

    private void onShutdown() {
        request("the process received a termination signal");
        await(closed, SHUTDOWN_LIMIT);
    }

    /** Requests a stop. Only the first reason is kept; it is logged after the word "because". */
    public void request(String cause) {
        reason.compareAndSet("", cause);
        requested.countDown();
    }

    public boolean isRequested() {
        return requested.getCount() == 0;
    }

    /** Returns the reason for stopping; empty if no stop was requested. */
    public String reason() {
        return reason.get();
    }

    /** Waits until a stop is requested or the timeout elapses. */
    public void await(Duration timeout) {
        await(requested, timeout);
    }

    private void await(CountDownLatch latch, Duration timeout) {
        try {
            var _ = latch.await(timeout.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            request("its thread was interrupted");
        }
    }

    /** Signals that shutdown is complete and the process may exit. */
    @Override
    public void close() {
        closed.countDown();
    }
}
