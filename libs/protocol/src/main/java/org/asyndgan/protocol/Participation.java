package org.asyndgan.protocol;

import org.asyndgan.base.ErrorCode;

/**
 * A site's state in a run, with the reason for it.
 *
 * @param reason may be empty; truncated to {@value #MAX_REASON} printable characters. It is sent to the centre, so it
 *     holds only fixed text, error codes and run settings, never exception messages, file names or patient counts
 * @param trainingPercent how far a site in {@link ParticipationState#TRAINING} has come, 0 to 100
 */
public record Participation(ParticipationState state, String reason, int trainingPercent) {

    public static final int MAX_REASON = 500;

    public static final Participation JOINED = new Participation(ParticipationState.JOINED, "");

    public static final Participation COPY_ALARM = new Participation(
            ParticipationState.PAUSED, "the site's copy check has raised an alarm (" + ErrorCode.COPY_ALARM + ")");

    public static final Participation LOG_CONTRADICTED = new Participation(
            ParticipationState.PAUSED, "the log contradicts the site's records (" + ErrorCode.LOG_CONTRADICTED + ")");

    public static final Participation STATE_NOT_SAVED = new Participation(
            ParticipationState.PAUSED, "the site cannot save its state (" + ErrorCode.SNAPSHOT_NOT_WRITTEN + ")");

    public Participation {
        reason = reason.substring(0, Math.min(reason.length(), MAX_REASON)).replaceAll("\\p{C}", "?");
        trainingPercent = Math.clamp(trainingPercent, 0, 100);
    }

    public Participation(ParticipationState state, String reason) {
        this(state, reason, 0);
    }

    /** The state of a site that trains its denoiser. It names no steps, because they follow the number of patients. */
    public static Participation training(int percent) {
        return new Participation(ParticipationState.TRAINING, percent + " % done", percent);
    }

    public static Participation failed(ErrorCode code) {
        return new Participation(ParticipationState.FAILED, "gave up the run (" + code + ")");
    }

    public boolean is(ParticipationState other) {
        return state == other;
    }

    /**
     * Checks a transition.
     *
     * @return {@code next}
     * @throws IllegalStateException if it leaves a terminal state
     */
    public Participation transitionTo(Participation next) {
        if (next.state != state && state.isTerminal()) {
            throw new IllegalStateException("A site cannot go from " + state + " to " + next.state);
        }
        return next;
    }

    /** Returns text such as {@code failed: gave up the run (ADG-306)}. */
    @Override
    public String toString() {
        return reason.isEmpty() ? state.label() : state.label() + ": " + reason;
    }
}
