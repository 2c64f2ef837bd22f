package org.asyndgan.worker.setting;

import io.micronaut.core.cli.CommandLine;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.asyndgan.core.protocol.RunSettings;

/**
 * What a worker is started with. Settings go by their full names, such as {@code asyndgan.link.brokers}.
 *
 * @param flags settings that win over the environment and files
 * @param kit settings of the kit and, over those, of {@code --config}; the environment wins over them
 * @param runFlags puts the run settings that were given over others. The generator makes a new run with them; for an
 *     existing run they are conditions, which it meets if they change nothing
 */
public record WorkerArguments(Map<String, Object> flags, Map<String, Object> kit, UnaryOperator<RunSettings> runFlags) {

    /** Without a kit and without run settings. */
    public static WorkerArguments of(Map<String, Object> flags) {
        return new WorkerArguments(flags, Map.of(), UnaryOperator.identity());
    }

    /** From arguments such as {@code --asyndgan.run=nuclei}. */
    public static WorkerArguments parse(String... arguments) {
        return of(CommandLine.parse(arguments).getUndeclaredOptions());
    }

    /** The first of the given run settings that a run does not have, in whole sentences. */
    public Optional<String> unmetCondition(RunSettings run) {
        try {
            Map<String, Object> asked = runFlags.apply(run).values();
            return run.values().entrySet().stream()
                    .filter(setting -> !setting.getValue().equals(asked.get(setting.getKey())))
                    .findFirst()
                    .map(setting -> "It has " + setting + ", but " + asked.get(setting.getKey())
                            + " was asked for. A run's settings never change: leave the flag out, or start a new run,"
                            + " which --initial-weights lets go on from this one.");
        } catch (IllegalArgumentException e) {
            return Optional.of("The flags cannot apply to it: " + e.getMessage() + ".");
        }
    }
}
