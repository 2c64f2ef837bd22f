package org.asyndgan.federation;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.asyndgan.core.protocol.SiteId;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The registry proxy before a registry of one answer. */
class RegistryProxyTest {

    private static final SiteId MERCY = new SiteId("mercy");
    private static final SiteId ST_MARY = new SiteId("st-mary");
    private static final Duration LIFE = Duration.ofDays(2);

    static {
        // The server's, which it reads once: a test has no 20 seconds.
        System.setProperty("sun.net.httpserver.maxReqTime", "2");
    }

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
                exchange.sendResponseHeaders(200, 2);
                exchange.getResponseBody().write("[]".getBytes(StandardCharsets.US_ASCII));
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
    void refusesTheOldCertificateOfASiteThatWasRevokedAndTakenInAgain() throws IOException {
        Path stolen = copy(federation.kit("mercy"));
        federation.revoke(MERCY);
        assertThat(status(stolen)).isEqualTo(403);

        open().add(MERCY);
        open().add(new SiteId("charite"));

        assertThat(status(stolen)).isEqualTo(403);
        assertThat(status(federation.kit("mercy"))).isEqualTo(200);
    }

    /** In a URL the first one stands behind the registry's port, so that port becomes a user and what follows the host. */
    @Test
    void asksNoOtherHostThanTheRegistryAndNothingElseOfIt() {
        for (String target :
                List.of("%2F@127.0.0.1/latest/meta-data/", "/subjects/../admin", "/subjects/..", "/admin")) {
            for (Path kit : List.of(federation.kit("mercy"), folder.resolve("federation/operator"))) {
                assertThat(RegistryCalls.statusOfTarget(kit, proxy.port(), target))
                        .as(target)
                        .isEqualTo(403);
            }
        }
        assertThat(RegistryCalls.statusOfTarget(
                        federation.kit("mercy"), proxy.port(), "/schemas/ids/7?fetchMaxId=false"))
                .isEqualTo(200);
    }

    @Test
    void answersAgainThoughOthersHoldAllItsConnections() throws IOException {
        List<Socket> held = new ArrayList<>();
        try {
            for (int i = 0; i < RegistryProxy.THREADS; i++) {
                Socket socket = new Socket(InetAddress.getLoopbackAddress(), proxy.port());
                held.add(socket);
                // The head of a TLS record of 512 bytes that never come.
                socket.getOutputStream().write(new byte[] {22, 3, 1, 2, 0});
            }

            assertThat(statusOfAFewTries(federation.kit("mercy"))).isEqualTo(200);
        } finally {
            for (Socket socket : held) {
                socket.close();
            }
        }
    }

    /** Whoever comes with those that hold the connections is sent away with them, and a worker tries again. */
    private int statusOfAFewTries(Path kit) {
        for (int tries = 1; ; tries++) {
            try {
                return status(kit);
            } catch (IllegalStateException e) {
                if (tries == 5) {
                    throw e;
                }
            }
        }
    }

    private Federation open(SiteId... sites) {
        return new Federation(folder.resolve("federation"), FederationTest.ADDRESSES, List.of(sites), LIFE);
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
