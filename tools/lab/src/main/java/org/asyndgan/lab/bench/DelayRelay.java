package org.asyndgan.lab.bench;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * A TCP relay on 127.0.0.1 that delays every byte by a fixed time in each direction. It buffers without limit, so it
 * does not restrict throughput. A connection ends when either side closes it.
 */
final class DelayRelay implements AutoCloseable {

    private final ExecutorService readers = Executors.newCachedThreadPool();
    private final ServerSocket server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    private final Duration delay;

    /** Listens on a free port and forwards each connection to the target port. */
    DelayRelay(int target, Duration delay) throws IOException {
        this.delay = delay;
        readers.execute(() -> accept(target));
    }

    int port() {
        return server.getLocalPort();
    }

    private void accept(int target) {
        while (!server.isClosed()) {
            try {
                Socket client = server.accept();
                Socket upstream = new Socket(server.getInetAddress(), target);
                readers.execute(() -> forward(client, upstream));
                readers.execute(() -> forward(upstream, client));
            } catch (IOException e) {
                // The relay was closed, or the target is down and the client will time out.
            }
        }
        readers.shutdown();
    }

    private void forward(Socket from, Socket to) {
        ScheduledExecutorService writer = Executors.newSingleThreadScheduledExecutor();
        byte[] buffer = new byte[1 << 16];
        try {
            to.setTcpNoDelay(true);
            for (int count; (count = from.getInputStream().read(buffer)) >= 0; ) {
                byte[] chunk = Arrays.copyOf(buffer, count);
                later(writer, () -> to.getOutputStream().write(chunk));
            }
        } catch (IOException e) {
            // A reset is forwarded as the end of the stream.
        }
        later(writer, to::close);
        writer.shutdown();
    }

    /** Ignores a failed operation, because the reader of that socket fails too and ends the connection. */
    private void later(ScheduledExecutorService writer, SocketOperation operation) {
        Callable<Void> task = () -> {
            operation.run();
            return null;
        };
        Future<Void> unused = writer.schedule(task, delay.toNanos(), TimeUnit.NANOSECONDS);
    }

    /** Stops accepting connections. */
    @Override
    public void close() throws IOException {
        server.close();
    }

    private interface SocketOperation {
        void run() throws IOException;
    }
}
