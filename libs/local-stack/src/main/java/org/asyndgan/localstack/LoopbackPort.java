package org.asyndgan.localstack;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;

/** Finds free ports on 127.0.0.1. */
final class LoopbackPort {

    /**
     * Ports are chosen below the ephemeral range (from 32768 on Linux). In that range, a client that retries a stopped
     * broker can connect to itself (TCP self-connect) and block the broker's restart.
     */
    private static final int MIN_PORT = 20_000;

    private static final int MAX_PORT = 32_000;

    private static final int ATTEMPTS = 1_000;

    /** Ports are tried in turn, so that two servers that have not started yet are never given the same one. */
    private static final AtomicInteger NEXT =
            new AtomicInteger(ThreadLocalRandom.current().nextInt(MAX_PORT - MIN_PORT));

    private LoopbackPort() {}

    /** Returns a currently unused port, different on each call. */
    static int free() {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            int port = MIN_PORT + Math.floorMod(NEXT.getAndIncrement(), MAX_PORT - MIN_PORT);
            if (isFree(port)) {
                return port;
            }
        }
        throw new CodedException(
                ErrorCode.PORT_TAKEN,
                "No free port was found on 127.0.0.1 between " + MIN_PORT + " and " + MAX_PORT + " in " + ATTEMPTS
                        + " attempts. Stop programs that listen there, or specify a port.");
    }

    /** Throws a {@link CodedException} if another program listens on the port. */
    static void requireFree(int port, String owner) {
        if (!isFree(port)) {
            throw new CodedException(
                    ErrorCode.PORT_TAKEN,
                    "Port " + port + " on 127.0.0.1, needed for the local " + owner
                            + ", is already in use by another program. Stop that program or choose another port.");
        }
    }

    private static boolean isFree(int port) {
        try (var socket = new ServerSocket()) {
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
