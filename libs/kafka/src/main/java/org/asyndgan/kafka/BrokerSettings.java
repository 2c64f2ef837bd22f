package org.asyndgan.kafka;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;

/**
 * Connection settings for the Kafka cluster.
 *
 * @param bootstrapServers comma-separated list of host:port
 * @param timeout time after which an unresponsive broker counts as unreachable
 * @param client additional properties for every Kafka client, such as security.protocol and sasl.jaas.config; they may
 *     hold secrets and are never printed
 */
public record BrokerSettings(String bootstrapServers, Duration timeout, Map<String, String> client) {

    /** Long enough for a cluster that is electing a leader. */
    public static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(15);

    /** The timeout covers a transfer of this size. With the default, a link needs about 0.6 Mbit/s. */
    private static final int BYTES_PER_TIMEOUT = 1 << 20;

    /** A transaction gets twice the timeout and a minute, and brokers refuse more than 15 minutes by default. */
    private static final Duration MAX_SCALED_TIMEOUT = Duration.ofMinutes(7);

    public BrokerSettings {
        if (bootstrapServers.isBlank()) {
            throw new IllegalArgumentException("The broker's address is empty; set it to host:port");
        }
        if (timeout.isNegative() || timeout.isZero()) {
            throw new IllegalArgumentException(
                    "The broker timeout must be positive, but is " + timeout.toMillis() + " ms");
        }
        client = Map.copyOf(client);
    }

    /** Settings without encryption or authentication. */
    public static BrokerSettings plain(String bootstrapServers) {
        return new BrokerSettings(bootstrapServers, DEFAULT_TIMEOUT, Map.of());
    }

    /** Returns settings whose timeout is extended in proportion to the size of the largest record. */
    public BrokerSettings forRecordsOf(int maxBytes) {
        long scaled = Math.min(timeout.toMillis() * maxBytes / BYTES_PER_TIMEOUT, MAX_SCALED_TIMEOUT.toMillis());
        // A request and its retry must fit into a delivery timeout that the user has set.
        String delivery = client.getOrDefault("delivery.timeout.ms", "").strip();
        if (delivery.matches("\\d{1,10}")) {
            scaled = Math.min(scaled, Long.parseLong(delivery) / 2);
        }
        return new BrokerSettings(bootstrapServers, Duration.ofMillis(Math.max(timeout.toMillis(), scaled)), client);
    }

    /** A new map with the properties shared by all Kafka clients. {@code name} appears in the broker's logs. */
    public Map<String, Object> properties(String name) {
        Map<String, Object> properties = new HashMap<>(client);
        properties.put("bootstrap.servers", bootstrapServers);
        properties.put("client.id", name);
        properties.putIfAbsent("default.api.timeout.ms", Math.toIntExact(timeout.toMillis()));
        properties.putIfAbsent("request.timeout.ms", Math.toIntExact(timeout.toMillis()));
        properties.putIfAbsent("enable.metrics.push", false);
        // Let the OS size the buffers. Kafka's default of 64 KiB allows only 2 MB/s at a round trip of 30 ms.
        properties.putIfAbsent("receive.buffer.bytes", -1);
        properties.putIfAbsent("send.buffer.bytes", -1);
        return properties;
    }

    /** A new admin client, which the caller closes. */
    public Admin admin(String name) {
        return Faults.call(() -> Admin.create(properties(name)), this, "connecting");
    }

    /** Returns the address and the names of the additional properties, but not their values. */
    @Override
    public String toString() {
        return "bootstrapServers=" + bootstrapServers + " timeout=" + timeout.toSeconds() + "s client="
                + client.keySet().stream().sorted().toList();
    }
}
