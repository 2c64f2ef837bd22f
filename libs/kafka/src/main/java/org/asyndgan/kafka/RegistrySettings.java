package org.asyndgan.kafka;

import java.time.Duration;
import java.util.Map;
import org.asyndgan.base.RedactedUrl;

/**
 * Connection settings for the schema registry.
 *
 * @param url comma-separated URLs of the Confluent API; credentials in them are never printed
 * @param timeout time after which an unresponsive registry counts as unreachable
 * @param client additional properties for Confluent's client, such as basic.auth.user.info; they may hold secrets and
 *     are never printed
 */
public record RegistrySettings(String url, Duration timeout, Map<String, String> client) {

    /** Long enough for a busy registry to respond. */
    public static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(10);

    public RegistrySettings {
        if (url.isBlank()) {
            throw new IllegalArgumentException("The schema registry's URL is empty; set it to http://host:port");
        }
        if (timeout.isNegative() || timeout.isZero()) {
            throw new IllegalArgumentException(
                    "The registry timeout must be positive, but is " + timeout.toMillis() + " ms");
        }
        client = Map.copyOf(client);
    }

    /** Settings without authentication. */
    public static RegistrySettings plain(String url) {
        return new RegistrySettings(url, DEFAULT_TIMEOUT, Map.of());
    }

    /** The URL without credentials, safe for printing. */
    public String printedUrl() {
        return RedactedUrl.withoutUser(url, "");
    }

    /** Returns the URL without credentials and the names of the additional properties, but not their values. */
    @Override
    public String toString() {
        return "url=" + printedUrl() + " timeout=" + timeout.toSeconds() + "s client="
                + client.keySet().stream().sorted().toList();
    }
}
