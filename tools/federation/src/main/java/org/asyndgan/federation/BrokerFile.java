package org.asyndgan.federation;

import java.nio.file.Path;
import java.util.Map;

/**
 * Writes the configuration that all brokers of a federation share. It does not include their addresses.
 *
 * <p>The SITES listener is for workers and requires a certificate and a password. ADMIN and CONTROLLER are for the
 * operator and other brokers and require only a certificate.
 */
final class BrokerFile {

    static final String NAME = "broker.properties";

    private BrokerFile() {}

    static void write(Path folder, Kit kit) {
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
        Secrets.write(
                folder.resolve(NAME),
                "Shared by all brokers. Add the listeners of each; see docs/deploy.md.",
                settings);
    }
}
