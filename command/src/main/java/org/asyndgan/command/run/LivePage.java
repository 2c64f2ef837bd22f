package org.asyndgan.command.run;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.asyndgan.command.progress.Screen;
import picocli.CommandLine.Option;

/** The options and the process of a local run's live page. If the page fails, the run goes on without it. */
public final class LivePage implements AutoCloseable {

    @Option(names = "--no-live", description = "Leaves out the live page on 127.0.0.1.")
    private boolean isLeftOut;

    @Option(names = "--live-port", paramLabel = "PORT", description = "Port of the live page (any that is free).")
    private int port;

    @Option(names = "--open", description = "Opens the live page in a browser.")
    private boolean isOpened;

    private Optional<WorkerProcess> process = Optional.empty();
    private boolean isTold;

    /** @throws IllegalArgumentException if the options are wrong */
    public void requireConsistent() {
        if (port < 0 || port > 65_535) {
            throw new IllegalArgumentException(
                    "--live-port " + port + " must be from 1 to 65535, or 0 for any that is free");
        }
        if (isLeftOut && (port != 0 || isOpened)) {
            throw new IllegalArgumentException("--open and --live-port need the live page; leave out --no-live");
        }
    }

    void start(WorkerCommands commands) {
        if (!isLeftOut) {
            List<String> command = commands.of("live", List.of("--http-port=" + port));
            process = Optional.of(new Launcher(commands.folder()).start("live", command));
        }
    }

    /** Prints its address, or its failure, the first time that either is known. */
    void tell(Screen screen) {
        if (isTold || process.isEmpty()) {
            return;
        }
        Optional<URI> address = process.get().endpoint();
        if (address.isPresent()) {
            isTold = true;
            screen.note("Live page: " + address.get());
            if (isOpened) {
                open(address.get(), screen);
            }
        } else if (!process.get().isAlive()) {
            isTold = true;
            screen.note("The live page did not start; the run goes on without it. Its log is logs/live.log.");
        }
    }

    private static void open(URI address, Screen screen) {
        String opener = System.getProperty("os.name").startsWith("Mac") ? "open" : "xdg-open";
        try {
            new ProcessBuilder(opener, address.toString())
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
        } catch (IOException e) {
            screen.note("No browser could be opened (" + opener + " is missing). Open " + address + " yourself.");
        }
    }

    @Override
    public void close() {
        process.ifPresent(page -> {
            page.askToEnd();
            page.awaitEnd(Duration.ofSeconds(10));
        });
    }
}
