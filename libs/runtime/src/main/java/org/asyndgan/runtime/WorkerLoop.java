package org.asyndgan.runtime;

import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.asyndgan.kafka.ClientCertificate;
import org.asyndgan.kafka.TransportException;
import org.asyndgan.kafka.link.RunCatalog;
import org.asyndgan.kafka.log.LinkSettings;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.runtime.setting.WorkerProperties;
import org.asyndgan.runtime.telemetry.ConnectionHealth;
import org.asyndgan.runtime.telemetry.EventType;
import org.asyndgan.runtime.telemetry.Telemetry;
import org.slf4j.MDC;

/**
 * A worker's life cycle: connect, wait for a run, work on it, and move on to the next.
 *
 * <p>If the brokers or the registry are unreachable, the loop closes all connections, backs off, and recovers as it
 * would after a crash.
 */
@Singleton
final class WorkerLoop {

    private static final Duration IDLE_PAUSE = Duration.ofMillis(1);
    private static final Duration MIN_PAUSE = Duration.ofMillis(250);
    private static final int MAX_DOUBLINGS = 6;

    private static final EventType WAITS = EventType.warn("waits")
            .gauge("asyndgan.worker.waits", "waits")
            .health("has no connection: {because}", "brokers and registry");
    private static final EventType IDLE = EventType.info("idle").health("read the list of runs", "{waitingFor}");
    private static final EventType OPENING =
            EventType.info("opening").health("chose run {run}", "recovery to" + " complete");

    private final WorkerRole role;
    private final WorkerProperties properties;
    private final StopSignal stop;
    private final LinkSettings link;
    private final RunSelection choice;
    private final Telemetry telemetry;
    private final ConnectionHealth connections;
    private int waits;
    private int doublings;

    WorkerLoop(
            WorkerRole role,
            LinkSettings link,
            WorkerProperties properties,
            LatestRun latest,
            Telemetry telemetry,
            ConnectionHealth connections,
            StopSignal stop) {
        this.link = link;
        this.properties = properties;
        this.role = role;
        this.choice = role.selection().orElse(latest);
        this.telemetry = telemetry;
        this.connections = connections;
        this.stop = stop;
    }

    void run(String kind) {
        try {
            connectAndWork(kind);
        } catch (RuntimeException | Error e) {
            Optional<RuntimeException> redacted = role.redact(e);
            if (redacted.isPresent()) {
                throw redacted.get();
            }
            throw e;
        }
    }

    private void connectAndWork(String kind) {
        MDC.put("worker", kind);
        role.logFields().forEach(MDC::put);
        connections.watch(link);
        while (shouldContinue()) {
            try {
                ClientCertificate.of(link.broker()).ifPresent(own -> own.requireValid(Instant.now()));
                role.announce();
                workOnRuns(kind);
            } catch (RunContext.Stopped e) {
                return;
            } catch (RunContext.Reopened e) {
                doublings = 0;
            } catch (TransportException e) {
                if (!e.isRetriable()) {
                    throw e;
                }
                telemetry
                        .event(WAITS)
                        .with("waits", ++waits)
                        .with("because", e.getMessage())
                        .emit();
                stop.await(MIN_PAUSE.multipliedBy(1L << Math.min(doublings++, MAX_DOUBLINGS)));
            }
        }
    }

    private boolean shouldContinue() {
        return !stop.isRequested() && !choice.isOver();
    }

    private void workOnRuns(String kind) {
        try (RunCatalog catalog = choice.connect(link)) {
            String waitingFor = "";
            while (shouldContinue()) {
                Optional<RunSettings> run = choice.select(catalog);
                if (run.isPresent()) {
                    workOn(kind, run.get(), catalog);
                    waitingFor = "";
                } else if (waitingFor.equals(choice.waitingFor())) {
                    stop.await(MIN_PAUSE);
                } else if (shouldContinue()) {
                    waitingFor = choice.waitingFor();
                    telemetry.event(IDLE).with("waitingFor", waitingFor).emit();
                }
            }
        }
    }

    private void workOn(String kind, RunSettings run, RunCatalog catalog) {
        MDC.put("run", run.name());
        telemetry.event(OPENING).with("run", run.name()).emit();
        try (RunContext context = new RunContext(kind, run, link, properties, telemetry, stop)) {
            RunTask task = role.open(context);
            while (!task.isDone() && !stop.isRequested() && choice.staysWith(run, catalog)) {
                if (task.pollOnce() == 0) {
                    stop.await(IDLE_PAUSE);
                }
                doublings = 0;
            }
            if (task.isDone() || choice.isDone(run)) {
                task.finish();
                choice.done(run);
            } else if (stop.isRequested()) {
                task.stop();
            } else {
                task.leave();
            }
        } finally {
            MDC.remove("run");
        }
    }
}
