package org.asyndgan.runtime.setting;

import io.micronaut.core.annotation.Nullable;
import java.time.Duration;
import java.util.List;

/**
 * Settings of the HTTP server for {@code /health}, {@code /prometheus} and the worker's page.
 *
 * @param host the address to bind to
 * @param allowedHosts host names accepted in addition to localhost and IP addresses, such as {@code generator} if
 *     Prometheus scrapes {@code generator:8080}
 * @param linger how long a finished worker keeps serving, so that its final metrics can be scraped
 */
@SettingsGroup(prefix = HttpProperties.PREFIX)
public record HttpProperties(
        @Default("127.0.0.1") String host,

        @Flag(name = "http-port", value = "Port for /health, /prometheus and the page; 0 picks a free port.")
        @Default("0")
        int port,

        @Nullable List<String> allowedHosts,
        @Default("0s") Duration linger) {

    static final String PREFIX = "asyndgan.http";

    public HttpProperties {
        SettingsException.requireWithin(PREFIX + ".port", port, 0, 65535);
        if (linger.isNegative()) {
            throw SettingsException.refused(
                    "Setting " + PREFIX + ".linger is " + linger + ", but must not be negative");
        }
        allowedHosts = allowedHosts == null ? List.of() : List.copyOf(allowedHosts);
    }
}
