package org.asyndgan.discriminator.page;

import io.micronaut.context.annotation.Requires;
import io.micronaut.core.annotation.Nullable;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.HttpStatus;
import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.RequestFilter;
import io.micronaut.http.annotation.ServerFilter;
import java.net.InetAddress;
import java.util.List;
import java.util.Set;

/**
 * Serves the page to loopback addresses only, because it shows real images. Health and metrics are open to all.
 *
 * <p>A request that changes something needs the CSRF token. Its {@code Origin}, if it has one, must be this server.
 */
@Requires(env = "site")
@ServerFilter(ServerFilter.MATCH_ALL_PATTERN)
record LoopbackOnlyFilter(SitePageProperties properties, PageToken token) {

    static final String TOKEN = "X-AsynDGAN-Token";

    private static final Set<String> OPEN = Set.of("/health", "/health/liveness", "/health/readiness", "/prometheus");

    @RequestFilter
    @Nullable
    HttpResponse<String> filter(HttpRequest<?> request) {
        boolean isOpen = OPEN.contains(request.getPath());
        if (!isOpen && !properties.dangerouslyOpenToOtherMachines() && !isLoopback(request)) {
            return refusal("A site's page shows real images and is only served to this machine. Open it at"
                    + " http://127.0.0.1:PORT/ here, or through an SSH tunnel. /health and /prometheus are open.");
        }
        boolean isReading =
                request.getMethodName().equals("GET") || request.getMethodName().equals("HEAD");
        if (!isReading && !isFromThePage(request)) {
            return refusal("Changes are only accepted from the site's own page.");
        }
        return null;
    }

    private static HttpResponse<String> refusal(String message) {
        return HttpResponse.<String>status(HttpStatus.FORBIDDEN)
                .contentType(MediaType.TEXT_PLAIN_TYPE)
                .body(message + "\n");
    }

    private static boolean isLoopback(HttpRequest<?> request) {
        InetAddress from = request.getRemoteAddress().getAddress();
        return from != null && from.isLoopbackAddress();
    }

    private boolean isFromThePage(HttpRequest<?> request) {
        String host = request.getHeaders().get("Host", String.class).orElse("");
        String origin = request.getHeaders().get("Origin", String.class).orElse("");
        String given = request.getHeaders().get(TOKEN, String.class).orElse("");
        return token.is(given)
                && List.of("", "http://" + host, "https://" + host).contains(origin);
    }
}
