package org.asyndgan.core.protocol;

import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;

/**
 * The state of one site in one run.
 *
 * <p>{@link #successors} lists all transitions within one worker process. After a restart, possibly with different
 * settings or files, the site re-evaluates each run and may start in any state.
 */
public enum ParticipationState {

    /** The run is within the site's policy but has not been approved yet. The first step waits for the site. */
    AWAITING_APPROVAL,

    /** The run is outside the site's policy, does not fit its data, or was declined by someone at the site. */
    DECLINED,

    /** The site has shared its masks and answers batches. It answers batches in no other state. */
    JOINED,

    /** The site takes part in no run until an operator resumes it. */
    PAUSED,

    /** The site's privacy budget allows no further answer in this run. */
    BUDGET_SPENT,

    /** The site has abandoned the run after an error that would recur. */
    FAILED,

    /** The site is working on another run, or was shut down from its web page. */
    LEFT;

    /** The states that may follow this one. A state with successors may also be repeated with another reason. */
    public Set<ParticipationState> successors() {
        return switch (this) {
            case AWAITING_APPROVAL -> EnumSet.of(DECLINED, JOINED, PAUSED, BUDGET_SPENT, FAILED, LEFT);
            case DECLINED -> EnumSet.of(AWAITING_APPROVAL, JOINED, PAUSED, BUDGET_SPENT, FAILED, LEFT);
            case JOINED -> EnumSet.of(AWAITING_APPROVAL, DECLINED, PAUSED, BUDGET_SPENT, FAILED, LEFT);
            case PAUSED -> EnumSet.of(AWAITING_APPROVAL, DECLINED, JOINED, BUDGET_SPENT, FAILED, LEFT);
            case LEFT -> EnumSet.of(AWAITING_APPROVAL, DECLINED, JOINED, PAUSED, BUDGET_SPENT, FAILED);
            case BUDGET_SPENT, FAILED -> EnumSet.noneOf(ParticipationState.class);
        };
    }

    /** Whether the site stays in this state until its worker restarts. */
    public boolean isTerminal() {
        return successors().isEmpty();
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
