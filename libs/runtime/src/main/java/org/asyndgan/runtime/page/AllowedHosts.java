package org.asyndgan.runtime.page;

import io.micronaut.core.annotation.Nullable;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.HttpStatus;
import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Filter;
import io.micronaut.http.annotation.RequestFilter;
import io.micronaut.http.annotation.ServerFilter;
import java.util.Locale;
import org.asyndgan.runtime.setting.HttpProperties;

/**
 * Accepts only requests whose {@code Host} is an IP address, localhost or a configured name.
 *
 * <p>This prevents DNS rebinding, in which a malicious page points its own host name at this machine.
 */
@ServerFilter(Filter.MATCH_ALL_PATTERN)
record AllowedHosts(HttpProperties http) {

    @RequestFilter
    @Nullable
    HttpResponse<String> filter(HttpRequest<?> request) {
        String host = host(request);
        return isAddress(host)
                        || host.equals("localhost")
                        || http.allowedHosts().contains(host)
                ? null
                : HttpResponse.<String>status(HttpStatus.FORBIDDEN)
                        .contentType(MediaType.TEXT_PLAIN_TYPE)
                        .body("This host name is not allowed. Use localhost or an IP address, or add the name to"
                                + " asyndgan.http.allowed-hosts.\n");
    }

    /** Returns the host in lower case, without the port. */
    private static String host(HttpRequest<?> request) {
        String host = request.getHeaders().get("Host", String.class).orElse("");
        return host.replaceFirst(":\\d*$", "").toLowerCase(Locale.ROOT);
    }

    private static boolean isAddress(String host) {
        return host.startsWith("[") || host.matches("\\d+(\\.\\d+){3}");
    }
}
