package org.asyndgan.worker.page;

import io.micronaut.core.annotation.Nullable;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.HttpStatus;
import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Filter;
import io.micronaut.http.annotation.RequestFilter;
import io.micronaut.http.annotation.ServerFilter;
import java.util.Locale;
import java.util.Set;
import org.asyndgan.worker.setting.HttpProperties;

/**
 * Answers only requests for an IP address, localhost or a name in the settings.
 *
 * <p>This prevents DNS rebinding, in which a foreign page points its own host name at this machine.
 */
@ServerFilter(Filter.MATCH_ALL_PATTERN)
final class AllowedHosts {

    private final Set<String> names;

    AllowedHosts(HttpProperties http) {
        this.names = Set.copyOf(http.allowedHosts());
    }

    @RequestFilter
    @Nullable
    HttpResponse<String> filter(HttpRequest<?> request) {
        String host = host(request);
        return isAddress(host) || host.equals("localhost") || names.contains(host)
                ? null
                : HttpResponse.<String>status(HttpStatus.FORBIDDEN)
                        .contentType(MediaType.TEXT_PLAIN_TYPE)
                        .body(
                                "This worker does not answer to the name in the address. Ask for localhost or an IP address, or"
                                        + " add the name to asyndgan.http.allowed-hosts.\n");
    }

    /** In lower case, without the port. */
    private static String host(HttpRequest<?> request) {
        String host = request.getHeaders().get("Host", String.class).orElse("");
        return host.replaceFirst(":\\d*$", "").toLowerCase(Locale.ROOT);
    }

    private static boolean isAddress(String host) {
        return host.startsWith("[") || host.matches("\\d+(\\.\\d+){3}");
    }
}
