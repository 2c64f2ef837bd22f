package org.asyndgan.kafka.log;

import java.util.Set;
import java.util.TreeSet;
import org.asyndgan.kafka.BrokerSettings;
import org.asyndgan.kafka.RegistrySettings;
import org.asyndgan.kafka.codec.Topics;
import org.asyndgan.protocol.RunSettings;

/**
 * Connection settings for a federation and all its runs.
 *
 * @param federation its name F, the prefix of all its topics
 */
public record LinkSettings(String federation, BrokerSettings broker, RegistrySettings registry) {

    public static final String DEFAULT_FEDERATION = "asyndgan";

    private static final Set<String> RESERVED = Set.of(
            "acks",
            "allow.auto.create.topics",
            "auto.offset.reset",
            "bootstrap.servers",
            "client.id",
            "enable.auto.commit",
            "enable.idempotence",
            "fetch.max.wait.ms",
            "group.id",
            "isolation.level",
            "max.poll.records",
            "max.request.size",
            "transaction.timeout.ms",
            "transactional.id");

    public LinkSettings {
        Topics.requireFederationName(federation);
        Set<String> refused = new TreeSet<>(broker.client().keySet());
        refused.retainAll(RESERVED);
        if (!refused.isEmpty()) {
            throw new IllegalArgumentException("The Kafka settings " + refused
                    + " cannot be overridden, because the protocol depends on them; remove them");
        }
    }

    /** The default federation, without encryption and authentication. */
    public static LinkSettings plain(String brokers, String registry) {
        return new LinkSettings(DEFAULT_FEDERATION, BrokerSettings.plain(brokers), RegistrySettings.plain(registry));
    }

    public Topics topics(RunSettings run) {
        return new Topics(federation, run);
    }
}
