package org.asyndgan.discriminator.page;

import io.micronaut.context.annotation.Requires;
import jakarta.inject.Singleton;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** What the people at a site have chosen on its page. It holds for all runs until the process ends. Thread-safe. */
@Singleton
@Requires(env = "site")
public final class Participation {

    private static final long WAIT_MILLIS = 200;

    private final Semaphore changes = new Semaphore(0);
    private Choice choice = Choice.TAKE_PART;

    public synchronized Choice choice() {
        return choice;
    }

    /** {@link Choice#LEAVE} is final. */
    synchronized void choose(Choice next) {
        choice = choice == Choice.LEAVE ? choice : next;
        changes.release();
    }

    /** Waits for another choice, a moment at most. */
    public void awaitChange() {
        try {
            boolean unused = changes.tryAcquire(WAIT_MILLIS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** What the page's buttons stand for. */
    public enum Choice {
        TAKE_PART,
        /** Leave the run, and join no other. */
        PAUSE,
        /** Leave the run and end the worker. */
        LEAVE
    }
}
