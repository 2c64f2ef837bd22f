package org.asyndgan.cli.run;

import java.util.List;
import org.asyndgan.cli.plan.RunFolder;
import org.asyndgan.localstack.LocalStack;
import org.asyndgan.runtime.StopSignal;

/** Replays a local run's generator in a child process that is configured like the original one. */
public record LocalReplay(RunFolder folder) {

    /**
     * Starts the run's broker and registry, replays, and prints the result.
     *
     * @return the exit code: 0 if every step led to the recorded weights
     */
    public int execute(List<String> flags) {
        try (StopSignal stop = StopSignal.ofThisProcess();
                LocalStack stack = LocalStack.open(folder.path())) {
            List<String> command = new WorkerCommands(stack, folder).of("replay", flags);
            return new Launcher(folder).startInForeground("replay", command).awaitExit(stop);
        }
    }

    /** Replays on a running stack and returns whether every step reproduces the recorded weights. Logs details. */
    public boolean isEqual(LocalStack stack) {
        try (StopSignal stop = StopSignal.ofThisProcess()) {
            List<String> command = new WorkerCommands(stack, folder).of("replay", List.of());
            return new Launcher(folder).start("replay", command).awaitExit(stop) == 0;
        }
    }
}
