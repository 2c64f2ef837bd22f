package org.asyndgan.protocol;

/**
 * The progress of the generator or the trainer, for the console of a local run. It does not affect training, and never
 * leaves the process.
 */
public sealed interface RunEvent {

    /** Receives the events of a worker on that worker's thread, so it must not block. */
    @FunctionalInterface
    interface Listener {
        void accept(RunEvent event);
    }

    /**
     * The generator has started at this step, or has taken it.
     *
     * @param draftLength see {@link DraftLength}
     */
    record Stepped(long step, long draftLength) implements RunEvent {}

    /** The generator has learnt of a change in a site's participation. */
    record SiteChanged(SiteId site, Participation participation) implements RunEvent {}

    /** The run cannot continue until someone acts. */
    record Stalled(String reason) implements RunEvent {}

    /** The generator's caveat about the data set. */
    record DatasetWarning(String text) implements RunEvent {}

    /** The generator has made and checked {@code masks} of the data set's {@code count} new masks. */
    record MasksMade(int masks, int count) implements RunEvent {}

    /** The generator has published {@code samples} of the data set's {@code count} samples. */
    record Published(int samples, int count) implements RunEvent {}

    /** The U-Net has taken this step on synthetic samples. */
    record Trained(long step) implements RunEvent {}

    /** The trainer has reached this round at the sites, as in {@link RoundNetwork}. */
    record Round(int round) implements RunEvent {}
}
