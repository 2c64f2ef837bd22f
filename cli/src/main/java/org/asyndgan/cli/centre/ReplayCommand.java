package org.asyndgan.cli.centre;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.asyndgan.base.OnExit;
import org.asyndgan.cli.option.LocalRunOption;
import org.asyndgan.cli.option.MainOptions;
import org.asyndgan.cli.option.WorkerFlags;
import org.asyndgan.cli.progress.LogFile;
import org.asyndgan.cli.run.WorkerCommands;
import org.asyndgan.generator.worker.GeneratorReplay;
import org.asyndgan.localstack.LocalStack;
import org.asyndgan.runs.plan.ComputeThreads;
import org.asyndgan.runs.plan.RunFolder;
import org.asyndgan.runtime.setting.WorkerArguments;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code asyndgan replay}: recomputes a run from its log. */
@Command(
        name = "replay",
        description = {
            "Replays a run's generator from its log and compares the weights with the recorded ones at every step."
                    + " Nothing is written to Kafka.",
            "RUN is a demo or train run on this machine; for other runs, pass the generator's kit. Exit code 0 means"
                    + " that the weights of all steps match."
        },
        footer = {"  ./asyndgan replay demo", "  ./asyndgan replay --kit kits/generator --run nuclei --threads 1"})
@MainOptions({"--runs", "--kit", "--run", "--state", "--from-snapshot"})
public final class ReplayCommand implements Callable<Integer> {

    private static final String FROM_SNAPSHOT = "--from-snapshot";

    @Spec
    private CommandSpec spec;

    @Mixin
    private final LocalRunOption local = new LocalRunOption();

    @Option(
            names = FROM_SNAPSHOT,
            description = "Checks only the steps after the generator's oldest usable snapshot; requires its --state.")
    private boolean fromSnapshot;

    @Mixin
    private final WorkerFlags flags = WorkerFlags.of();

    @Override
    public Integer call() {
        LogFile.anywhere();
        if (!local.isGiven()) {
            replay(flags.arguments());
            return 0;
        }
        if (flags.isGiven(ComputeThreads.PROPERTY)) {
            throw new ParameterException(
                    spec.commandLine(),
                    "Run " + local.name
                            + " is a local run and uses its saved settings; remove all flags except --runs, --threads and "
                            + FROM_SNAPSHOT + ".");
        }
        List<String> passed = new ArrayList<>();
        // --set takes precedence over the run's saved --threads.
        flags.arguments().flags().forEach((name, value) -> passed.add("--set=" + name + "=" + value));
        RunFolder folder = RunFolder.existing(local.runs, local.name);
        LogFile.at(folder.log("replay"));
        LocalStack stack = LocalStack.open(folder.path());
        try (var _ = new OnExit(stack::close)) {
            replay(WorkerFlags.parse(ReplayCommand.class, new WorkerCommands(stack, folder).of("replay", passed)));
        }
        return 0;
    }

    private void replay(WorkerArguments arguments) {
        GeneratorReplay.run(arguments, fromSnapshot, spec.commandLine().getOut()::println);
    }
}
