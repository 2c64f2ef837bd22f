package org.asyndgan.worker;

/**
 * A worker's work on one run.
 *
 * <p>One thread calls {@link #pollOnce} repeatedly, then one of {@link #finish}, {@link #stop} and {@link #leave}. After an
 * exception it calls nothing more.
 */
public interface RunTask {

    /** Does some work, or waits a moment for records. Returns the number of things done, 0 if idle. */
    int pollOnce();

    /** Whether nothing is left to do. The process does not open such a run again. */
    default boolean isDone() {
        return false;
    }

    /** The task is done or, at a site, the generator has finished the run. */
    default void finish() {}

    /** The process ends before the task is done. */
    default void stop() {}

    /** The worker goes to a newer run or to none, and may come back later. */
    default void leave() {}
}
