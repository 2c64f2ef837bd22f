package org.asyndgan.build;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import javax.inject.Inject;
import javax.inject.Named;
import javax.inject.Singleton;
import javax.net.ssl.SSLException;
import org.apache.http.ConnectionClosedException;
import org.apache.http.MalformedChunkCodingException;
import org.apache.http.NoHttpResponseException;
import org.eclipse.aether.RepositorySystemSession;
import org.eclipse.aether.repository.RemoteRepository;
import org.eclipse.aether.spi.connector.transport.GetTask;
import org.eclipse.aether.spi.connector.transport.PeekTask;
import org.eclipse.aether.spi.connector.transport.PutTask;
import org.eclipse.aether.spi.connector.transport.TransportListener;
import org.eclipse.aether.spi.connector.transport.Transporter;
import org.eclipse.aether.spi.connector.transport.TransporterFactory;
import org.eclipse.aether.spi.connector.transport.http.HttpTransporterException;
import org.eclipse.aether.transfer.NoTransporterException;
import org.eclipse.aether.transfer.TransferCancelledException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes Maven resume a download after a dropped connection or an interrupted build, and report its progress.
 *
 * <p>Maven discards a partial download and fails (MRESOLVER-282), and some of our files have over 100 MB. Its HTTP
 * transport can still resume, so this class only keeps the received bytes and calls it again. Mirrors, proxies,
 * credentials and checksums remain Maven's.
 */
@Named("resuming")
@Singleton
public final class ResumingDownloads implements TransporterFactory {

    private static final Logger LOG = LoggerFactory.getLogger(ResumingDownloads.class);

    /** A repository that has never answered gets only these attempts, so that a wrong address fails quickly. */
    private static final int MIN_ATTEMPTS = 3;

    private static final Duration MAX_OUTAGE = Duration.ofMinutes(5);
    private static final Duration REPORT_INTERVAL = Duration.ofSeconds(10);
    private static final int MAX_BACKOFF_SECONDS = 10;

    private final TransporterFactory http;

    /** When each repository last sent bytes that we did not have yet, by URL. */
    private final Map<String, Instant> lastProgress = new ConcurrentHashMap<>();

    @Inject
    public ResumingDownloads(@Named("apache") TransporterFactory http) {
        this.http = http;
    }

    @Override
    public float getPriority() {
        return http.getPriority() + 1;
    }

    @Override
    public Transporter newInstance(RepositorySystemSession session, RemoteRepository repository)
            throws NoTransporterException {
        Transporter transport = http.newInstance(session, repository);
        return new Transporter() {
            @Override
            public void get(GetTask task) throws Exception {
                download(transport, task, repository.getUrl());
            }

            @Override
            public void peek(PeekTask task) throws Exception {
                transport.peek(task);
            }

            @Override
            public void put(PutTask task) throws Exception {
                transport.put(task);
            }

            @Override
            public int classify(Throwable error) {
                return transport.classify(error);
            }

            @Override
            public void close() {
                transport.close();
            }
        };
    }

    private void download(Transporter transport, GetTask task, String repository) throws Exception {
        String name = Path.of(task.getLocation().getPath()).getFileName().toString();
        // Metadata can change on the server, so its parts may not fit together.
        if (task.getDataPath() == null || name.startsWith("maven-metadata")) {
            transport.get(task);
            return;
        }
        Path file = task.getDataPath().resolveSibling(name + ".partial");
        try (FileChannel partial = FileChannel.open(file, CREATE, READ, WRITE)) {
            // Waits for any other build that is downloading the same file.
            partial.lock();
            new Download(task, name, partial, repository).complete(transport);
            Files.deleteIfExists(file);
        } finally {
            if (file.toFile().length() == 0) {
                Files.deleteIfExists(file);
            }
        }
    }

    private static boolean isRetriable(Exception e) {
        return e instanceof SocketException
                || e instanceof InterruptedIOException
                || e instanceof UnknownHostException
                || e instanceof SSLException
                || e instanceof ConnectionClosedException
                || e instanceof MalformedChunkCodingException
                || e instanceof NoHttpResponseException
                || (e instanceof HttpTransporterException response && response.getStatusCode() >= 500);
    }

    /** One file's download, which copies the received bytes to a file that outlives a failed attempt. */
    private final class Download extends TransportListener {

        private final GetTask task;
        private final TransportListener mavenListener;
        private final String name;
        private final FileChannel partial;
        private final String repository;
        private long totalBytes;
        private long maxBytesReceived;
        private int failuresInARow;
        private Instant reportedAt = Instant.now();

        Download(GetTask task, String name, FileChannel partial, String repository) {
            this.task = task;
            this.mavenListener = task.getListener();
            this.name = name;
            this.partial = partial;
            this.repository = repository;
        }

        void complete(Transporter transport) throws Exception {
            task.setListener(this);
            while (true) {
                restoreReceivedBytes();
                try {
                    transport.get(task);
                    refuseWebPage();
                    return;
                } catch (IOException | HttpTransporterException e) {
                    failuresInARow++;
                    if (!isRetriable(e) || (failuresInARow >= MIN_ATTEMPTS && isRepositoryDown())) {
                        throw e;
                    }
                    LOG.warn("Download of {} failed ({}); trying again", name, e.getMessage());
                    Thread.sleep(1000L * Math.min(failuresInARow - 1, MAX_BACKOFF_SECONDS));
                }
            }
        }

        /** Omits the last byte, because a server refuses a range that begins at the end of the file. */
        private void restoreReceivedBytes() throws IOException {
            try (var target = FileChannel.open(task.getDataPath(), CREATE, WRITE, TRUNCATE_EXISTING)) {
                partial.transferTo(0, Math.max(0, partial.size() - 1), target);
            }
            task.setDataPath(task.getDataPath(), /* resume= */ true);
        }

        /** Maven only warns of a wrong checksum, so it would keep a proxy's page in place of the file for good. */
        private void refuseWebPage() throws IOException {
            ByteBuffer start = ByteBuffer.allocate(100);
            partial.read(start, 0);
            if (new String(start.array(), US_ASCII).matches("(?is)\\s*<(!doctype )?html.*")) {
                partial.truncate(0);
                throw new IOException("a web page arrived instead, which may be the network's login page");
            }
        }

        private boolean isRepositoryDown() {
            Instant last = lastProgress.getOrDefault(repository, Instant.MIN);
            return Instant.now().isAfter(last.plus(MAX_OUTAGE));
        }

        @Override
        public void transportStarted(long offset, long length) throws TransferCancelledException {
            totalBytes = length;
            try {
                partial.truncate(offset).position(offset);
            } catch (IOException e) {
                throw new TransferCancelledException(e.getMessage(), e);
            }
            mavenListener.transportStarted(offset, length);
        }

        @Override
        public void transportProgressed(ByteBuffer data) throws TransferCancelledException {
            try {
                for (ByteBuffer rest = data.duplicate(); rest.hasRemaining(); ) {
                    partial.write(rest);
                }
                recordProgress(partial.position());
            } catch (IOException e) {
                throw new TransferCancelledException(e.getMessage(), e);
            }
            mavenListener.transportProgressed(data);
        }

        private void recordProgress(long bytes) {
            Instant now = Instant.now();
            if (bytes > maxBytesReceived) {
                maxBytesReceived = bytes;
                failuresInARow = 0;
                lastProgress.put(repository, now);
            }
            if (now.isAfter(reportedAt.plus(REPORT_INTERVAL))) {
                reportedAt = now;
                String total = totalBytes < 0 ? "" : " of %.1f".formatted(totalBytes / 1e6);
                LOG.info("Download of %s: %.1f%s MB".formatted(name, bytes / 1e6, total));
            }
        }
    }
}
