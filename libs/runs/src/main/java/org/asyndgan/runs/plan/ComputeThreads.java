package org.asyndgan.runs.plan;

import java.util.function.Consumer;

/**
 * The number of threads on which each network of a local run computes. The native libraries have one such number per
 * process, and it affects rounding, so a run keeps its number when it is resumed or replayed.
 */
public final class ComputeThreads {

    /** The worker property that {@code --threads} sets. */
    public static final String PROPERTY = "asyndgan.threads";

    /** Even with a single site, the generator and the baselines need cores too. */
    private static final int MIN_SHARES = 2;

    /** More sites share cores, because the generator, which computes alone for all of them, is then the bottleneck. */
    private static final int MAX_SHARES = 4;

    private ComputeThreads() {}

    /**
     * Chooses the number for a new or resumed run, and saves it in the folder.
     *
     * @param requested 0 for the saved number, or else a share of the cores
     */
    public static int settle(RunFolder folder, int requested, int cores, int sites, Consumer<String> notes) {
        int share = Math.max(1, cores / Math.clamp(sites, MIN_SHARES, MAX_SHARES));
        int threads = requested > 0 ? requested : folder.threads().orElse(share);
        int previous = folder.threads().orElse(threads);
        if (threads != previous) {
            notes.accept("Changing --threads from " + previous + " to " + threads
                    + " changes the rounding; to replay the earlier steps, pass --threads " + previous);
        } else if (requested == 0 && threads != share) {
            notes.accept("The run keeps --threads " + threads + ", so that it can be replayed; --threads " + share
                    + " suits this machine");
        } else if (threads > 1) {
            notes.accept("Each network computes on " + threads + " threads (--threads)");
        }
        folder.keepThreads(threads);
        return threads;
    }
}
