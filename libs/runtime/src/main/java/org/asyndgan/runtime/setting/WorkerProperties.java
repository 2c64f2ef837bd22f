package org.asyndgan.runtime.setting;

import io.micronaut.core.annotation.Nullable;
import java.nio.file.Path;
import org.asyndgan.protocol.RunSettings;

/** Settings common to all workers. */
@SettingsGroup(prefix = WorkerProperties.PREFIX)
public record WorkerProperties(
        @Flag(
                label = "NAME",
                value = "Name of the run. Required for the generator; other workers default to the"
                        + " latest run. The trainer waits for the next if its rounds are over.")
        @Nullable
        String run,

        @Flag(label = "DIR", value = "Folder for snapshots and other state, with one subfolder per run.")
        @Default(WorkerProperties.DEFAULT_STATE)
        String state,

        @Flag("Number of compute threads; 0 uses OMP_NUM_THREADS or all processors. A replay needs the same number.")
        @Default("0")
        int threads,

        @Flag("Exits when the parent process exits.") @Default("false")
        boolean exitWithParent) {

    public static final String DEFAULT_STATE = "state";

    static final String PREFIX = "asyndgan";

    public WorkerProperties {
        SettingsException.requireWithin(PREFIX + ".threads", threads, 0, Integer.MAX_VALUE);
    }

    /**
     * Returns the folder for one worker's state in one run. It may not exist yet.
     *
     * @param worker {@code generator}, {@code segmenter} or {@code site-NAME}
     */
    public Path stateOf(RunSettings settings, String worker) {
        return Path.of(state, settings.name(), worker).toAbsolutePath();
    }
}
