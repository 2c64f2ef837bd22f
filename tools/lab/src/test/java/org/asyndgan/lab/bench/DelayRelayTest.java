package org.asyndgan.lab.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Random;
import org.junit.jupiter.api.Test;

class DelayRelayTest {

    private static final Duration DELAY = Duration.ofMillis(100);
    private static final InetAddress HOST = InetAddress.getLoopbackAddress();

    @Test
    void delaysBothDirections() throws IOException {
        try (ServerSocket target = new ServerSocket(0, 0, HOST);
                DelayRelay relay = new DelayRelay(target.getLocalPort(), DELAY);
                Socket client = new Socket(HOST, relay.port());
                Socket server = target.accept()) {
            assertThat(timeOfOneByte(client, server)).isGreaterThanOrEqualTo(DELAY);
            assertThat(timeOfOneByte(server, client)).isGreaterThanOrEqualTo(DELAY);
        }
    }

    @Test
    void buffersWithoutWaitingForTheReceiverAndDeliversInOrderBeforeClosing() throws IOException {
        byte[] sent = new byte[32 << 20]; // more than the sockets' buffers hold
        new Random(1).nextBytes(sent);
        try (ServerSocket target = new ServerSocket(0, 0, HOST);
                DelayRelay relay = new DelayRelay(target.getLocalPort(), DELAY)) {
            try (Socket client = new Socket(HOST, relay.port())) {
                client.getOutputStream().write(sent);
            }

            try (Socket server = target.accept()) {
                assertThat(server.getInputStream().readAllBytes()).isEqualTo(sent);
            }
        }
    }

    private static Duration timeOfOneByte(Socket from, Socket to) throws IOException {
        long start = System.nanoTime();
        from.getOutputStream().write(7);
        assertThat(to.getInputStream().read()).isEqualTo(7);
        return Duration.ofNanos(System.nanoTime() - start);
    }
}
