package org.asyndgan.cli.centre;

import java.util.concurrent.Callable;
import org.asyndgan.cli.option.WorkerFlags;
import org.asyndgan.live.LiveWorker;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code asyndgan live}: serves the live page of a run from existing brokers. */
@Command(
        name = "live",
        description = {
            "Serves a live dashboard of a run: state, sites, losses, preview images and scores.",
            "It is read-only and shows the whole run even if started late. Without --run it follows the latest run."
        },
        footer = "  ./asyndgan live --kit kits/live --http-port 8088")
public final class LiveCommand implements Callable<Integer> {

    @Mixin
    private final WorkerFlags flags = WorkerFlags.of();

    @Override
    public Integer call() {
        return LiveWorker.run(flags.start());
    }
}
