package org.asyndgan.kafka.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.Map;
import org.asyndgan.kafka.BrokerSettings;
import org.asyndgan.kafka.RegistrySettings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ClientSettingsTest {

    @Test
    void giveATransactionMoreTimeThanItsRecords() {
        assertThat(transactionMillis(15, Map.of())).isEqualTo(240_000);
        // Twice 200 s for the records, and a minute.
        assertThat(transactionMillis(200, Map.of())).isEqualTo(460_000);
        assertThat(transactionMillis(15, Map.of("delivery.timeout.ms", "300000")))
                .isEqualTo(360_000);
    }

    @ParameterizedTest
    @CsvSource({"0, 15000, 240000", "1, 15000, 240000", "4, 60000, 240000", "16, 240000, 540000", "512, 420000, 900000"
    })
    void allow15SecondsPerMebibyteWithinTheBrokersLimit(int mebibytes, int requestMillis, int transactionMillis) {
        assertThat(Transactions.properties(broker(15, Map.of()), "t", mebibytes << 20))
                .containsEntry("request.timeout.ms", requestMillis)
                .containsEntry("transaction.timeout.ms", transactionMillis);
    }

    @ParameterizedTest
    @CsvSource({"16000, 15000", "100000, 50000"})
    void keepRequestsWithinTheUsersDeliveryTimeout(String deliveryMillis, int requestMillis) {
        BrokerSettings broker = broker(15, Map.of("delivery.timeout.ms", deliveryMillis));

        assertThat(LogWriter.properties(broker, "t", 16 << 20)).containsEntry("request.timeout.ms", requestMillis);
    }

    @ParameterizedTest
    @ValueSource(strings = {"client.id", "group.id", "max.poll.records", "transaction.timeout.ms"})
    void refuseWhatTheWorkerSetsItself(String setting) {
        assertThatThrownBy(() ->
                        new LinkSettings("f", broker(15, Map.of(setting, "1")), RegistrySettings.plain("http://r")))
                .hasMessageContainingAll(setting, "cannot be overridden");
    }

    private static Object transactionMillis(int timeoutSeconds, Map<String, String> client) {
        return Transactions.properties(broker(timeoutSeconds, client), "t", 1).get("transaction.timeout.ms");
    }

    private static BrokerSettings broker(int timeoutSeconds, Map<String, String> client) {
        return new BrokerSettings("b:9092", Duration.ofSeconds(timeoutSeconds), client);
    }
}
