package org.asyndgan.federation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.asyndgan.protocol.SiteId;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Tests the proxy in front of a stub registry that echoes each request. */
class RegistryProxyTest {

    private static final FederationAddresses ADDRESSES = new FederationAddresses(
            "f", "kafka.example.org:9093", "10.0.0.5:9094", "https://kafka.example.org:8443", List.of());
    private static final SiteId MERCY = new SiteId("mercy");
    private static final SiteId ST_MARY = new SiteId("st-mary");
    private static final Duration LIFE = Duration.ofDays(2);

    @TempDir
    Path folder;

    private Federation federation;
    private HttpServer registry;
    private RegistryProxy proxy;

    @BeforeEach
    void start() throws IOException {
        federation = open(MERCY, ST_MARY);
        registry = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        registry.createContext("/", exchange -> {
            try (exchange) {
                String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
                byte[] echo = (exchange.getRequestMethod() + " " + exchange.getRequestURI() + " " + body)
                        .getBytes(StandardCharsets.UTF_8);
                exchange.getResponseHeaders()
                        .put("Content-Type", exchange.getRequestHeaders().get("Content-Type"));
                exchange.sendResponseHeaders(200, echo.length);
                exchange.getResponseBody().write(echo);
            }
        });
        registry.start();
        proxy = new RegistryProxy(
                federation.kit("registry-proxy"),
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                "http://127.0.0.1:" + registry.getAddress().getPort());
    }

    @AfterEach
    void stop() {
        proxy.close();
        registry.stop(0);
    }

    @Test
    void refusesTheOldCertificateOfASiteThatHasNewKeys() throws IOException {
        Path stolen = copy(federation.kit("mercy"));
        assertThat(status(stolen)).isEqualTo(200);

        federation.add(MERCY);

        assertThat(status(stolen)).isEqualTo(403);
        assertThat(status(federation.kit("mercy"))).isEqualTo(200);
        assertThat(status(federation.kit("st-mary"))).isEqualTo(200);
    }

    @Test
    void refusesTheOldCertificateOfASiteThatWasRevokedAndAddedAgain() throws IOException {
        Path stolen = copy(federation.kit("mercy"));
        federation.revoke(MERCY);
        assertThat(status(stolen)).isEqualTo(403);

        open().add(MERCY);
        open().add(new SiteId("charite"));

        assertThat(status(stolen)).isEqualTo(403);
        assertThat(status(federation.kit("mercy"))).isEqualTo(200);
    }

    /** Appended to the registry's URL, the first target would turn its host and port into user information. */
    @Test
    void refusesPathsOutsideTheRegistryApi() {
        for (String target :
                List.of("%2F@127.0.0.1/latest/", "/subjects/../admin", "/subjects/..", "/", "/health", "/prometheus")) {
            for (Path kit : List.of(federation.kit("mercy"), folder.resolve("federation/operator"))) {
                assertThat(RegistryCalls.statusOfTarget(kit, proxy.port(), target))
                        .as(target)
                        // The HTTP server itself rejects a target that is not a path.
                        .isEqualTo(target.startsWith("/") ? 403 : 400);
            }
        }
        assertThat(RegistryCalls.statusOfTarget(
                        federation.kit("mercy"), proxy.port(), "/schemas/ids/7?fetchMaxId=false"))
                .isEqualTo(200);
    }

    @Test
    void forwardsBodyAndContentTypeUnchangedUnderAnyHostName() {
        String response = RegistryCalls.exchange(
                federation.kit("mercy"), proxy.port(), "POST /subjects/batches?deleted=true", "{\"schema\": 1}");

        assertThat(response)
                .startsWith("HTTP/1.1 200")
                .containsIgnoringCase("Content-Type: " + RegistryCalls.CONTENT_TYPE)
                .doesNotContainIgnoringCase("Content-Security-Policy")
                .endsWith("\r\n\r\nPOST /subjects/batches?deleted=true {\"schema\": 1}");
    }

    @Test
    void letsOnlyTheOperatorWrite() {
        for (String request : List.of("POST /subjects/batches/versions", "PUT /config", "DELETE /subjects/batches")) {
            assertThat(RegistryCalls.exchange(federation.kit("mercy"), proxy.port(), request, "{}"))
                    .startsWith("HTTP/1.1 403")
                    .contains("\"error_code\":40301");
            assertThat(RegistryCalls.exchange(federation.kit("operator"), proxy.port(), request, "{}"))
                    .startsWith("HTTP/1.1 200");
        }
    }

    @Test
    void refusesABodyOverOneMebibyte() {
        String body = "x".repeat((1 << 20) + 1);

        assertThat(RegistryCalls.exchange(federation.kit("mercy"), proxy.port(), "POST /subjects/batches", body))
                .startsWith("HTTP/1.1 413");
    }

    @Test
    void failsTheHandshakeWithoutACertificateFromItsAuthority() throws IOException {
        Federation other = new Federation(folder.resolve("other"), ADDRESSES, List.of(MERCY), LIFE);
        Path impostor = copy(other.kit("operator"));
        // The impostor trusts the proxy, so only the proxy can fail the handshake.
        try (OutputStream trust = Files.newOutputStream(impostor.resolve(Kit.TRUST))) {
            char[] password = Kit.read(impostor).keyPassword().toCharArray();
            Kit.read(federation.kit("mercy")).store(Kit.TRUST).store(trust, password);
        } catch (GeneralSecurityException e) {
            throw new AssertionError(e);
        }

        assertThatThrownBy(() -> status(impostor)).hasCauseInstanceOf(IOException.class);
    }

    @Test
    void answersAValidClientWhileManyHandshakesAreStalled() throws IOException {
        assertThat(status(federation.kit("mercy"))).isEqualTo(200);
        List<Socket> stalled = new ArrayList<>();
        try {
            for (int i = 0; i < 300; i++) {
                Socket socket = new Socket(InetAddress.getLoopbackAddress(), proxy.port());
                stalled.add(socket);
                socket.getOutputStream().write(22); // The first byte of a TLS handshake.
            }

            assertThat(status(federation.kit("mercy"))).isEqualTo(200);

            // The response did not wait for the stalled connections to time out: the first one is still open.
            Socket first = stalled.get(0);
            first.setSoTimeout(1);
            assertThatThrownBy(() -> first.getInputStream().read()).isInstanceOf(SocketTimeoutException.class);
        } finally {
            for (Socket socket : stalled) {
                socket.close();
            }
        }
    }

    @Test
    void reportsAnAddressThatIsInUse() {
        InetSocketAddress taken = new InetSocketAddress(InetAddress.getLoopbackAddress(), proxy.port());

        assertThatThrownBy(() -> new RegistryProxy(federation.kit("registry-proxy"), taken, "http://127.0.0.1:1"))
                .hasMessageContainingAll("ADG-111", "--listen");
    }

    @Test
    void listensOnTheGivenAddressAndReportsAnUnreachableRegistry() throws IOException {
        try (RegistryProxy wildcard =
                new RegistryProxy(federation.kit("registry-proxy"), new InetSocketAddress(0), "http://127.0.0.1:1")) {
            assertThat(RegistryCalls.statusOfTarget(federation.kit("mercy"), wildcard.port(), "/subjects"))
                    .isEqualTo(502);
            // Linux routes all of 127.0.0.0/8 to the loopback interface.
            assumeTrue(OS.LINUX.isCurrentOs());
            InetAddress other = InetAddress.getByAddress(new byte[] {127, 0, 0, 2});
            new Socket(other, wildcard.port()).close();
            assertThatThrownBy(() -> new Socket(other, proxy.port()).close()).isInstanceOf(ConnectException.class);
        }
    }

    private Federation open(SiteId... sites) {
        return new Federation(folder.resolve("federation"), ADDRESSES, List.of(sites), LIFE);
    }

    private int status(Path kit) {
        return RegistryCalls.status(kit, "GET", "https://127.0.0.1:" + proxy.port() + "/subjects");
    }

    private Path copy(Path kit) throws IOException {
        Path copy = Files.createDirectories(folder.resolve("stolen"));
        for (String file : List.of(Kit.SETTINGS, Kit.IDENTITY, Kit.TRUST)) {
            Files.copy(kit.resolve(file), copy.resolve(file));
        }
        return copy;
    }
}
