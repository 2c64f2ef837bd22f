package org.asyndgan.runtime.setting;

import java.net.URI;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** Refuses unencrypted connections to other machines. */
final class PlainText {

    private static final Set<String> THIS_MACHINE = Set.of("localhost", "127.0.0.1", "::1", "[::1]");
    private static final String REMEDY = " Use a kit created by ./asyndgan provision or, on an isolated network, set"
            + " asyndgan.link.dangerously-allow-plain-text=true.";

    private PlainText() {}

    /**
     * Checks that the brokers and the registry are on this machine or use TLS.
     *
     * @param brokers comma-separated host:port pairs
     * @param kafka Kafka client properties
     * @param registry comma-separated URLs
     * @throws SettingsException ADG-660 otherwise
     */
    static void refuse(String brokers, Map<String, String> kafka, String registry) {
        String protocol = kafka.getOrDefault("security.protocol", "PLAINTEXT");
        if (!isEncrypted(protocol)) {
            for (String broker : brokers.split(",", -1)) {
                if (!isThisMachine(hostOf(broker.strip()))) {
                    throw SettingsException.unprotected(
                            "The broker " + broker.strip() + " is on another machine, and with security.protocol="
                                    + protocol + " anyone on the network path could read and modify masks, images and"
                                    + " gradients." + REMEDY);
                }
            }
        }
        for (String url : registry.split(",", -1)) {
            if (!url.strip().startsWith("https:") && !isThisMachine(hostOfUrl(url.strip()))) {
                throw SettingsException.unprotected(
                        "The schema registry " + SettingsLine.withoutUser(url.strip()) + " is on another machine, and"
                                + " without https anyone on the network path could modify its responses."
                                + REMEDY);
            }
        }
    }

    /** Kafka clients also accept the protocol in lower case and with surrounding whitespace. */
    private static boolean isEncrypted(String protocol) {
        return protocol.strip().toUpperCase(Locale.ROOT).endsWith("SSL");
    }

    private static boolean isThisMachine(String host) {
        return THIS_MACHINE.contains(host);
    }

    private static String hostOf(String address) {
        int colon = address.lastIndexOf(':');
        String host = colon < 0 ? address : address.substring(0, colon);
        return host.replaceFirst("^\\w+://", "");
    }

    /** Returns an empty string for an invalid URL, which the registry client reports later. */
    private static String hostOfUrl(String url) {
        try {
            String host = URI.create(url).getHost();
            return host == null ? "" : host;
        } catch (IllegalArgumentException e) {
            return "";
        }
    }
}
