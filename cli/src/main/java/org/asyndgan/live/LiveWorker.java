package org.asyndgan.live;

import io.micronaut.context.annotation.Requires;
import jakarta.inject.Singleton;
import java.util.List;
import org.asyndgan.kafka.link.RunCatalog;
import org.asyndgan.kafka.link.RunTail;
import org.asyndgan.live.view.RunView;
import org.asyndgan.protocol.FoldRecord;
import org.asyndgan.protocol.Preview;
import org.asyndgan.protocol.RunEvent;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.runtime.RunContext;
import org.asyndgan.runtime.RunTask;
import org.asyndgan.runtime.Worker;
import org.asyndgan.runtime.WorkerRole;
import org.asyndgan.runtime.setting.WorkerArguments;

/** Serves the live page of the named run, or of the latest run if no name is given. */
@Singleton
@Requires(env = "live")
public final class LiveWorker implements WorkerRole {

    private final ShownRun shown;

    LiveWorker(ShownRun shown) {
        this.shown = shown;
    }

    /** Runs until the process is stopped, and returns the exit code. */
    public static int run(WorkerArguments arguments) {
        return Worker.run("live", arguments);
    }

    @Override
    public boolean followsLatestRun() {
        return true;
    }

    /** Reads the run from the beginning, also after a reconnect, so that the view sees each record once. */
    @Override
    public RunTask open(RunContext context) {
        RunSettings run = context.run();
        List<SiteId> sites;
        try (RunCatalog catalog = new RunCatalog(context.link())) {
            sites = catalog.sitesOf(run);
        }
        RunTail<Object> tail = context.own(RunTail.all(context.link(), run, sites));
        RunView view = new RunView(run, sites);
        context.own(shown.show(view));
        return () -> {
            List<RunTail.Entry<Object>> entries = tail.pollEntries();
            entries.forEach(entry -> add(entry, view));
            return entries.size();
        };
    }

    private static void add(RunTail.Entry<Object> entry, RunView view) {
        if (entry.value() instanceof RunEvent event) {
            view.event(event);
        } else if (entry.value() instanceof FoldRecord record) {
            view.record(record, entry.at());
        } else if (entry.value() instanceof Preview preview) {
            view.preview(preview);
        }
    }
}
