package org.asyndgan.runtime;

import java.util.Optional;
import org.asyndgan.kafka.link.RunCatalog;
import org.asyndgan.kafka.log.LinkSettings;
import org.asyndgan.protocol.RunSettings;

/** Decides which run a worker works on. Only the worker's thread calls it. */
public interface RunSelection {

    /** Opens the list of runs, once per connection. */
    default RunCatalog connect(LinkSettings link) {
        return new RunCatalog(link);
    }

    /** Called while the worker is idle. */
    Optional<RunSettings> select(RunCatalog catalog);

    /** Called before every poll of a run's task. The worker ends the task if this is false. */
    boolean staysWith(RunSettings run, RunCatalog catalog);

    /** Whether the worker has nothing left to do in a run, although its task has not said so. */
    default boolean isDone(RunSettings run) {
        return false;
    }

    /** Called when a run's task has finished. */
    void done(RunSettings run);

    /** Whether the worker must exit, with code 0. */
    boolean isOver();

    /** Describes what the worker is waiting for while no run is selected. */
    String waitingFor();
}
