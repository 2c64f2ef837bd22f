package org.asyndgan.worker;

import java.nio.file.Path;
import java.util.Optional;
import org.asyndgan.core.protocol.RunEvent;
import org.asyndgan.core.protocol.RunSettings;
import org.asyndgan.core.protocol.SiteId;
import org.asyndgan.transport.Resources;
import org.asyndgan.transport.link.LossyOutbox;
import org.asyndgan.transport.log.LinkSettings;
import org.asyndgan.worker.setting.WorkerProperties;
import org.asyndgan.worker.telemetry.Telemetry;
import org.asyndgan.worker.telemetry.WorkerHealth;

/** What a {@link RunTask} works with, from the opening of a run until the task ends or the connection is lost. */
public final class RunContext implements AutoCloseable {

    private final String kind;
    private final Optional<SiteId> site;
    private final RunSettings run;
    private final LinkSettings link;
    private final WorkerProperties properties;
    private final Telemetry local;
    private final StopSignal stop;
    private final Resources resources = new Resources();
    private Telemetry telemetry;

    RunContext(
            String kind,
            Optional<SiteId> site,
            RunSettings run,
            LinkSettings link,
            WorkerProperties properties,
            Telemetry local,
            StopSignal stop) {
        this.kind = kind;
        this.site = site;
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
        String worker = site.map(name -> "site-" + name).orElse(kind);
        return StateFolder.open(properties.stateOf(run, worker), run);
    }

    /** Publishes to the site's topic of events, or else to the centre's. */
    public Telemetry telemetry() {
        if (telemetry == null) {
            LossyOutbox<RunEvent> outbox =
                    own(site.isPresent() ? LossyOutbox.events(link, run, site.get()) : LossyOutbox.events(link, run));
            telemetry = local.publishingAs(site.map(RunEvent::sourceOf).orElse(kind), outbox::send);
        }
        return telemetry;
    }

    public WorkerHealth health() {
        return local.health();
    }

    /** Closes the resource with this context, in reverse order of the calls. */
    public <T extends AutoCloseable> T own(T resource) {
        return resources.add(resource);
    }

    /**
     * Ends the worker by an exception, with exit code 0, if it was asked to stop. For long work that the next start repeats,
     * such as a recovery; {@link RunTask#stop} is not called.
     */
    public void checkStop() {
        if (stop.isRequested()) {
            throw new Stopped();
        }
    }

    @Override
    public void close() {
        resources.close();
    }

    static final class Stopped extends RuntimeException {

        private static final long serialVersionUID = 1;
    }
}
