package org.asyndgan.nn.kernel;

/** The process-wide number of compute threads. */
public final class Threads {

    private static volatile int count = available();

    private Threads() {}

    /** Returns the number of threads. Defaults to {@link #available}. */
    public static int count() {
        return count;
    }

    /** Sets the number of threads, which must be at least 1. Takes effect from the next pass. */
    public static void use(int wanted) {
        if (wanted < 1) {
            throw new IllegalArgumentException("The engine cannot run on " + wanted + " threads; set at least 1");
        }
        count = wanted;
    }

    /** How many networks fill the cores with this many threads each. */
    public static int networksAtOnce() {
        return Math.max(1, available() / count);
    }

    /** Returns a description, such as {@code 2 threads}. */
    public static String describe() {
        return count + (count == 1 ? " thread" : " threads");
    }

    /** Returns OMP_NUM_THREADS if it is set, otherwise the processor count. */
    public static int available() {
        String asked = System.getenv("OMP_NUM_THREADS");
        if (asked != null && asked.matches("[1-9][0-9]{0,3}")) {
            return Integer.parseInt(asked);
        }
        return Runtime.getRuntime().availableProcessors();
    }
}
