package org.asyndgan.worker;

import java.util.Optional;
import org.asyndgan.core.protocol.RunSettings;
import org.asyndgan.core.protocol.SiteId;

/** What one kind of worker does in a run. By default it works on one run: the one that is named, or else the newest. */
public interface WorkerRole {

    /** Connects to a run and recovers the worker's state. Called again after each lost connection. */
    RunTask open(RunContext context);

    /** The site that the worker serves. A site takes part in one open run after the other, the newest first. */
    default Optional<SiteId> site() {
        return Optional.empty();
    }

    /** Whether the worker moves on to each newer run, unless one run is named. */
    default boolean followsNewestRun() {
        return site().isPresent();
    }

    /** Why the worker cannot take part in a run, in whole sentences. Asked once a run, before the present run is left. */
    default Optional<String> objection(RunSettings run) {
        return Optional.empty();
    }

    /** Called at each connection, before a run is chosen. The generator creates its run here. */
    default void announce() {}
}
