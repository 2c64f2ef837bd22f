package org.asyndgan.worker;

import io.micronaut.runtime.server.EmbeddedServer;
import jakarta.inject.Singleton;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.worker.setting.EffectiveSettings;
import org.asyndgan.worker.setting.EngineProperties;
import org.asyndgan.worker.setting.HttpProperties;
import org.asyndgan.worker.setting.Settings;
import org.asyndgan.worker.setting.WorkerArguments;
import org.asyndgan.worker.setting.WorkerProperties;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A worker's process: settings, HTTP server, signals and exit code. All settings are checked before anything connects. */
@Singleton
public final class Worker {

    /** The work is done, or the worker was asked to stop. */
    public static final int DONE = 0;

    /** The worker cannot go on; one sentence on stderr says why. */
    public static final int FAILED = 1;

    /** A newer worker of the same party has taken over. Restarting this one would replace that one in turn. */
    public static final int REPLACED = 3;

    private static final Logger LOG = LoggerFactory.getLogger(Worker.class);

    private final WorkerProperties properties;
    private final HttpProperties http;
    private final EngineProperties engine;
    private final WorkerLoop loop;
    private final EffectiveSettings settings;
    private final EmbeddedServer server;
    private final StopSignal stop;

    Worker(
            WorkerProperties properties,
            HttpProperties http,
            EngineProperties engine,
            WorkerLoop loop,
            EffectiveSettings settings,
            EmbeddedServer server,
            StopSignal stop) {
        this.properties = properties;
        this.http = http;
        this.engine = engine;
        this.loop = loop;
        this.settings = settings;
        this.server = server;
        this.stop = stop;
    }

    /**
     * Runs a worker on the calling thread until it is done, fails, or gets SIGTERM. After SIGTERM it completes its turn and
     * saves its state, however long that takes.
     *
     * @param kind {@code generator}, {@code site}, {@code segmenter} or {@code live}; selects the {@link WorkerRole}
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

    /** The same, stopped by the given signal instead of SIGTERM. */
    public static int runUntil(StopSignal stop, String kind, WorkerArguments arguments, Object... beans) {
        try {
            Object[] all = Stream.concat(Stream.of(stop), Stream.of(beans)).toArray();
            return Settings.withBean(kind, arguments, Worker.class, worker -> worker.work(kind), all);
        } catch (Throwable e) { // Errors too: a missing native library is one.
            Failure failure = Failure.of(kind, e);
            (failure.isExplained() ? LOG.atDebug() : LOG.atError()).setCause(e).log("The worker failed");
            System.err.println(failure.sentence());
            return CodedException.in(e)
                            .filter(it -> it.code() == ErrorCode.WORKER_FENCED)
                            .isPresent()
                    ? REPLACED
                    : FAILED;
        }
    }

    private int work(String kind) {
        if (properties.exitWithParent()) {
            stopWithParent();
        }
        engine.activate(properties.threads());
        LOG.info("Starting {} {}", kind, settings.line());
        serve();
        loop.run(kind);
        stop.await(http.linger());
        LOG.info("Ended {} {}", kind, stop.isRequested() ? "because " + stop.reason() : "done=true");
        return DONE;
    }

    /** Halts with the worker's exit code, because the JVM's own after SIGTERM is 143. */
    private static void terminate(StopSignal stop, CompletableFuture<Integer> code) {
        if (!code.isDone()) {
            stop.request("the process was told to end");
            Runtime.getRuntime().halt(code.join());
        }
    }

    private void stopWithParent() {
        var unused = ProcessHandle.current()
                .parent()
                .map(ProcessHandle::onExit)
                .orElse(CompletableFuture.completedFuture(null))
                .thenRun(() -> stop.request("the process that started it is gone"));
    }

    private void serve() {
        try {
            server.start();
            LOG.info("Serving /health and /prometheus url={}", server.getURI());
        } catch (RuntimeException e) {
            throw new WorkerException(
                    ErrorCode.HTTP_BIND_FAILED,
                    "The HTTP server cannot listen on " + http.host() + ":" + http.port()
                            + ". Set asyndgan.http.port to a port that is free, or to 0 to take any, and asyndgan.http.host"
                            + " to an address of this machine.",
                    e);
        }
    }
}
