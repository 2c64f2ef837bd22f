package org.asyndgan.command;

import java.util.Optional;
import java.util.concurrent.Callable;
import org.asyndgan.core.protocol.RunSettings;
import org.asyndgan.generator.worker.GeneratorProperties;
import org.asyndgan.generator.worker.GeneratorWorker;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code asyndgan generator}: runs the central generator against existing brokers. */
@Command(
        name = "generator",
        modelTransformer = GeneratorCommand.GeneratorFlags.class,
        description = {
            "Creates a run and trains its central generator. Running sites discover the run automatically.",
            "If the run exists, the generator resumes it: its settings need not be repeated and cannot be changed."
        },
        footer = {
            "  ./asyndgan generator --kit kits/generator --run nuclei --image-size 128",
            "  ./asyndgan generator --kit kits/generator --run nuclei --without mercy"
        })
public final class GeneratorCommand implements Callable<Integer> {

    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() {
        return GeneratorWorker.run(WorkerFlags.start(spec));
    }

    static final class GeneratorFlags extends WorkerFlags {

        GeneratorFlags() {
            super(GeneratorProperties.class);
        }

        @Override
        Optional<RunFlags> runFlags() {
            return Optional.of(new RunFlags(RunSettings.DEFAULT, "name"));
        }
    }
}
