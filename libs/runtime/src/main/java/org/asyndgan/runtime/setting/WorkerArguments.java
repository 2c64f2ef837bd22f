package org.asyndgan.runtime.setting;

import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.asyndgan.protocol.RunSettings;

/**
 * The arguments of a worker. Keys are full setting names, such as {@code asyndgan.link.brokers}.
 *
 * @param flags settings that override the environment and files
 * @param kit settings from the kit, overridden by {@code --config}; the environment overrides both
 * @param runFlags applies the run settings given on the command line. The generator creates a new run with them. For an
 *     existing run they are conditions, which are met if applying them changes nothing
 */
public record WorkerArguments(Map<String, Object> flags, Map<String, Object> kit, UnaryOperator<RunSettings> runFlags) {

    /** Describes the first given run setting that the run does not match, if any. */
    public Optional<String> unmetCondition(RunSettings run) {
        try {
            Map<String, Object> requested = runFlags.apply(run).values();
            return run.values().entrySet().stream()
                    .filter(setting -> !setting.getValue().equals(requested.get(setting.getKey())))
                    .findFirst()
                    .map(setting -> "It has " + setting + ", but " + requested.get(setting.getKey())
                            + " was requested. A run's settings are immutable: remove the flag, or start a new run.");
        } catch (IllegalArgumentException e) {
            return Optional.of("The flags cannot be applied to it: " + e.getMessage() + ".");
        }
    }
}
