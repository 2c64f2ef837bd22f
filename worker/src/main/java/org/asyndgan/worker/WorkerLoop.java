package org.asyndgan.worker;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.asyndgan.core.protocol.RunSettings;
import org.asyndgan.transport.ClientCertificate;
import org.asyndgan.transport.TransportException;
import org.asyndgan.transport.link.RunCatalog;
import org.asyndgan.transport.log.LinkSettings;
import org.asyndgan.worker.setting.LinkProperties;
import org.asyndgan.worker.setting.Settings;
import org.asyndgan.worker.setting.WorkerArguments;
import org.asyndgan.worker.setting.WorkerProperties;
import org.asyndgan.worker.telemetry.ConnectionHealth;
import org.asyndgan.worker.telemetry.EventType;
import org.asyndgan.worker.telemetry.Meters;
import org.asyndgan.worker.telemetry.Telemetry;
import org.asyndgan.worker.telemetry.WorkerHealth;
import org.slf4j.MDC;

/**
 * A worker's life cycle: connect, wait for a run, work on it, go on to the next.
 *
 * <p>When brokers or registry do not answer, at the start or later, it closes everything, waits, and begins again as after a
 * crash.
 */
final class WorkerLoop {

    private static final Duration IDLE_PAUSE = Duration.ofMillis(1);
    private static final Duration MIN_PAUSE = Duration.ofMillis(250);
    private static final int MAX_DOUBLINGS = 6;

    private static final EventType WAITS = EventType.warn("waits")
            .gauge("asyndgan.worker.waits", "waits")
            .health("has no connection: {because}", "brokers and registry");
    private static final EventType IDLE = EventType.info("idle").health("read the list of runs", "{waitingFor}");
    private static final EventType OPENING = EventType.info("opening").health("chose run {run}", "its own recovery");

    private final String kind;
    private final WorkerRole role;
    private final Settings settings;
    private final StopSignal stop;
    private final LinkSettings link;
    private final RunChoice choice;
    private final Telemetry telemetry;
    private int waits;
    private int doublings;

    WorkerLoop(String kind, WorkerRole role, Settings settings, WorkerArguments arguments, StopSignal stop) {
        this.kind = kind;
        this.role = role;
        this.settings = settings;
        this.stop = stop;
        this.link = settings.bind(LinkProperties.class).settings();
        this.telemetry =
                new Telemetry(kind, event -> {}, settings.bean(Meters.class), settings.bean(WorkerHealth.class));
        this.choice = new RunChoice(
                role, Optional.ofNullable(settings.bean(WorkerProperties.class).run()), arguments, telemetry);
    }

    void run() {
        MDC.put("worker", kind);
        role.site().ifPresent(site -> MDC.put("site", site.slug()));
        settings.bean(ConnectionHealth.class).watch(link);
        while (goesOn()) {
            try {
                ClientCertificate.of(link.broker()).ifPresent(own -> own.requireValid(Instant.now()));
                role.announce();
                workOnRuns();
            } catch (RunContext.Stopped e) {
                return;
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

    private boolean goesOn() {
        return !stop.isRequested() && !choice.isOver();
    }

    private void workOnRuns() {
        try (RunCatalog catalog = new RunCatalog(link)) {
            String waitingFor = "";
            while (goesOn()) {
                Optional<RunSettings> run = choice.among(catalog);
                if (run.isPresent()) {
                    workOn(run.get(), catalog);
                    waitingFor = "";
                } else if (waitingFor.equals(choice.wanted())) {
                    stop.await(MIN_PAUSE);
                } else if (goesOn()) {
                    waitingFor = choice.wanted();
                    telemetry.event(IDLE).with("waitingFor", waitingFor).emit();
                }
            }
        }
    }

    private void workOn(RunSettings run, RunCatalog catalog) {
        MDC.put("run", run.name());
        telemetry.event(OPENING).with("run", run.name()).emit();
        try (RunContext context = new RunContext(kind, role.site(), run, link, settings, stop)) {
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
