package org.asyndgan.federation;

import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.asyndgan.transport.codec.Topics;

/**
 * A federation's name, and where its servers are.
 *
 * @param brokers listener for workers, host:port, several separated by commas
 * @param adminBrokers listener for the operator, likewise
 * @param registry https URL of the registry proxy
 * @param hosts further names of brokers and proxy
 */
public record FederationAddresses(
        String name, String brokers, String adminBrokers, String registry, List<String> hosts) {

    private static final Pattern IPV6 = Pattern.compile("[0-9a-fA-F]*:[0-9a-fA-F]*:[0-9a-fA-F:.]*");

    /** @throws IllegalArgumentException if a kit could not hold one of them */
    public FederationAddresses {
        Topics.requireFederationName(name);
        for (String listener : List.of(brokers, adminBrokers)) {
            if (!Kit.isValid(Kit.BROKERS, listener)) {
                throw new IllegalArgumentException(
                        listener + " is no address of brokers. Write HOST:PORT, several separated by commas.");
            }
        }
        if (!Kit.isValid(Kit.REGISTRY, registry)) {
            throw new IllegalArgumentException(
                    "--registry must be the registry proxy, https://HOST:PORT: kits always encrypt.");
        }
        hosts = List.copyOf(hosts);
    }

    /** Every name that the certificates of brokers and proxy must carry. */
    List<String> allHosts() {
        return Stream.of(brokers, adminBrokers, registry, String.join(",", hosts), "localhost", "127.0.0.1")
                .flatMap(list -> Arrays.stream(list.split(",")))
                .map(address -> host(address.strip().replaceFirst("^https://", "")))
                .filter(host -> !host.isEmpty())
                .distinct()
                .toList();
    }

    /** An IPv6 address has colons of its own; before a port it stands in brackets. */
    private static String host(String address) {
        if (address.startsWith("[")) {
            return address.substring(1).replaceFirst("].*$", "");
        }
        return IPV6.matcher(address).matches() ? address : address.replaceFirst("[:/].*$", "");
    }
}
