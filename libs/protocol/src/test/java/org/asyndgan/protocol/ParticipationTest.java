package org.asyndgan.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ParticipationTest {

    @Test
    void parsesItsOwnText() {
        for (ParticipationState state : ParticipationState.values()) {
            for (String reason : List.of("", "a reason", "declined: by a person")) {
                var participation = new Participation(state, reason);

                assertThat(Participation.parse(participation.toString())).contains(participation);
            }
        }
    }

    @Test
    void findsNoStateInTextThatOnlyBeginsLikeOne() {
        assertThat(Participation.parse("failed to start")).isEmpty();
        assertThat(Participation.parse("")).isEmpty();
    }
}
