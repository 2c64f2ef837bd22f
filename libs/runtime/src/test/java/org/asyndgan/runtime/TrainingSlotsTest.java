package org.asyndgan.runtime;

import static java.time.Duration.ZERO;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class TrainingSlotsTest {

    private final TrainingSlots slots = new TrainingSlots(2);
    private final TrainingSlots.Claim first = slots.claim();

    @Test
    void aClaimTakesOnlyOneSlot() {
        assertThat(first.await(ZERO)).isTrue();
        assertThat(first.await(ZERO)).isTrue();

        assertThat(slots.claim().await(ZERO)).isTrue();
        assertThat(slots.claim().await(ZERO)).isFalse();
    }

    @Test
    void aClaimFreesOnlyTheSlotThatItHolds() {
        assertThat(first.await(ZERO) && slots.claim().await(ZERO)).isTrue();

        first.close();
        first.close();
        slots.claim().close();

        assertThat(slots.claim().await(ZERO)).isTrue();
        assertThat(slots.claim().await(ZERO)).isFalse();
    }
}
