package org.asyndgan.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Kafka's client fails in real TLS handshakes on the loopback, before any of Kafka's protocol is spoken. */
class FaultsIT {

    private static final String PASSWORD = "for-this-test";

    @TempDir
    static Path folder;

    @BeforeAll
    static void makeCertificates() throws Exception {
        keytool("authority", "-ext bc:c");
        for (var start :
                Map.of("good", "-1d", "expired", "-200d", "early", "+10d").entrySet()) {
            keytool(start.getKey(), "-signer authority -ext san=dns:localhost -startdate " + start.getValue());
        }
        KeyStore trust = emptyStore();
        trust.setCertificateEntry("authority", keys().getCertificate("authority"));
        try (var out = Files.newOutputStream(folder.resolve("trust.p12"))) {
            trust.store(out, PASSWORD.toCharArray());
        }
    }

    @ParameterizedTest
    @CsvSource({
        "expired, localhost, Its certificate has expired (NotAfter:, This machine's clock says",
        "early, localhost, Its certificate is not valid yet (NotBefore:, This machine's clock says",
        "good, 127.0.0.1, Its certificate is for another host name, provision --hosts"
    })
    void namesWhatIsWrongWithACertificate(String alias, String host, String cause, String remedy) throws Exception {
        var client = Map.of(
                "security.protocol",
                "SSL",
                "ssl.truststore.location",
                folder.resolve("trust.p12").toString(),
                "ssl.truststore.password",
                PASSWORD);

        assertThat(failureAt(alias, host, client)).contains(cause, remedy).endsWith("(ADG-108)");
    }

    @Test
    void namesAnUnknownAuthority() throws Exception {
        assertThat(failureAt("good", "localhost", Map.of("security.protocol", "SSL")))
                .endsWith(
                        "Its certificate is from an authority that this client does not trust. Check that the kit and the"
                                + " address belong to the same federation. (ADG-108)");
    }

    @Test
    void asksForTheKitIfPlainTextMeetsTls() throws Exception {
        assertThat(failureAt("good", "localhost", Map.of())).contains("requires TLS", "--kit", "ADG-108");
    }

    @Test
    void anAbsentBrokerAndAnUnresolvedNameAreTransient() {
        assertThat(failure("127.0.0.1:1", Map.of())).contains("127.0.0.1:1", "while testing", "ADG-101");
        // A malformed IPv6 address fails to resolve without any query to a name server.
        assertThat(failure("[1::2::3]:9092", Map.of()))
                .endsWith("Its host name cannot be resolved. Check the address and this machine's DNS. (ADG-101)");
    }

    private static String failure(String address, Map<String, String> client) {
        // Only plain text ends in a timeout.
        var broker = new BrokerSettings(address, Duration.ofSeconds(client.isEmpty() ? 1 : 120), client);
        try (Admin admin = broker.admin("test")) {
            return "reached " + Faults.await(admin.describeCluster().nodes(), broker, "testing");
        } catch (TransportException e) {
            return e.getMessage();
        }
    }

    private static String failureAt(String alias, String host, Map<String, String> client) throws Exception {
        var protection = new KeyStore.PasswordProtection(PASSWORD.toCharArray());
        KeyStore identity = emptyStore();
        identity.setEntry(alias, keys().getEntry(alias, protection), protection);
        KeyManagerFactory managers = KeyManagerFactory.getInstance("SunX509");
        managers.init(identity, PASSWORD.toCharArray());
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(managers.getKeyManagers(), null, null);
        try (var server = context.getServerSocketFactory().createServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
            new Thread(() -> shakeHands(server)).start();
            return failure(host + ":" + server.getLocalPort(), client);
        }
    }

    private static void shakeHands(ServerSocket server) {
        while (!server.isClosed()) {
            try (var socket = (SSLSocket) server.accept()) {
                socket.startHandshake();
            } catch (IOException expected) {
                // The client's side of the failure is what is tested.
            }
        }
    }

    private static void keytool(String alias, String options) throws Exception {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString()));
        String all = "-genkeypair -keyalg EC -keystore keys.p12 -storepass %s -alias %s -dname CN=%s %s"
                .formatted(PASSWORD, alias, alias, options);
        command.addAll(List.of(all.split(" ")));
        assertThat(new ProcessBuilder(command)
                        .directory(folder.toFile())
                        .start()
                        .waitFor())
                .isZero();
    }

    private static KeyStore keys() throws Exception {
        return KeyStore.getInstance(folder.resolve("keys.p12").toFile(), PASSWORD.toCharArray());
    }

    private static KeyStore emptyStore() throws Exception {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        return store;
    }
}
