package org.asyndgan.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.Test;

class ClientTrafficIT {

    @Test
    void countsTheBytesOfClosedClients() throws Exception {
        BrokerSettings broker = SharedStack.broker();
        double before = ClientTraffic.sent();
        double whileOpen;
        try (Admin admin = broker.admin("traffic")) {
            admin.listTopics().names().get();
            whileOpen = ClientTraffic.sent();
        }

        assertThat(whileOpen).isGreaterThan(before);
        assertThat(ClientTraffic.sent()).isGreaterThanOrEqualTo(whileOpen);
    }
}
