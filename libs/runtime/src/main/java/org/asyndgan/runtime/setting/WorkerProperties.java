package org.asyndgan.runtime.setting;

import io.micronaut.context.annotation.ConfigurationProperties;
import io.micronaut.core.annotation.Introspected;
import io.micronaut.core.annotation.Nullable;
import io.micronaut.core.bind.annotation.Bindable;
import jakarta.validation.constraints.Min;
import java.nio.file.Path;
import org.asyndgan.protocol.RunSettings;

/** Settings common to all workers. */
@Introspected
@ConfigurationProperties(WorkerProperties.PREFIX)
public record WorkerProperties(
        @Flag(
                label = "NAME",
                value = "Name of the run. Required for the generator; other workers default to the"
                        + " latest run. The trainer waits for the next if its rounds are over.")
        @Nullable
        String run,

        @Flag(label = "DIR", value = "Folder for snapshots and other state, with one subfolder per run.")
        @Bindable(defaultValue = WorkerProperties.DEFAULT_STATE)
        String state,

        @Flag("Number of compute threads; 0 uses OMP_NUM_THREADS or all processors. A replay needs the same number.")
        @Bindable(defaultValue = "0")
        @Min(0)
        int threads,

        @Flag("Exits when the parent process exits.") @Bindable(defaultValue = "false")
        boolean exitWithParent) {

    public static final String DEFAULT_STATE = "state";

    static final String PREFIX = "asyndgan";

    /**
     * Returns the folder for one worker's state in one run. It may not exist yet.
     *
     * @param worker {@code generator}, {@code segmenter} or {@code site-NAME}
     */
    public Path stateOf(RunSettings settings, String worker) {
        return Path.of(state, settings.name(), worker).toAbsolutePath();
    }
}
