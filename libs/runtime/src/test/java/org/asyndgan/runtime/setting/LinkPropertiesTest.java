package org.asyndgan.runtime.setting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.asyndgan.kafka.log.LinkSettings;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LinkPropertiesTest {

    private static final Map<String, Object> REQUIRED = Map.of(
            "asyndgan.link.brokers", "broker-1:9092,broker-2:9092",
            "asyndgan.link.registry", "http://registry:8081",
            "asyndgan.link.dangerously-allow-plain-text", "true");

    @Test
    void usesDefaultsForOptionalSettings() {
        LinkSettings link = bound(Map.of()).settings();

        assertThat(link.federation()).isEqualTo("asyndgan");
        assertThat(link.broker().bootstrapServers()).isEqualTo("broker-1:9092,broker-2:9092");
        assertThat(link.broker().client()).isEmpty();
        assertThat(link.broker().timeout()).isEqualTo(Duration.ofSeconds(15));
        assertThat(link.registry().url()).isEqualTo("http://registry:8081");
    }

    @Test
    void handsFurtherSettingsToTheKafkaClientsUnderTheirDottedNames() {
        LinkSettings link = bound(Map.of(
                        "asyndgan.link.kafka.security.protocol", "SASL_SSL",
                        "asyndgan.link.kafka.sasl.jaas.config", "ScramLoginModule required;",
                        "asyndgan.link.registry-client.basic.auth.user.info", "u:p"))
                .settings();

        assertThat(link.broker().client())
                .containsExactlyInAnyOrderEntriesOf(
                        Map.of("security.protocol", "SASL_SSL", "sasl.jaas.config", "ScramLoginModule required;"));
        assertThat(link.registry().client()).isEqualTo(Map.of("basic.auth.user.info", "u:p"));
    }

    @Test
    void canBeGivenByTheEnvironmentAlone() {
        Map<String, String> environment = Map.of(
                "ASYNDGAN_LINK_FEDERATION", "nuclei",
                "ASYNDGAN_LINK_BROKERS", "broker:9093",
                "ASYNDGAN_LINK_REGISTRY", "https://registry:8443",
                "ASYNDGAN_LINK_KAFKA_SECURITY_PROTOCOL", "SASL_SSL",
                "ASYNDGAN_LINK_KAFKA_SASL_JAAS_CONFIG", "x");

        LinkSettings link = new GivenSettings(arguments(Map.of()), environment, Map.of())
                .bind(LinkProperties.class)
                .settings();

        assertThat(link.federation()).isEqualTo("nuclei");
        assertThat(link.broker().client())
                .containsExactlyInAnyOrderEntriesOf(Map.of("security.protocol", "SASL_SSL", "sasl.jaas.config", "x"));
    }

    @Test
    void needsNoEncryptionOnItsOwnMachine() {
        LinkSettings link = bound(Map.of(
                        "asyndgan.link.brokers", "127.0.0.1:9092,localhost:9093,[::1]:9094",
                        "asyndgan.link.registry", "http://127.0.0.1:8081/apis/ccompat/v7",
                        "asyndgan.link.dangerously-allow-plain-text", "false"))
                .settings();

        assertThat(link.broker().client()).isEmpty();
    }

    @Test
    void printsNoPasswordThatShouldHaveBeenEncoded() {
        LinkProperties properties =
                bound(Map.of("asyndgan.link.registry", "https://me:p/a@ss@one:8081,https://you:b@two:8081"));

        assertThat(SettingsLine.of(properties))
                .contains(" asyndgan.link.registry=https://***@one:8081,https://***@two:8081 ");
    }

    @Test
    void printsNoSecret() {
        LinkProperties properties = bound(Map.of(
                "asyndgan.link.registry", "https://me:hidden@registry:8081",
                "asyndgan.link.kafka.security.protocol", "SASL_SSL",
                "asyndgan.link.kafka.ssl.keystore.password", "hidden",
                "asyndgan.link.kafka.ssl.keystore.key", "hidden",
                "asyndgan.link.kafka.sasl.jaas.config", "password=hidden",
                "asyndgan.link.registry-client.basic.auth.user.info", "me:hidden"));

        assertThat(SettingsLine.of(properties))
                .isEqualTo("asyndgan.link.federation=asyndgan asyndgan.link.brokers=broker-1:9092,broker-2:9092"
                        + " asyndgan.link.registry=https://***@registry:8081"
                        + " asyndgan.link.kafka.sasl.jaas.config=***"
                        + " asyndgan.link.kafka.security.protocol=SASL_SSL"
                        + " asyndgan.link.kafka.ssl.keystore.key=***"
                        + " asyndgan.link.kafka.ssl.keystore.password=***"
                        + " asyndgan.link.registry-client.basic.auth.user.info=***"
                        + " asyndgan.link.dangerously-allow-plain-text=true");
    }

    @Nested
    class Refuses {

        @ParameterizedTest
        @ValueSource(strings = {"plaintext", "sasl_plaintext", "SASL_PLAINTEXT ", "Plaintext"})
        void plainTextInAnySpellingThatKafkaAccepts(String protocol) {
            assertThatThrownBy(() -> bound(Map.of(
                                    "asyndgan.link.kafka.security.protocol",
                                    protocol,
                                    "asyndgan.link.dangerously-allow-plain-text",
                                    "false"))
                            .settings())
                    .isInstanceOf(SettingsException.class)
                    .hasMessageContaining("(ADG-660)")
                    .hasMessageStartingWith("The broker broker-1:9092 is on another machine");
        }

        @Test
        void noBrokers() {
            assertThatThrownBy(() -> Settings.bind(arguments(Map.of()), LinkProperties.class)
                            .settings())
                    .hasMessage("Setting asyndgan.link.brokers is missing; set it to the Kafka brokers' addresses, such"
                            + " as broker-1:9092,broker-2:9092. (ADG-503)");
        }

        @Test
        void noRegistry() {
            assertThatThrownBy(() -> Settings.bind(
                                    arguments(Map.of("asyndgan.link.brokers", "localhost:9092")), LinkProperties.class)
                            .settings())
                    .hasMessage(
                            "Setting asyndgan.link.registry is missing; set it to the schema registry's URL, such as"
                                    + " http://registry:8081. (ADG-503)");
        }

        @Test
        void anInvalidTopicName() {
            assertThatThrownBy(() ->
                            bound(Map.of("asyndgan.link.federation", "My Run")).settings())
                    .hasMessageContainingAll("asyndgan.link", "My Run")
                    .hasMessageEndingWith("(ADG-503)");
        }

        @Test
        void brokersOfAnotherMachineInPlainText() {
            assertThatThrownBy(() -> bound(Map.of(
                                    "asyndgan.link.brokers", "127.0.0.1:9092,broker-2:9092",
                                    "asyndgan.link.dangerously-allow-plain-text", "false"))
                            .settings())
                    .isInstanceOf(SettingsException.class)
                    .hasMessageContainingAll("broker-2:9092", "PLAINTEXT", "dangerously-allow-plain-text", "ADG-660");
        }

        @Test
        void aRegistryOfAnotherMachineInPlainText() {
            assertThatThrownBy(() -> bound(Map.of(
                                    "asyndgan.link.kafka.security.protocol", "SASL_SSL",
                                    "asyndgan.link.dangerously-allow-plain-text", "false"))
                            .settings())
                    .hasMessageContainingAll("http://registry:8081", "dangerously-allow-plain-text", "ADG-660");
        }

        @Test
        void kafkaSettingsThatAffectDeliveryGuarantees() {
            assertThatThrownBy(() -> bound(Map.of("asyndgan.link.kafka.isolation.level", "read_uncommitted"))
                            .settings())
                    .hasMessageContainingAll("asyndgan.link", "isolation.level", "ADG-503");
        }

        @Test
        void anUnknownSetting() {
            assertThatThrownBy(() -> bound(Map.of("asyndgan.link.broker", "localhost:9092")))
                    .hasMessageContainingAll("ADG-504", "asyndgan.link.broker;", "asyndgan.link.brokers");
        }

        @Test
        void anInvalidDuration() {
            assertThatThrownBy(() ->
                            Settings.bind(arguments(Map.of("asyndgan.http.linger", "soon")), HttpProperties.class))
                    .hasMessage("Setting asyndgan.http.linger is \"soon\", which is not a duration such as 30s"
                            + " or 5m. (ADG-503)");
        }
    }

    private static LinkProperties bound(Map<String, Object> properties) {
        Map<String, Object> all = new HashMap<>(REQUIRED);
        all.putAll(properties);
        return Settings.bind(arguments(all), LinkProperties.class);
    }

    private static WorkerArguments arguments(Map<String, Object> flags) {
        return new WorkerArguments(flags, Map.of(), UnaryOperator.identity());
    }
}
