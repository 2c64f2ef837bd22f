package org.asyndgan.runtime;

import java.util.Map;
import java.util.Optional;
import org.asyndgan.protocol.RunSettings;

/** The behaviour of one kind of worker. By default it works on a single run: the named one, or else the latest. */
public interface WorkerRole {

    /** Connects to a run and recovers the worker's state. Called again after each lost connection. */
    RunTask open(RunContext context);

    /** Whether nothing is left to do in a run that the generator has finished. Only a named run is then opened again. */
    default boolean hasCompleted(RunSettings run) {
        return false;
    }

    /** Returns what may be printed and logged of an error that ends the worker; empty if that is the error itself. */
    default Optional<RuntimeException> redact(Throwable error) {
        return Optional.empty();
    }

    /** The role's own choice of runs, if any. It must apply the worker's conditions and named run itself. */
    default Optional<RunSelection> selection() {
        return Optional.empty();
    }

    /** What every line of the worker's log states beside the kind of worker and the run. */
    default Map<String, String> logFields() {
        return Map.of();
    }

    /** Called on every connection, before a run is chosen. The generator creates its run here. */
    default void announce() {}
}
