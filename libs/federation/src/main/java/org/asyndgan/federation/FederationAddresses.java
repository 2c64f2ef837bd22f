package org.asyndgan.federation;

import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.asyndgan.kafka.codec.Topics;

/**
 * A federation's name and the addresses of its servers.
 *
 * @param brokers listener for workers, as a comma-separated list of host:port
 * @param adminBrokers listener for the operator, in the same format
 * @param registry https URL of the registry proxy
 * @param hosts additional host names of the brokers and the proxy
 */
public record FederationAddresses(
        String name, String brokers, String adminBrokers, String registry, List<String> hosts) {

    private static final Pattern IPV6 = Pattern.compile("[0-9a-fA-F]*:[0-9a-fA-F]*:[0-9a-fA-F:.]*");
    private static final Pattern PORT = Pattern.compile(":(\\d{1,5})(/|$)");
    private static final int BROKER_PORT = 9093;
    private static final int PROXY_PORT = 8443;

    /** Throws an {@link IllegalArgumentException} if a value is not valid in a kit. */
    public FederationAddresses {
        Topics.requireFederationName(name);
        for (String listener : List.of(brokers, adminBrokers)) {
            if (!Kit.isValid(Kit.BROKERS, listener)) {
                throw new IllegalArgumentException(
                        listener + " is not a valid broker address. Use a comma-separated list of HOST:PORT.");
            }
        }
        if (!Kit.isValid(Kit.REGISTRY, registry)) {
            throw new IllegalArgumentException(
                    "--registry must be the registry proxy's URL, https://HOST:PORT, because kits require TLS.");
        }
        hosts = List.copyOf(hosts);
    }

    /** Returns the subject alternative names for the brokers' and the proxy's certificates. */
    List<String> allHosts() {
        return Stream.of(brokers, adminBrokers, registry, String.join(",", hosts), "localhost", "127.0.0.1")
                .flatMap(list -> Arrays.stream(list.split(",")))
                .map(address -> host(address.strip().replaceFirst("^https://", "")))
                .filter(host -> !host.isEmpty())
                .distinct()
                .toList();
    }

    /** Whether there is one broker and one proxy, which the Compose file can run. */
    boolean isOneMachine() {
        return Stream.of(brokers, adminBrokers, registry).noneMatch(list -> list.contains(","));
    }

    /** Returns the port of the only broker's SITES listener. */
    int brokerPort() {
        return listeningPort(brokers, BROKER_PORT);
    }

    /** Returns the port of the only proxy. */
    int proxyPort() {
        return listeningPort(registry, PROXY_PORT);
    }

    /** An address with port 443 belongs to HAProxy, which forwards to the server's usual port. */
    private static int listeningPort(String address, int usual) {
        Matcher port = PORT.matcher(address);
        return port.find() && !port.group(1).equals("443") ? Integer.parseInt(port.group(1)) : usual;
    }

    /** Strips the port and path. An IPv6 address is in brackets if a port follows. */
    private static String host(String address) {
        if (address.startsWith("[")) {
            return address.substring(1).replaceFirst("].*$", "");
        }
        return IPV6.matcher(address).matches() ? address : address.replaceFirst("[:/].*$", "");
    }
}
