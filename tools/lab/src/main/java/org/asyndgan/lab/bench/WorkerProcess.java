package org.asyndgan.lab.bench;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.runtime.StopSignal;

/** A worker's child process and its log file. */
final class WorkerProcess {

    /** The exit code after SIGKILL. */
    private static final int KILLED = 137;

    private static final String EMPTY_LOG = "its log is empty";
    private static final Duration POLL = Duration.ofMillis(200);
    private static final Duration LIMIT = Duration.ofSeconds(10);

    private final String name;
    private final Process process;
    private final WorkerLog log;

    /** Wraps a process whose output starts at byte offset {@code from} of the log. */
    WorkerProcess(String name, Process process, Path log, long from) {
        this.name = name;
        this.process = process;
        this.log = new WorkerLog(log, from);
    }

    boolean isAlive() {
        return process.isAlive();
    }

    boolean isDone() {
        return !process.isAlive() && process.exitValue() == 0;
    }

    /** Fails with ADG-704 if the process has failed. */
    void requireHealthy() {
        if (!isAlive() && !isDone()) {
            String what = exitCode() == KILLED
                    ? " was killed (exit code " + KILLED + "), either manually or by the operating system"
                            + " because memory ran out (check dmesg). Use fewer sites, smaller batches or images, or"
                            + " a machine with more memory."
                    : " exited with code " + exitCode() + ": " + failureMessage();
            throw new CodedException(
                    ErrorCode.WORKER_FAILED,
                    "The " + name.replace('-', ' ') + what + " Its log is " + log.path() + ".");
        }
    }

    /** Returns the last log line, in which a worker reports its failure. */
    private String failureMessage() {
        List<String> lines = log.lines();
        String last = lines.isEmpty() ? EMPTY_LOG : lines.getLast();

        String message = last.strip();
        return message.endsWith(".") || message.endsWith(")") ? message : message + ".";
    }

    /** The lines that this process has logged. */
    List<String> lines() {
        return log.lines();
    }

    long pid() {
        return process.pid();
    }

    int exitCode() {
        return process.exitValue();
    }

    /** The address of {@code /health}, parsed from the log; empty until the worker is serving. */
    Optional<URI> endpoint() {
        return log.endpoint();
    }

    /** Sends SIGKILL and waits for the process to exit. */
    void kill() {
        process.destroyForcibly();
        awaitExit(LIMIT);
    }

    /** Sends SIGTERM; the worker saves its state first. */
    void requestStop() {
        process.destroy();
    }

    /** Waits for the process to exit, forwarding any stop signal, and returns its exit code. */
    int awaitExit(StopSignal stop) {
        while (isAlive() && !stop.isRequested()) {
            stop.await(POLL);
        }
        requestStop();
        return process.onExit().join().exitValue();
    }

    /** Waits for the process to exit, and kills it if the time limit expires. */
    void awaitExit(Duration limit) {
        try {
            if (!process.waitFor(limit.toMillis(), TimeUnit.MILLISECONDS)) {
                process.destroyForcibly().waitFor();
            }
        } catch (InterruptedException e) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
        }
    }
}
