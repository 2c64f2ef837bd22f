package org.asyndgan.discriminator.stage;

import org.asyndgan.base.ErrorCode;
import org.asyndgan.protocol.ParticipationState;

/**
 * Why a review has found that the site cannot take part in a run.
 *
 * @param reason is sent to the centre, so it holds only fixed text, error codes and run settings
 */
public record Obstacle(Kind kind, String reason) {

    public static final Obstacle FILES_CHANGED = new Obstacle(
            Kind.FILES_CHANGED,
            ErrorCode.APPROVED_FILES_CHANGED.appendTo(
                    "approved files are missing or have changed, and the site's staff must restore them or decline the run"));

    public static final Obstacle CONVENTIONS = new Obstacle(Kind.CONVENTIONS, "");

    public enum Kind {
        /** The run is outside the site's policy, or does not fit its data or machine. */
        UNSUITABLE,
        /** The data folder or the disk has a fault, which says nothing about the run. */
        UNREADABLE_DATA,
        FILES_CHANGED,
        /** The site's images or labels differ from the run's. To the centre, this looks like a run on which nobody has decided. */
        CONVENTIONS
    }

    /** Only a person may decline a run once it has been approved, so the site then waits for one. */
    ParticipationState stateOf(Commitment commitment) {
        return switch (kind) {
            case UNSUITABLE ->
                switch (commitment) {
                    case NONE -> ParticipationState.DECLINED;
                    case APPROVED -> ParticipationState.AWAITING_APPROVAL;
                    case JOINED -> ParticipationState.PAUSED;
                };
            case UNREADABLE_DATA ->
                commitment == Commitment.JOINED ? ParticipationState.LEFT : ParticipationState.AWAITING_APPROVAL;
            case FILES_CHANGED -> ParticipationState.PAUSED;
            case CONVENTIONS -> ParticipationState.AWAITING_APPROVAL;
        };
    }
}
