package org.asyndgan.protocol;

import java.util.Locale;

/**
 * The state of one site in one run.
 *
 * <p>Within one worker process, any state may follow one that is not {@linkplain #isTerminal terminal}. After a restart,
 * possibly with different settings or files, the site re-evaluates each run and may start in any state.
 */
public enum ParticipationState {

    /** The site's staff have yet to approve the run, or to repair its data folder. The first step waits for the site. */
    AWAITING_APPROVAL,

    /** The site has approved the run and trains its denoiser, which needs nothing from the centre. The first step waits for it. */
    TRAINING,

    /**
     * Someone at the site has declined the run, which withdraws a site that has joined. The worker itself declines only
     * a run that was never approved, if it is outside the site's policy or does not fit its data.
     */
    DECLINED,

    /** The site has shared its masks and answers batches. It answers batches in no other state. */
    JOINED,

    /** The site waits for its staff, who must resume it or restore what they have approved. */
    PAUSED,

    /** The site has abandoned the run after an error that would recur. */
    FAILED,

    /** The site is working on another run, cannot load its data at the moment, or was shut down from its web page. */
    LEFT;

    /** Whether the site stays in this state until its worker restarts. */
    public boolean isTerminal() {
        return this == FAILED;
    }

    /** Whether the site may still take part without any change to its decision, settings or files. */
    public boolean mayTakePart() {
        return this != DECLINED && !isTerminal();
    }

    /** The display name, such as {@code awaiting approval}. */
    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
