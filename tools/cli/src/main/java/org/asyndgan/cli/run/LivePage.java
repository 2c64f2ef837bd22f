package org.asyndgan.cli.run;

import java.net.URI;
import java.util.Optional;
import org.asyndgan.cli.progress.Screen;
import picocli.CommandLine.Option;

/** The options and the worker of a local run's live page. If the page fails, the run continues without it. */
public final class LivePage {

    @Option(names = "--no-live", description = "Disables the live page on 127.0.0.1.")
    private boolean isDisabled;

    @Option(names = "--live-port", paramLabel = "PORT", description = "Port of the live page (any free port).")
    private int port;

    private Optional<WorkerThread> worker = Optional.empty();
    private boolean isAnnounced;

    /** Throws {@link IllegalArgumentException} if the options are invalid or contradictory. */
    public void requireConsistent() {
        if (port < 0 || port > 65_535) {
            throw new IllegalArgumentException(
                    "--live-port " + port + " must be from 1 to 65535, or 0 for any free port");
        }
        if (isDisabled && port != 0) {
            throw new IllegalArgumentException("--live-port requires the live page; remove --no-live");
        }
    }

    void start(LocalWorkers workers) {
        if (!isDisabled) {
            worker = Optional.of(workers.startLivePage(port));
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
