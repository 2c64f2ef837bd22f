package org.asyndgan.runtime;

/**
 * A worker's work on one run.
 *
 * <p>One thread calls {@link #pollOnce} repeatedly, then one of {@link #finish}, {@link #stop} and {@link #leave}. No
 * method is called after an exception.
 */
public interface RunTask {

    /** Does one unit of work, or waits briefly for records. Returns the number of items processed, 0 if idle. */
    int pollOnce();

    /** Whether the task is complete. */
    default boolean isDone() {
        return false;
    }

    /** Called when the task is done or the {@link RunSelection} says that the run is. */
    default void finish() {}

    /** Called when the process shuts down before the task is done. */
    default void stop() {}

    /** Called when the run is no longer selected. The worker may return to it later. */
    default void leave() {}
}
