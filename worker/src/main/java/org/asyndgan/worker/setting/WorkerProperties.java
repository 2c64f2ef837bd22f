package org.asyndgan.worker.setting;

import io.micronaut.context.annotation.ConfigurationProperties;
import io.micronaut.core.annotation.Introspected;
import io.micronaut.core.annotation.Nullable;
import io.micronaut.core.bind.annotation.Bindable;
import jakarta.validation.constraints.Min;
import java.nio.file.Path;
import org.asyndgan.core.protocol.RunSettings;

/** The settings that every worker has. */
@Introspected
@ConfigurationProperties(WorkerProperties.PREFIX)
public record WorkerProperties(
        @Flag(label = "NAME", value = "The run. The generator needs it; the others take the latest without it.")
                @Nullable
                String run,
        @Flag(label = "DIR", value = "Folder for snapshots and results, with one folder a run.")
                @Bindable(defaultValue = WorkerProperties.DEFAULT_STATE)
                String state,
        @Flag("Threads that compute; 0 for OMP_NUM_THREADS or all processors. A replay needs the same number.")
                @Bindable(defaultValue = "0")
                @Min(0)
                int threads,
        @Flag("Stops when the process that started it is gone.") @Bindable(defaultValue = "false")
                boolean exitWithParent) {

    public static final String DEFAULT_STATE = "state";

    static final String PREFIX = "asyndgan";

    /**
     * Where one worker keeps its state of one run. The folder may not exist yet.
     *
     * @param worker {@code generator}, {@code segmenter} or {@code site-NAME}
     */
    public Path stateOf(RunSettings settings, String worker) {
        return Path.of(state, settings.name(), worker).toAbsolutePath();
    }
}
