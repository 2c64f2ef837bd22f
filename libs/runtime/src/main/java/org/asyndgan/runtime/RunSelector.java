package org.asyndgan.runtime;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.asyndgan.protocol.RunSettings;

/** A custom run selection that replaces the default: the latest run that meets the worker's conditions. */
public interface RunSelector {

    /**
     * Called before each selection with the runs that the generator has finished. Any other run that is not listed as
     * open may reappear.
     *
     * @return those in which the worker has nothing left to do; the others stay open
     */
    Set<String> finished(Set<String> names);

    /**
     * Selects a run. Called before every poll and while idle. The worker leaves a run that is no longer selected.
     *
     * @param open the open runs, latest first, including those whose task is done; not filtered by a configured run name
     */
    Optional<RunSettings> select(List<RunSettings> open);

    /** Describes what blocks the selection; empty if the worker is only waiting for a run to open. */
    Optional<String> waitingFor();

    /** Whether the worker must exit, with code 0. */
    boolean isShutDown();
}
