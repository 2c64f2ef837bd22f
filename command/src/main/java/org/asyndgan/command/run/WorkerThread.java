package org.asyndgan.command.run;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.command.progress.LogFile;
import org.asyndgan.worker.StopSignal;
import org.asyndgan.worker.Worker;
import org.asyndgan.worker.setting.WorkerArguments;

/**
 * A worker of a local run on a thread of this JVM, so that all workers share their loaded and compiled code. It has its own
 * Micronaut context, Kafka clients and log file.
 */
final class WorkerThread {

    private static final Duration TIME_TO_STOP = Duration.ofSeconds(50);

    private final StopSignal stop = new StopSignal();
    private final Thread thread;
    private final WorkerLog log;
    private volatile Optional<String> failure = Optional.of("It ended unexpectedly, perhaps because memory ran out.");

    /** Starts the worker. Its role is its kind, such as {@code generator}, or {@code site-NAME}. */
    WorkerThread(String role, WorkerArguments arguments, Path logFile) {
        this.log = new WorkerLog(logFile, logFile.toFile().length());
        this.thread = new Thread(() -> work(role.replaceFirst("-.*", ""), arguments), role);
        thread.start();
    }

    private void work(String kind, WorkerArguments arguments) {
        LogFile.ofThisThread(log.path());
        failure = Worker.runEmbedded(stop, kind, arguments);
    }

    boolean isAlive() {
        return thread.isAlive();
    }

    boolean isDone() {
        return !isAlive() && failure.isEmpty();
    }

    /** Fails with ADG-704 if the worker has failed. */
    void requireHealthy() {
        if (!isAlive() && failure.isPresent()) {
            throw new CodedException(
                    ErrorCode.WORKER_FAILED,
                    "The " + thread.getName().replaceFirst("-", " ") + " failed: " + failure.get() + " Its log is "
                            + log.path() + ".");
        }
    }

    /** The address of its HTTP server; empty until it is serving. */
    Optional<URI> endpoint() {
        return log.endpoint();
    }

    /** The worker completes its current poll and saves its state first. */
    void requestStop() {
        stop.request("the local run ends");
    }

    void awaitExit() {
        try {
            thread.join(TIME_TO_STOP.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
