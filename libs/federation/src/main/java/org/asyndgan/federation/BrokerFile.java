package org.asyndgan.federation;

import java.nio.file.Path;
import java.util.Map;

/**
 * Writes the configuration that all brokers of a federation share, and the complete configuration of a single broker.
 *
 * <p>The SITES listener is for workers and requires a certificate and a password. ADMIN and CONTROLLER are for the
 * operator and other brokers and require only a certificate.
 */
final class BrokerFile {

    static final String NAME = "broker.properties";
    static final String SINGLE = "server.properties";

    private static final String CONTROLLER = "127.0.0.1:9099";

    private BrokerFile() {}

    static void write(Path folder, Kit kit) {
        Secrets.write(
                folder.resolve(NAME),
                "Shared by all brokers. Add the listeners of each; see docs/hosting.md.",
                shared(kit));
    }

    static void writeSingle(Path folder, Kit kit, FederationAddresses addresses) {
        Map<String, String> settings = shared(kit);
        String admin = "ADMIN://" + addresses.adminBrokers();
        settings.put("process.roles", "broker,controller");
        settings.put("node.id", "1");
        settings.put("controller.quorum.voters", "1@" + CONTROLLER);
        settings.put("listeners", "SITES://:" + addresses.brokerPort() + "," + admin + ",CONTROLLER://" + CONTROLLER);
        settings.put("advertised.listeners", "SITES://" + addresses.brokers() + "," + admin);
        settings.put("offsets.topic.replication.factor", "1");
        settings.put("transaction.state.log.replication.factor", "1");
        settings.put("transaction.state.log.min.isr", "1");
        settings.put("transaction.state.log.num.partitions", "1");
        Secrets.write(
                folder.resolve(SINGLE),
                "All settings of a federation's only broker. provision rewrites this file; see docs/deploy.md.",
                settings);
    }

    private static Map<String, String> shared(Kit kit) {
        Map<String, String> settings = kit.tls("", Path.of(""));
        settings.put("listener.security.protocol.map", "SITES:SASL_SSL,ADMIN:SSL,CONTROLLER:SSL");
        settings.put("inter.broker.listener.name", "ADMIN");
        settings.put("controller.listener.names", "CONTROLLER");
        settings.put("sasl.enabled.mechanisms", "SCRAM-SHA-512");
        settings.put(
                "listener.name.sites.scram-sha-512.sasl.jaas.config",
                "org.apache.kafka.common.security.scram.ScramLoginModule required;");
        settings.put("listener.name.sites.ssl.client.auth", "required");
        settings.put("ssl.client.auth", "required");
        // Brokers do not check revocation, so a worker's certificate must grant nothing without its password.
        settings.put(
                "ssl.principal.mapping.rules",
                "RULE:^CN=(" + Kit.OPERATOR + "|" + Kit.BROKER + ")$/$1/,RULE:^.+$/nobody/");
        settings.put("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer");
        settings.put("super.users", "User:" + Kit.OPERATOR + ";User:" + Kit.BROKER);
        settings.put("allow.everyone.if.no.acl.found", "false");
        settings.put("auto.create.topics.enable", "false");
        // Without reauthentication, an open connection would stay valid after its password is revoked.
        settings.put("connections.max.reauth.ms", "600000");
        // Kafka's default is in /tmp. An explicit log.dirs takes precedence.
        settings.put("log.dir", "/var/lib/kafka");
        // The operating system sizes the buffers, which Kafka's defaults keep too small for distant sites.
        settings.put("socket.send.buffer.bytes", "-1");
        settings.put("socket.receive.buffer.bytes", "-1");
        // With the default, a transaction waits 20 ms if the previous one's markers are not written yet.
        settings.put("add.partitions.to.txn.retry.backoff.ms", "1");
        return settings;
    }
}
