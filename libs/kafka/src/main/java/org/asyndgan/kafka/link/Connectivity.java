package org.asyndgan.kafka.link;

import java.time.Duration;
import org.apache.kafka.clients.admin.Admin;
import org.asyndgan.kafka.BrokerSettings;
import org.asyndgan.kafka.Faults;
import org.asyndgan.kafka.RegistrySettings;
import org.asyndgan.kafka.TransportException;
import org.asyndgan.kafka.codec.SchemaRegistry;
import org.asyndgan.kafka.log.LinkSettings;

/** Health checks for the broker and the registry. Each check takes at most a few seconds. Thread-safe. */
public final class Connectivity implements AutoCloseable {

    private static final Duration LIMIT = Duration.ofSeconds(2);

    private final BrokerSettings broker;
    private final Admin admin;
    private final SchemaRegistry registry;

    /** Creates the clients; throws {@link TransportException} if the broker's address cannot be resolved. */
    public Connectivity(LinkSettings link) {
        this.broker = new BrokerSettings(
                link.broker().bootstrapServers(), LIMIT, link.broker().client());
        this.admin = broker.admin("health");
        this.registry = new SchemaRegistry(new RegistrySettings(
                link.registry().url(), LIMIT, link.registry().client()));
    }

    /** Throws {@link TransportException} if the broker does not respond. */
    public void requireBroker() {
        Faults.await(admin.describeCluster().nodes(), broker, "describing the cluster");
    }

    /** Throws {@link TransportException} if the registry does not respond. */
    public void requireRegistry() {
        registry.requireAnswer();
    }

    @Override
    public void close() {
        admin.close(Duration.ZERO);
        registry.close();
    }
}
