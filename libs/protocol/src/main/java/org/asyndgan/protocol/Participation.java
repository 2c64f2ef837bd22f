package org.asyndgan.protocol;

import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.asyndgan.base.ErrorCode;

/**
 * A site's state in a run, with the reason for it.
 *
 * @param reason may be empty; truncated to {@value #MAX_REASON} printable characters. It is sent to the centre, so it
 *     holds only fixed text, error codes and run settings, never exception messages, file names or patient counts
 */
public record Participation(ParticipationState state, String reason) {

    public static final int MAX_REASON = 500;

    public static final Participation JOINED = new Participation(ParticipationState.JOINED, "");

    public static final Participation COPY_ALARM = new Participation(
            ParticipationState.PAUSED, "the site's copy check has raised an alarm (" + ErrorCode.COPY_ALARM + ")");

    public static final Participation LOG_CONTRADICTED = new Participation(
            ParticipationState.PAUSED, "the log contradicts the site's records (" + ErrorCode.LOG_CONTRADICTED + ")");

    public static final Participation STATE_NOT_SAVED = new Participation(
            ParticipationState.PAUSED, "the site cannot save its state (" + ErrorCode.SNAPSHOT_NOT_WRITTEN + ")");

    private static final String SEPARATOR = ": ";

    private static final Pattern PERCENT = Pattern.compile("(\\d{1,3}) % ");

    public Participation {
        reason = reason.substring(0, Math.min(reason.length(), MAX_REASON)).replaceAll("\\p{C}", "?");
    }

    /** The state of a site that trains its denoiser. It names no steps, because they follow the number of patients. */
    public static Participation training(long percent) {
        return new Participation(ParticipationState.TRAINING, percent + " % done");
    }

    /** The percentage that was given to {@link #training}, or else 0. */
    public int trainingPercent() {
        Matcher percent = PERCENT.matcher(reason);
        return percent.lookingAt() ? Math.min(100, Integer.parseInt(percent.group(1))) : 0;
    }

    public static Participation failed(ErrorCode code) {
        return new Participation(ParticipationState.FAILED, "gave up the run (" + code + ")");
    }

    /** The inverse of {@link #toString}; empty if the text names no state. */
    public static Optional<Participation> parse(String text) {
        String[] parts = text.split(SEPARATOR, 2);
        return Arrays.stream(ParticipationState.values())
                .filter(state -> state.label().equals(parts[0]))
                .map(state -> new Participation(state, parts.length > 1 ? parts[1] : ""))
                .findFirst();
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

    /** Returns text such as {@code failed: gave up the run (ADG-306)}. A site's audit log stores this form. */
    @Override
    public String toString() {
        return reason.isEmpty() ? state.label() : state.label() + SEPARATOR + reason;
    }
}
