package org.asyndgan.federation;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsExchange;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.regex.Pattern;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSession;
import javax.net.ssl.TrustManagerFactory;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.transport.ClientCertificate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Forwards requests to the schema registry, which itself has no access rights: parties read, the operator writes.
 *
 * <p>A client without a certificate of the federation's authority fails the TLS handshake. A party may GET, and POST to
 * {@code /subjects/NAME}, which looks a schema up; everything else is the operator's. Nobody reaches anything but the
 * registry's own resources: a path that is none of them is refused. Users in the file
 * {@value #REVOKED}, which is read at each request, may do nothing. Thread-safe.
 */
public final class RegistryProxy implements AutoCloseable {

    static final String REVOKED = "revoked";

    private static final Logger LOG = LoggerFactory.getLogger(RegistryProxy.class);
    /** Paths of a registry. No segment begins with a dot, so that none leads out of it. */
    private static final Pattern RESOURCE =
            Pattern.compile("/(subjects|schemas|compatibility|config|mode)(/\\w[\\w.-]*)*");

    private static final Pattern LOOKUP = Pattern.compile("/subjects/[\\w.-]+");
    private static final Duration LIMIT = Duration.ofSeconds(20);
    /** Connections that it answers at once; one that says nothing takes a thread until its time is up. */
    static final int THREADS = 64;

    private static final int MAX_BODY = 1 << 20;
    private static final int FORBIDDEN = 403;
    private static final int TOO_LARGE = 413;
    private static final int BAD_GATEWAY = 502;

    static {
        // Without these limits, in seconds, a client that stops sending or reading holds a thread for ever.
        System.getProperties().putIfAbsent("sun.net.httpserver.maxReqTime", Long.toString(LIMIT.toSeconds()));
        System.getProperties().putIfAbsent("sun.net.httpserver.maxRspTime", Long.toString(2 * LIMIT.toSeconds()));
    }

    private final String upstream;
    private final Path revoked;
    private final HttpsServer server;
    private final ExecutorService threads = Executors.newFixedThreadPool(THREADS);
    private final HttpClient client =
            HttpClient.newBuilder().connectTimeout(LIMIT).build();

    /**
     * Starts to listen.
     *
     * @param kit folder with the proxy's key
     * @param address to listen on; port 0 takes a free one
     * @param upstream URL of the registry, which nobody but the proxy should reach
     * @throws CodedException if the kit cannot be read or the address is taken
     */
    public RegistryProxy(Path kit, InetSocketAddress address, String upstream) {
        Kit keys = Kit.read(kit);
        ClientCertificate.of(keys.broker()).ifPresent(own -> own.requireValid(Instant.now()));
        this.upstream = upstream.replaceFirst("/$", "");
        this.revoked = kit.resolve(REVOKED);
        try {
            HttpsConfigurator tls = configurator(keys);
            server = HttpsServer.create(address, 0);
            server.setHttpsConfigurator(tls);
            server.setExecutor(threads);
            server.createContext("/", this::handle);
            server.start();
        } catch (IOException | GeneralSecurityException e) {
            threads.shutdownNow();
            throw new CodedException(
                    ErrorCode.PROXY_NOT_STARTED,
                    "The registry proxy cannot listen on " + address + " with the kit in " + kit + ": " + e
                            + ". Choose a free address with --listen, and the kit that provision made.",
                    e);
        }
    }

    private static HttpsConfigurator configurator(Kit kit) throws GeneralSecurityException {
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(kit.store(Kit.IDENTITY), kit.keyPassword().toCharArray());
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(kit.store(Kit.TRUST));
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
        return new HttpsConfigurator(tls) {
            @Override
            public void configure(HttpsParameters parameters) {
                SSLParameters strict = getSSLContext().getDefaultSSLParameters();
                strict.setNeedClientAuth(true);
                parameters.setSSLParameters(strict);
            }
        };
    }

    public int port() {
        return server.getAddress().getPort();
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            SSLSession session = ((HttpsExchange) exchange).getSSLSession();
            String party = session.getPeerPrincipal().getName().replaceFirst("^CN=", "");
            String method = exchange.getRequestMethod();
            String path = exchange.getRequestURI().getRawPath();
            if (!isAllowed(party, method, path)) {
                LOG.warn("Refused party={} method={} path={}", party, method, path);
                answer(exchange, FORBIDDEN, json(40301, "Party " + party + " may not " + method + " " + path));
                return;
            }
            byte[] body = exchange.getRequestBody().readNBytes(MAX_BODY + 1);
            if (body.length > MAX_BODY) {
                answer(exchange, TOO_LARGE, json(41301, "A request may have 1 MiB at most"));
                return;
            }
            forward(exchange, method, body);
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

    private void forward(HttpExchange exchange, String method, byte[] body) throws IOException {
        URI asked = exchange.getRequestURI();
        String query = asked.getRawQuery() == null ? "" : "?" + asked.getRawQuery();
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(upstream + asked.getRawPath() + query))
                .timeout(LIMIT)
                .method(
                        method,
                        body.length == 0
                                ? HttpRequest.BodyPublishers.noBody()
                                : HttpRequest.BodyPublishers.ofByteArray(body));
        copy("Content-Type", exchange.getRequestHeaders(), request);
        copy("Accept", exchange.getRequestHeaders(), request);
        try {
            HttpResponse<byte[]> response = client.send(request.build(), HttpResponse.BodyHandlers.ofByteArray());
            response.headers().firstValue("Content-Type").ifPresent(type -> exchange.getResponseHeaders()
                    .set("Content-Type", type));
            answer(exchange, response.statusCode(), response.body());
        } catch (IOException e) {
            LOG.warn("The registry does not answer url={} because=\"{}\"", upstream, e.toString());
            answer(exchange, BAD_GATEWAY, json(50201, "The registry behind the proxy does not answer"));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            answer(exchange, BAD_GATEWAY, json(50201, "The proxy is closing"));
        }
    }

    private static void copy(String header, Headers from, HttpRequest.Builder to) {
        String value = from.getFirst(header);
        if (value != null) {
            to.header(header, value);
        }
    }

    /** An error in the registry's format. */
    private static byte[] json(int code, String message) {
        return ("{\"error_code\":" + code + ",\"message\":\"" + message.replaceAll("[\"\\\\\\p{Cntrl}]", "?") + "\"}")
                .getBytes(StandardCharsets.UTF_8);
    }

    private static void answer(HttpExchange exchange, int status, byte[] body) throws IOException {
        exchange.sendResponseHeaders(status, body.length == 0 ? -1 : body.length);
        exchange.getResponseBody().write(body);
    }

    /** Aborts the requests in progress. */
    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}
