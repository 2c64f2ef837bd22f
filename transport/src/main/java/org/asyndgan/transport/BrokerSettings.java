package org.asyndgan.transport;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;

/**
 * How to reach the Kafka cluster.
 *
 * @param bootstrapServers host:port, several separated by commas
 * @param timeout after which a broker that does not answer counts as unreachable
 * @param client further settings of every Kafka client, such as security.protocol and sasl.jaas.config; they may
 *     hold secrets, so they are never printed
 */
public record BrokerSettings(String bootstrapServers, Duration timeout, Map<String, String> client) {

    /** Long enough for a cluster that is electing a leader. */
    public static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(15);

    public BrokerSettings {
        if (bootstrapServers.isBlank()) {
            throw new IllegalArgumentException("The broker's address is empty; name it as host:port");
        }
        if (timeout.isNegative() || timeout.isZero()) {
            throw new IllegalArgumentException(
                    "A broker cannot answer within " + timeout.toMillis() + " ms; give it a positive time");
        }
        client = Map.copyOf(client);
    }

    /** Without encryption and authentication. */
    public static BrokerSettings plain(String bootstrapServers) {
        return new BrokerSettings(bootstrapServers, DEFAULT_TIMEOUT, Map.of());
    }

    /** The properties that all Kafka clients share, in a new map. The name shows in the broker's logs. */
    public Map<String, Object> properties(String name) {
        Map<String, Object> properties = new HashMap<>(client);
        properties.put("bootstrap.servers", bootstrapServers);
        properties.put("client.id", name);
        properties.putIfAbsent("default.api.timeout.ms", Math.toIntExact(timeout.toMillis()));
        properties.putIfAbsent("request.timeout.ms", Math.toIntExact(timeout.toMillis()));
        properties.putIfAbsent("enable.metrics.push", false);
        // The operating system sizes the buffers. Kafka's 64 KiB allow only 2 MB/s at a round trip of 30 ms.
        properties.putIfAbsent("receive.buffer.bytes", -1);
        properties.putIfAbsent("send.buffer.bytes", -1);
        return properties;
    }

    /** A new admin client, which the caller closes. */
    public Admin admin(String name) {
        return Faults.call(() -> Admin.create(properties(name)), this, "connecting");
    }

    /** The address and the names of the further settings, not their values. */
    @Override
    public String toString() {
        return "bootstrapServers=" + bootstrapServers + " timeout=" + timeout.toSeconds() + "s client="
                + client.keySet().stream().sorted().toList();
    }
}
