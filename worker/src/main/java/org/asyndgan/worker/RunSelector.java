package org.asyndgan.worker;

import java.util.List;
import java.util.Optional;
import org.asyndgan.core.protocol.RunSettings;

/** A role's own choice of the run to work on, in place of the latest run that meets the worker's conditions. */
public interface RunSelector {

    /**
     * Called before every turn of a task, and while there is none. A task whose run is no longer selected is left.
     *
     * @param open the runs that the worker is not done with, latest first, whether or not one run is named
     */
    Optional<RunSettings> select(List<RunSettings> open);

    /** What has to happen before a run is selected; empty if it is only that a run is opened. */
    Optional<String> waitingFor();

    /** Whether the worker has to end, with exit code 0. */
    boolean isShutDown();
}
