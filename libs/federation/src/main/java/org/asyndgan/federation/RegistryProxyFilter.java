package org.asyndgan.federation;

import io.micronaut.context.annotation.Property;
import io.micronaut.context.annotation.Requires;
import io.micronaut.http.HttpHeaders;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.HttpStatus;
import io.micronaut.http.MutableHttpResponse;
import io.micronaut.http.ServerHttpRequest;
import io.micronaut.http.annotation.RequestFilter;
import io.micronaut.http.annotation.ServerFilter;
import io.micronaut.http.server.annotation.PreMatching;
import io.micronaut.scheduling.TaskExecutors;
import io.micronaut.scheduling.annotation.ExecuteOn;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Authorises each request and forwards it to the schema registry. No request reaches a Micronaut route.
 *
 * <p>Every party may GET, and POST to {@code /subjects/NAME}, which looks up a schema. Only the operator may write.
 * Paths outside the registry's API are refused, as are users in the revocation list, which is read for each request.
 */
@Requires(env = Kit.REGISTRY_PROXY)
@ServerFilter(ServerFilter.MATCH_ALL_PATTERN)
final class RegistryProxyFilter {

    private static final Logger LOG = LoggerFactory.getLogger(RegistryProxyFilter.class);
    /** Matches the paths of the registry's API. No segment may start with a dot, which prevents path traversal. */
    private static final Pattern RESOURCE =
            Pattern.compile("/(subjects|schemas|compatibility|config|mode)(/\\w[\\w.-]*)*");

    private static final Pattern LOOKUP = Pattern.compile("/subjects/[\\w.-]+");
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final int MAX_BODY_BYTES = 1 << 20;

    private final String upstream;
    private final Path revoked;
    private final HttpClient client =
            HttpClient.newBuilder().connectTimeout(TIMEOUT).build();

    RegistryProxyFilter(
            @Property(name = "registry-proxy.upstream") String upstream,
            @Property(name = "registry-proxy.revoked") Path revoked) {
        this.upstream = upstream;
        this.revoked = revoked;
    }

    @PreMatching
    @RequestFilter
    @ExecuteOn(TaskExecutors.BLOCKING)
    HttpResponse<?> filter(HttpRequest<?> request) throws IOException, InterruptedException {
        String party = request.getSslSession()
                .orElseThrow()
                .getPeerPrincipal()
                .getName()
                .replaceFirst("^CN=", "");
        String method = request.getMethodName();
        String path = request.getUri().getRawPath();
        if (!isAllowed(party, method, path)) {
            LOG.warn("Refused party={} method={} path={}", party, method, path);
            return error(HttpStatus.FORBIDDEN, "Party " + party + " may not " + method + " " + path);
        }
        try (InputStream stream = ((ServerHttpRequest<?>) request).byteBody().toInputStream()) {
            byte[] body = stream.readNBytes(MAX_BODY_BYTES + 1);
            return body.length > MAX_BODY_BYTES
                    ? error(HttpStatus.REQUEST_ENTITY_TOO_LARGE, "The request body exceeds 1 MiB")
                    : forward(request, body);
        }
    }

    private boolean isAllowed(String party, String method, String path) throws IOException {
        if (!RESOURCE.matcher(path).matches()) {
            return false;
        }
        if (party.equals(Kit.OPERATOR)) {
            return true;
        }
        if (Files.exists(revoked) && Files.readAllLines(revoked).contains(party)) {
            return false;
        }
        return method.equals("GET")
                || (method.equals("POST") && LOOKUP.matcher(path).matches());
    }

    private HttpResponse<?> forward(HttpRequest<?> request, byte[] body) throws InterruptedException {
        URI uri = request.getUri();
        String query = uri.getRawQuery() == null ? "" : "?" + uri.getRawQuery();
        var forwarded = java.net.http.HttpRequest.newBuilder(URI.create(upstream + uri.getRawPath() + query))
                .timeout(TIMEOUT)
                .method(
                        request.getMethodName(),
                        body.length == 0 ? BodyPublishers.noBody() : BodyPublishers.ofByteArray(body));
        for (String header : List.of(HttpHeaders.CONTENT_TYPE, HttpHeaders.ACCEPT)) {
            request.getHeaders().findFirst(header).ifPresent(value -> forwarded.header(header, value));
        }
        try {
            var reply = client.send(forwarded.build(), BodyHandlers.ofByteArray());
            MutableHttpResponse<byte[]> response = HttpResponse.ok(reply.body()).status(reply.statusCode());
            reply.headers().firstValue(HttpHeaders.CONTENT_TYPE).ifPresent(response::contentType);
            return response;
        } catch (IOException e) {
            LOG.warn("The registry is unreachable url={} because=\"{}\"", upstream, e.toString());
            return error(HttpStatus.BAD_GATEWAY, "The registry behind the proxy is unreachable");
        }
    }

    /** Returns an error in the registry's format, where status 403 has the code 40301. */
    private static HttpResponse<?> error(HttpStatus status, String message) {
        return HttpResponse.status(status).body(Map.of("error_code", status.getCode() * 100 + 1, "message", message));
    }
}
