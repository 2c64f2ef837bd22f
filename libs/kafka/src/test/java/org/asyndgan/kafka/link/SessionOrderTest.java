package org.asyndgan.kafka.link;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SessionOrderTest {

    @Test
    void forgetsOldSessionsWithoutTakingThemForNewOnes() {
        var order = new SessionOrder();
        int count = 2 * SessionOrder.MAX_SESSIONS;
        for (int offset = 0; offset < count; offset++) {
            order.add("s" + offset, offset);
        }
        order.add("own", count);
        assertThat(order.hasNewerThan("s0")).as("is forgotten").isFalse();

        order.add("s0", 0);
        order.add("s" + (count - 1), count + 1L);
        assertThat(order.hasNewerThan("own")).isFalse();

        order.add("newer", count + 2L);
        assertThat(order.hasNewerThan("own")).isTrue();
    }
}
