package org.asyndgan.cli.centre;

import java.util.concurrent.Callable;
import org.asyndgan.cli.option.MainOptions;
import org.asyndgan.cli.option.RunFlags;
import org.asyndgan.cli.option.WorkerFlags;
import org.asyndgan.generator.worker.GeneratorProperties;
import org.asyndgan.generator.worker.GeneratorWorker;
import org.asyndgan.protocol.RunSettings;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code asyndgan generator}: runs the central generator against existing brokers. */
@Command(
        name = "generator",
        description = {
            "Creates a run and trains its central generator. Running sites discover the run automatically.",
            "If the run exists, the generator resumes it: its settings need not be repeated and cannot be changed."
        },
        footer = {
            "  ./asyndgan generator --kit kits/generator --run nuclei --image-size 128",
            "  ./asyndgan generator --kit kits/generator --run nuclei --without mercy"
        })
@MainOptions({"--kit", "--run", "--run-file", "--without", "--state", "--steps", "--mode"})
public final class GeneratorCommand implements Callable<Integer> {

    @Mixin
    private final WorkerFlags flags =
            WorkerFlags.of(GeneratorProperties.class).with(new RunFlags(RunSettings.DEFAULT, "name"));

    @Override
    public Integer call() {
        return GeneratorWorker.run(flags.start());
    }
}
