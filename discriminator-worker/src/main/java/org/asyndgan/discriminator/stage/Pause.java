package org.asyndgan.discriminator.stage;

import java.util.Optional;
import java.util.stream.Stream;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.protocol.Participation;
import org.asyndgan.protocol.ParticipationState;

/** Why a site takes part in no run. */
public enum Pause {
    BY_PERSON,
    SHUT_DOWN,
    COPY_ALARM,
    LOG_CONTRADICTED,
    STATE_NOT_SAVED,
    ENTRY_LOST;

    /** The pause that a site's loop has begun by itself, if this state is one. */
    public static Optional<Pause> ofLoop(Participation state) {
        return Stream.of(COPY_ALARM, LOG_CONTRADICTED, STATE_NOT_SAVED)
                .filter(pause -> pause.participation().equals(state))
                .findAny();
    }

    public boolean isByPerson() {
        return this == BY_PERSON || this == SHUT_DOWN;
    }

    /** What the centre learns. A person's name and note are never published. */
    public Participation participation() {
        return switch (this) {
            case BY_PERSON -> new Participation(ParticipationState.PAUSED, "paused by someone at the site");
            case SHUT_DOWN -> new Participation(ParticipationState.LEFT, "shut down by someone at the site");
            case COPY_ALARM -> Participation.COPY_ALARM;
            case LOG_CONTRADICTED -> Participation.LOG_CONTRADICTED;
            case STATE_NOT_SAVED -> Participation.STATE_NOT_SAVED;
            case ENTRY_LOST ->
                new Participation(
                        ParticipationState.PAUSED,
                        ErrorCode.AUDIT_LOG_UNUSABLE.appendTo("the site's audit log has lost an entry"));
        };
    }
}
