package org.asyndgan.runtime;

import io.micronaut.runtime.server.EmbeddedServer;
import jakarta.inject.Singleton;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.Progress;
import org.asyndgan.nn.backend.Engine;
import org.asyndgan.protocol.RunEvent;
import org.asyndgan.runtime.setting.EffectiveSettings;
import org.asyndgan.runtime.setting.EngineProperties;
import org.asyndgan.runtime.setting.HttpProperties;
import org.asyndgan.runtime.setting.Settings;
import org.asyndgan.runtime.setting.WorkerArguments;
import org.asyndgan.runtime.setting.WorkerProperties;
import org.asyndgan.runtime.telemetry.ProgressLog;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs a worker process: HTTP server, signals and exit code. All settings are checked before anything connects. */
public final class Worker {

    /** Exit code: the work is done, or a stop was requested. */
    public static final int DONE = 0;

    /** Exit code: the worker failed, and printed the reason to stderr. */
    public static final int FAILED = 1;

    /** Exit code: a newer worker of the same party has taken over. Restarting this one would fence the newer one. */
    public static final int REPLACED = 3;

    private static final Logger LOG = LoggerFactory.getLogger(Worker.class);

    private Worker() {}

    /**
     * Runs a worker on the calling thread until it is done, fails, or receives SIGTERM. On SIGTERM it completes the
     * current poll and saves its state, however long that takes.
     *
     * @param kind {@code generator}, {@code site} or {@code segmenter}; selects the {@link WorkerRole}
     * @param beans existing objects that the role can inject
     * @return the exit code
     */
    public static int run(String kind, WorkerArguments arguments, Object... beans) {
        StopSignal stop = new StopSignal();
        CompletableFuture<Integer> code = new CompletableFuture<>();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> terminate(stop, code), "stop-" + kind));
        try {
            code.complete(runUntil(stop, kind, arguments, beans));
        } finally {
            code.complete(FAILED);
        }
        return code.join();
    }

    /** Runs a worker as {@link #run} does, but stops on the given signal instead of SIGTERM. */
    public static int runUntil(StopSignal stop, String kind, WorkerArguments arguments, Object... beans) {
        Progress.showOn(new ProgressLog());
        try {
            return work(stop, kind, arguments, beans);
        } catch (Throwable e) { // This also catches errors, such as a missing native library.
            System.err.println(logFailure(kind, e));
            return CodedException.in(e)
                            .filter(it -> it.code() == ErrorCode.WORKER_FENCED)
                            .isPresent()
                    ? REPLACED
                    : FAILED;
        }
    }

    /** Runs a worker beside others in this JVM, without printing. Returns the error message if it fails. */
    public static Optional<String> runEmbedded(
            StopSignal stop, String kind, WorkerArguments arguments, RunEvent.Listener listener, TrainingSlots slots) {
        try {
            work(stop, kind, arguments, listener, slots);
            return Optional.empty();
        } catch (Throwable e) {
            String message = logFailure(kind, e);
            LOG.error("{}", message);
            return Optional.of(message);
        }
    }

    private static int work(StopSignal stop, String kind, WorkerArguments arguments, Object... beans) {
        Object[] all = Stream.concat(Stream.of(stop), Stream.of(beans)).toArray();
        return Settings.withBean(kind, arguments, Lifecycle.class, worker -> worker.work(kind), all);
    }

    private static String logFailure(String kind, Throwable e) {
        Failure failure = Failure.of(kind, e);
        (failure.isExplained() ? LOG.atDebug() : LOG.atError()).setCause(e).log("The worker failed");
        return failure.message();
    }

    /** Halts with the worker's exit code; the JVM would exit with 143 after SIGTERM. */
    private static void terminate(StopSignal stop, CompletableFuture<Integer> code) {
        if (!code.isDone()) {
            stop.request("the process received a termination signal");
            Runtime.getRuntime().halt(code.join());
        }
    }

    @Singleton
    record Lifecycle(
            WorkerProperties properties,
            HttpProperties http,
            EngineProperties engine,
            WorkerLoop loop,
            EffectiveSettings settings,
            EmbeddedServer server,
            StopSignal stop) {

        int work(String kind) {
            if (properties.exitWithParent()) {
                stopWithParent();
            }
            engine.activate(properties.threads());
            LOG.info("Starting {} {}", kind, settings.line());
            Engine.unusedGpu().ifPresent(LOG::info);
            serve();
            loop.run(kind);
            stop.await(http.linger());
            LOG.info("Stopped {} {}", kind, stop.isRequested() ? "because " + stop.reason() : "done=true");
            return DONE;
        }

        private void stopWithParent() {
            var _ = ProcessHandle.current()
                    .parent()
                    .map(ProcessHandle::onExit)
                    .orElse(CompletableFuture.completedFuture(null))
                    .thenRun(() -> stop.request("its parent process exited"));
        }

        private void serve() {
            try {
                server.start();
                LOG.info("Serving /health and /prometheus url={}", server.getURI());
            } catch (RuntimeException e) {
                throw new CodedException(
                        ErrorCode.PORT_TAKEN,
                        "The HTTP server cannot listen on " + http.host() + ":" + http.port()
                                + ". Set asyndgan.http.port to a free port (0 picks one), and asyndgan.http.host"
                                + " to an address of this machine.",
                        e);
            }
        }
    }
}
