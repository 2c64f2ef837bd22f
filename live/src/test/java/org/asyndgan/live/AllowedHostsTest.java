package org.asyndgan.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.micronaut.runtime.server.EmbeddedServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.asyndgan.core.protocol.RunSettings;
import org.asyndgan.live.view.RunView;
import org.asyndgan.worker.setting.Settings;
import org.asyndgan.worker.setting.WorkerArguments;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a web page from elsewhere reads of a worker under a name of its own that means 127.0.0.1. */
class AllowedHostsTest {

    private static final List<String> PATHS = List.of("/", "/api/run", "/page/live.js", "/health", "/prometheus");

    @ParameterizedTest
    @ValueSource(strings = {"127.0.0.1", "0.0.0.0"})
    void answersNoRequestForANameThatTheSettingsLack(String bound) throws IOException {
        try (Settings settings = open(bound)) {
            int port = settings.bean(EmbeddedServer.class).start().getPort();

            for (String path : PATHS) {
                for (String host : List.of("evil.example:" + port, "127.0.0.1.evil.example", "evil.generator")) {
                    assertThat(status(port, path, host)).as(host + path).isEqualTo("403");
                }
            }
        }
    }

    @Test
    void answersRequestsForAnAddressLocalhostAndTheNamesInTheSettings() throws IOException {
        try (Settings settings = open("0.0.0.0")) {
            int port = settings.bean(EmbeddedServer.class).start().getPort();

            for (String path : PATHS) {
                for (String host :
                        List.of("127.0.0.1:" + port, "10.1.2.3", "[::1]:" + port, "localhost", "Generator:80")) {
                    assertThat(status(port, path, host)).as(host + path).isEqualTo("200");
                }
            }
        }
    }

    private static Settings open(String host) {
        Settings settings = Settings.open(
                "live",
                WorkerArguments.of(Map.of(
                        "asyndgan.http.host",
                        host,
                        "asyndgan.http.allowed-hosts",
                        "generator,live.hospital.example",
                        "asyndgan.link.brokers",
                        "127.0.0.1:1",
                        "asyndgan.link.registry",
                        "http://127.0.0.1:1")));
        settings.bean(ShownRun.class).show(new RunView(RunSettings.DEFAULT, List.of()));
        return settings;
    }

    /** By hand, because Java's client names no other host than the one it connects to. */
    private static String status(int port, String path, String host) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.setSoTimeout(10_000);
            socket.getOutputStream()
                    .write(("GET " + path + " HTTP/1.1\r\nHost: " + host + "\r\nConnection: close\r\n\r\n")
                            .getBytes(StandardCharsets.US_ASCII));
            byte[] line = socket.getInputStream().readNBytes("HTTP/1.1 200".length());
            return new String(line, StandardCharsets.US_ASCII).split(" ", -1)[1];
        }
    }
}
