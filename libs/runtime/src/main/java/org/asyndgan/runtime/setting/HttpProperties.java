package org.asyndgan.runtime.setting;

import io.micronaut.context.annotation.ConfigurationProperties;
import io.micronaut.core.annotation.Introspected;
import io.micronaut.core.annotation.Nullable;
import io.micronaut.core.bind.annotation.Bindable;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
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
@Introspected
@ConfigurationProperties(HttpProperties.PREFIX)
public record HttpProperties(
        @Bindable(defaultValue = "127.0.0.1") String host,

        @Flag(name = "http-port", value = "Port for /health, /prometheus and the page; 0 picks a free port.")
        @Bindable(defaultValue = "0")
        @Min(0)
        @Max(65535)
        int port,

        @Nullable List<String> allowedHosts,
        @Bindable(defaultValue = "0s") Duration linger) {

    static final String PREFIX = "asyndgan.http";

    public HttpProperties {
        if (linger.isNegative()) {
            throw SettingsException.refused(
                    "Setting " + PREFIX + ".linger is " + linger + ", but must not be negative");
        }
        allowedHosts = allowedHosts == null ? List.of() : List.copyOf(allowedHosts);
    }
}
