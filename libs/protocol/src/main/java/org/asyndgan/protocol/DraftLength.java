package org.asyndgan.protocol;

/**
 * How long the draft network trains. It imitates the sites' denoisers, so it needs more answers the more they have learnt.
 *
 * <p>The run is planned for denoisers that keep all their steps. If their guards keep fewer, the draft ends early, and the
 * generator's step number skips to {@link RunSettings#draftSteps}. The refiner's steps thus have the same numbers in any case.
 */
public final class DraftLength {

    /** The draft needs about this many answers for each step of the denoisers. */
    public static final double ANSWERS_PER_DENOISER_STEP = 0.6;

    /** A site rounds its kept steps up to a multiple of this, because they follow its number of patients. */
    private static final int REPORTED_UNIT = 100;

    private DraftLength() {}

    /** Returns what a site tells the centre about a denoiser with the weights of this step; 0 if the run has no use for it. */
    public static int reported(RunSettings run, long keptStep) {
        return run.draft().minSteps() == 0 ? 0 : Math.toIntExact(Math.ceilDiv(keptStep, REPORTED_UNIT) * REPORTED_UNIT);
    }

    /** Returns the draft's steps for this many denoisers, whose reported steps have this sum. No report can exceed the run's bounds. */
    public static long of(RunSettings run, int denoisers, long keptSteps) {
        if (run.draft().minSteps() == 0) {
            return run.draftSteps();
        }
        long needed = Math.round(ANSWERS_PER_DENOISER_STEP * keptSteps) / run.answersPerStep(Math.max(1, denoisers));
        return Math.min(run.draftSteps(), Math.max(run.draft().minSteps(), needed));
    }
}
