package org.asyndgan.runtime.setting;

import io.micronaut.core.annotation.Nullable;
import java.util.Map;
import org.asyndgan.kafka.BrokerSettings;
import org.asyndgan.kafka.RegistrySettings;
import org.asyndgan.kafka.log.LinkSettings;

/**
 * Connection settings of a party. A kit provides all the required ones.
 *
 * @param kafka additional properties for all Kafka clients, such as {@code security.protocol}
 * @param registryClient additional properties for the registry client, such as {@code basic.auth.user.info}
 * @param dangerouslyAllowPlainText allows sending masks, images and gradients unencrypted, for isolated networks;
 *     loopback connections are always allowed
 */
@SettingsGroup(prefix = LinkProperties.PREFIX)
public record LinkProperties(
        @Flag(label = "NAME", value = "Name of the federation, used as the prefix of all its topics.")
        @Default(LinkSettings.DEFAULT_FEDERATION)
        String federation,

        @Flag(label = "HOST:PORT,...", value = "Kafka brokers.") @Nullable
        String brokers,

        @Flag(label = "URL", value = "Schema registry, such as http://registry:8081.") @Nullable
        String registry,

        Map<String, String> kafka,

        Map<String, String> registryClient,

        @Default("false") boolean dangerouslyAllowPlainText) {

    static final String PREFIX = "asyndgan.link";

    public LinkProperties {
        kafka = Map.copyOf(kafka);
        registryClient = Map.copyOf(registryClient);
    }

    /**
     * Returns the connection settings.
     *
     * @throws SettingsException if the brokers or the registry are missing, or a value is invalid
     */
    public LinkSettings settings() {
        requireGiven(brokers, "brokers", "the Kafka brokers' addresses, such as broker-1:9092,broker-2:9092");
        requireGiven(registry, "registry", "the schema registry's URL, such as http://registry:8081");
        if (!dangerouslyAllowPlainText) {
            PlainText.refuse(brokers, kafka, registry);
        }
        return Settings.mapped(
                PREFIX,
                () -> new LinkSettings(
                        federation,
                        new BrokerSettings(brokers, BrokerSettings.DEFAULT_TIMEOUT, kafka),
                        new RegistrySettings(registry, RegistrySettings.DEFAULT_TIMEOUT, registryClient)));
    }

    private static void requireGiven(@Nullable String value, String name, String purpose) {
        if (value == null || value.isBlank()) {
            throw SettingsException.missing(PREFIX + "." + name, purpose);
        }
    }
}
