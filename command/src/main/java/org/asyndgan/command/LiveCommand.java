package org.asyndgan.command;

import java.util.Optional;
import java.util.concurrent.Callable;
import org.asyndgan.live.LiveProperties;
import org.asyndgan.live.LiveWorker;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code asyndgan live}: the live page of a run, against given brokers. */
@Command(
        name = "live",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        modelTransformer = LiveCommand.LiveFlags.class,
        description = {
            "Serves a page that shows a run while it trains: state, sites, losses, probe images, scores.",
            "It only reads, and shows the whole run even if it starts late. Without --run it follows the latest run."
        },
        footerHeading = "%nExample:%n",
        footer = "  ./asyndgan live --kit kits/live --http-port 8088")
public final class LiveCommand implements Callable<Integer> {

    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() {
        return LiveWorker.run(WorkerFlags.start(spec));
    }

    static final class LiveFlags extends WorkerFlags {

        LiveFlags() {
            super(LiveProperties.class);
        }

        @Override
        Optional<RunFlags> runFlags() {
            return Optional.empty();
        }
    }
}
