package org.asyndgan.cli.run;

import java.net.URI;
import java.util.Optional;
import org.asyndgan.cli.progress.Screen;
import picocli.CommandLine.Option;

/** The option and the worker of a local run's live page. If the page fails, the run continues without it. */
public final class LivePage {

    @Option(names = "--no-live", description = "Disables the live page on 127.0.0.1.")
    private boolean isDisabled;

    private Optional<WorkerThread> worker = Optional.empty();
    private boolean isAnnounced;

    void start(LocalWorkers workers) {
        if (!isDisabled) {
            worker = Optional.of(workers.startLivePage());
        }
    }

    /** Prints the page's address, or reports that the page failed to start. Prints at most once. */
    void announce(Screen screen) {
        if (isAnnounced || worker.isEmpty()) {
            return;
        }
        Optional<URI> address = worker.get().endpoint();
        if (address.isPresent()) {
            isAnnounced = true;
            screen.note("Live page: " + address.get());
        } else if (!worker.get().isAlive()) {
            isAnnounced = true;
            screen.note("The live page did not start; the run continues without it. Its log is logs/live.log.");
        }
    }
}
