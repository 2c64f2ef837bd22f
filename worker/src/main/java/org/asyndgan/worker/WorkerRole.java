package org.asyndgan.worker;

import java.util.Optional;
import org.asyndgan.core.protocol.SiteId;

/** What one kind of worker does in a run. By default it works on one run: the one that is named, or else the latest. */
public interface WorkerRole {

    /** Connects to a run and recovers the worker's state. Called again after each lost connection. */
    RunTask open(RunContext context);

    /** The site that the worker serves. A site takes part in one open run after the other, the latest first. */
    default Optional<SiteId> site() {
        return Optional.empty();
    }

    /** Whether the worker moves on to each newer run, unless one run is named. */
    default boolean followsLatestRun() {
        return site().isPresent();
    }

    /** The role's own choice of runs, if it has one. It then also applies the worker's conditions and its named run. */
    default Optional<RunSelector> selector() {
        return Optional.empty();
    }

    /** Called at each connection, before a run is chosen. The generator creates its run here. */
    default void announce() {}
}
