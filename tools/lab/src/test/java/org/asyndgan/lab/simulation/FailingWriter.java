package org.asyndgan.lab.simulation;

import java.util.concurrent.Executor;

/** Simulates a crash by throwing before or after a write takes effect. */
public final class FailingWriter implements Executor {

    private Fault next = Fault.NONE;
    private Runnable duringWrite = () -> {};

    /** When the next write fails. */
    public enum Fault {
        NONE,
        BEFORE_THE_WRITE,
        AFTER_THE_WRITE
    }

    /** The writer died in the middle of a write. */
    public static final class Crash extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    public void failNext(Fault fault) {
        next = fault;
    }

    /** Runs during each write, for example to advance a clock. */
    public void duringWrite(Runnable action) {
        duringWrite = action;
    }

    @Override
    public void execute(Runnable write) {
        duringWrite.run();
        Fault fault = next;
        next = Fault.NONE;
        if (fault != Fault.BEFORE_THE_WRITE) {
            write.run();
        }
        if (fault != Fault.NONE) {
            throw new Crash();
        }
    }
}
