package org.asyndgan.command.run;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.worker.StopSignal;
import org.asyndgan.worker.Worker;

/** A child process that works for a run, and the log that it writes. */
public final class WorkerProcess {

    /** The exit code after SIGKILL. */
    private static final int KILLED = 137;

    private static final String NOTHING = "it wrote nothing";
    private static final String SERVING = "Serving /health and /prometheus url=";
    private static final Duration POLL = Duration.ofMillis(200);
    private static final Duration LIMIT = Duration.ofSeconds(10);

    private final String name;
    private final Process process;
    private final Path log;
    private final long from;

    /** @param from byte offset of this process's first line in the log */
    WorkerProcess(String name, Process process, Path log, long from) {
        this.name = name;
        this.process = process;
        this.log = log;
        this.from = from;
    }

    public boolean isAlive() {
        return process.isAlive();
    }

    public boolean isDone() {
        return !process.isAlive() && process.exitValue() == 0;
    }

    /** @throws CodedException ADG-704 if the process has failed */
    public void requireHealthy() {
        if (!isAlive() && !isDone() && process.exitValue() == KILLED) {
            throw new CodedException(
                    ErrorCode.WORKER_FAILED,
                    "The " + name.replace('-', ' ')
                            + " was killed (exit code " + KILLED + "): by somebody, or by the operating system because"
                            + " memory ran out, which its log (dmesg) then says. Start with fewer sites, smaller batches or"
                            + " images, or on a machine with more memory. All that it wrote is in " + log + ".");
        }
        if (!isAlive() && !isDone()) {
            throw new CodedException(
                    ErrorCode.WORKER_FAILED,
                    "The " + name.replace('-', ' ') + " ended with exit code " + process.exitValue() + ": "
                            + failureMessage() + " All that it wrote is in " + log + ".");
        }
    }

    /** The last log line if the worker reported its own failure, otherwise the last error line. */
    private String failureMessage() {
        List<String> lines = linesOfLog();
        String last = lines.isEmpty() ? NOTHING : lines.get(lines.size() - 1);
        if (process.exitValue() != Worker.FAILED) {
            last = lines.stream()
                    .filter(WorkerProcess::isError)
                    .reduce((earlier, later) -> later)
                    .orElse(last);
        }
        String words = last.strip();
        return words.endsWith(".") || words.endsWith(")") ? words : words + ".";
    }

    private List<String> linesOfLog() {
        try (InputStream file = Files.newInputStream(log)) {
            file.skipNBytes(from);
            // What a library wrote in another encoding must not hide the rest.
            return new String(file.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank())
                    .toList();
        } catch (IOException e) {
            return List.of();
        }
    }

    private static boolean isError(String line) {
        String upper = line.toUpperCase(Locale.ROOT);
        return upper.contains(" ERROR ")
                || line.startsWith("Exception in thread")
                || upper.contains("OUTOFMEMORYERROR");
    }

    public long pid() {
        return process.pid();
    }

    public int exitCode() {
        return process.exitValue();
    }

    /** Where it serves {@code /health}, as its log tells; nothing before it does. */
    public Optional<URI> endpoint() {
        return linesOfLog().stream()
                .filter(line -> line.contains(SERVING))
                .reduce((earlier, later) -> later)
                .map(line -> URI.create(
                        line.substring(line.indexOf(SERVING) + SERVING.length()).strip()));
    }

    /** Sends SIGKILL and waits for the exit. */
    public void kill() {
        process.destroyForcibly();
        awaitEnd(LIMIT);
    }

    /** Sends SIGTERM; the worker saves its state first. */
    public void askToEnd() {
        process.destroy();
    }

    /** Waits for its end, passes a stop signal on to it, and returns its exit code. */
    public int awaitEnd(StopSignal stop) {
        while (isAlive() && !stop.isRequested()) {
            stop.await(POLL);
        }
        askToEnd();
        return process.onExit().join().exitValue();
    }

    /** Waits for the exit, and kills the process after the limit. */
    public void awaitEnd(Duration limit) {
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
