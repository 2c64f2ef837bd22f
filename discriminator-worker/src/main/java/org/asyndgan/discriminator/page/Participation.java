package org.asyndgan.discriminator.page;

import io.micronaut.context.annotation.Requires;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.asyndgan.base.WholeFile;

/** What the people at a site have chosen on its page. It holds for all runs, and after a restart. Thread-safe. */
@Singleton
@Requires(env = "site")
public final class Participation {

    private static final long WAIT_MILLIS = 200;

    private final Semaphore changes = new Semaphore(0);
    private Choice choice = Choice.TAKE_PART;
    private Path marker;

    /** Starts paused if the marker exists. It is a file that pausing and leaving create, and taking part deletes. */
    public synchronized void restore(Path marker) {
        this.marker = marker;
        if (choice == Choice.TAKE_PART && Files.exists(marker)) {
            choice = Choice.PAUSE;
        }
    }

    public synchronized Choice choice() {
        return choice;
    }

    /**
     * {@link Choice#LEAVE} is final for this process.
     *
     * @throws IOException if the choice cannot be saved; it holds until the process ends
     */
    synchronized void choose(Choice next) throws IOException {
        choice = choice == Choice.LEAVE ? choice : next;
        changes.release();
        if (marker == null) {
            throw new IOException("The worker is still starting");
        } else if (choice == Choice.TAKE_PART) {
            Files.deleteIfExists(marker);
        } else {
            WholeFile.write(marker, file -> Files.write(file, new byte[0]));
        }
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
        /** Leave the run and end the worker. Its next start is paused. */
        LEAVE
    }
}
