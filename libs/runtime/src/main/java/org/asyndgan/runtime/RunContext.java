package org.asyndgan.runtime;

import java.nio.file.Path;
import org.asyndgan.kafka.Resources;
import org.asyndgan.kafka.log.LinkSettings;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.runtime.setting.WorkerProperties;
import org.asyndgan.runtime.telemetry.Telemetry;

/** The resources of a {@link RunTask}, valid until the task ends or the connection is lost. */
public final class RunContext implements AutoCloseable {

    private final String kind;
    private final RunSettings run;
    private final LinkSettings link;
    private final WorkerProperties properties;
    private final Telemetry local;
    private final StopSignal stop;
    private final Resources resources = new Resources();
    private Telemetry telemetry;

    RunContext(
            String kind,
            RunSettings run,
            LinkSettings link,
            WorkerProperties properties,
            Telemetry local,
            StopSignal stop) {
        this.kind = kind;
        this.run = run;
        this.link = link;
        this.properties = properties;
        this.local = local;
        this.stop = stop;
    }

    public RunSettings run() {
        return run;
    }

    public LinkSettings link() {
        return link;
    }

    /** The worker's folder for this run; see {@link StateFolder#open}. */
    public Path state() {
        return StateFolder.open(properties.stateOf(run, kind), run);
    }

    /** Returns the telemetry for this run. */
    public Telemetry telemetry() {
        if (telemetry == null) {
            telemetry = local.forRun();
        }
        return telemetry;
    }

    /** Registers a resource to be closed with this context, in reverse order of registration. */
    public <T extends AutoCloseable> T own(T resource) {
        return resources.add(resource);
    }

    /**
     * Aborts the worker with exit code 0 if a stop was requested; {@link RunTask#stop} is not called. Use it in long
     * operations that the next start repeats, such as recovery.
     */
    public void checkStop() {
        if (stop.isRequested()) {
            throw new Stopped();
        }
    }

    /** Returns what a task throws so that the worker closes this context and opens the run again, as after a crash. */
    public RuntimeException reopening() {
        return new Reopened();
    }

    @Override
    public void close() {
        resources.close();
    }

    static final class Reopened extends RuntimeException {

        private static final long serialVersionUID = 1;
    }

    static final class Stopped extends RuntimeException {

        private static final long serialVersionUID = 1;
    }
}
