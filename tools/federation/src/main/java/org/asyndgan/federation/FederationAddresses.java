package org.asyndgan.federation;

import java.util.Arrays;
import java.util.List;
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

    /** Strips the port and path. An IPv6 address is in brackets if a port follows. */
    private static String host(String address) {
        if (address.startsWith("[")) {
            return address.substring(1).replaceFirst("].*$", "");
        }
        return IPV6.matcher(address).matches() ? address : address.replaceFirst("[:/].*$", "");
    }
}
