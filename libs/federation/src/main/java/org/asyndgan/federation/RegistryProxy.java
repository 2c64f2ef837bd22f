package org.asyndgan.federation;

import io.micronaut.context.ApplicationContext;
import io.micronaut.http.server.exceptions.ServerStartupException;
import io.micronaut.inject.BeanConfiguration;
import io.micronaut.runtime.server.EmbeddedServer;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.kafka.ClientCertificate;

/**
 * Runs a Micronaut server with mutual TLS in front of the schema registry, which has no access control of its own.
 *
 * <p>A client without a certificate from the federation's CA fails the handshake. Handshakes hold no thread and time
 * out after 10 seconds. {@link RegistryProxyFilter} handles every request.
 */
public final class RegistryProxy implements AutoCloseable {

    static final String REVOKED = "revoked";

    private final ApplicationContext context;

    /**
     * Starts the proxy.
     *
     * @param kit directory with the proxy's keys
     * @param address the address to listen on; port 0 selects a free port
     * @param upstream URL of the registry, which only the proxy should be able to reach
     * @throws CodedException if the kit is unreadable or the address is in use
     */
    public RegistryProxy(Path kit, InetSocketAddress address, String upstream) {
        // The workers share this class path. Neither their beans nor their configuration may apply here.
        context = ApplicationContext.builder(Kit.REGISTRY_PROXY)
                .deduceEnvironment(false)
                .enableDefaultPropertySources(false)
                .beanConfigurations(BeanConfiguration.disabled("org.asyndgan.runtime"))
                .properties(properties(kit, address, upstream))
                .start();
        try {
            context.getBean(EmbeddedServer.class).start();
        } catch (ServerStartupException e) {
            context.close();
            throw new CodedException(
                    ErrorCode.PORT_TAKEN,
                    "The registry proxy cannot listen on " + address + ": " + e.getCause()
                            + ". Choose a free address with --listen.",
                    e);
        }
    }

    private static Map<String, Object> properties(Path folder, InetSocketAddress address, String upstream) {
        Kit kit = Kit.read(folder);
        ClientCertificate.of(kit.broker()).ifPresent(certificate -> certificate.requireValid(Instant.now()));
        Map<String, Object> properties = new HashMap<>(Map.of(
                "registry-proxy.upstream",
                upstream.replaceFirst("/$", ""),
                "registry-proxy.revoked",
                folder.resolve(REVOKED),
                "endpoints.all.enabled",
                false,
                "micronaut.netty.event-loops.default.shutdown-quiet-period",
                "0s",
                "micronaut.server.host",
                address.getHostString(),
                "micronaut.server.loopback-host-check", // a client is known by its certificate
                false,
                "micronaut.server.idle-timeout",
                "40s",
                "micronaut.server.ssl.enabled",
                true,
                "micronaut.server.ssl.port",
                address.getPort() == 0 ? -1 : address.getPort(),
                "micronaut.server.ssl.client-authentication",
                "need"));
        Map.of("key-store", Kit.IDENTITY, "trust-store", Kit.TRUST).forEach((store, file) -> {
            kit.store(file); // Reports an unreadable store with the kit's error code.
            String prefix = "micronaut.server.ssl." + store;
            properties.put(prefix + ".path", "file:" + folder.toAbsolutePath().resolve(file));
            properties.put(prefix + ".type", "PKCS12");
            properties.put(prefix + ".password", kit.keyPassword());
        });
        return properties;
    }

    public int port() {
        return context.getBean(EmbeddedServer.class).getPort();
    }

    /** Stops the proxy and aborts the requests in progress. */
    @Override
    public void close() {
        context.close();
    }
}
