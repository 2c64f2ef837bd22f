package org.asyndgan.localstack;

import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import kafka.server.KafkaConfig;
import kafka.server.KafkaRaftServer;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.metadata.storage.Formatter;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;

/**
 * An embedded single-node Kafka broker in KRaft mode.
 *
 * <p>Topic auto-creation is off, transactions are supported, and records may reach the topic's
 * {@code max.message.bytes} (up to 100 MB). It listens on 127.0.0.1 only, without encryption or authentication unless
 * it is created with other settings.
 *
 * <p>Not thread-safe.
 */
public final class LocalBroker implements AutoCloseable {

    private static final int NODE = 1;

    private final DataFolder folder;
    private final Consumer<Properties> changes;
    private final int port = LoopbackPort.free();
    private final int controllerPort = LoopbackPort.free();
    private KafkaRaftServer server;

    /**
     * Creates a broker on a free port without starting it.
     *
     * @param folder data folder; created if missing, and existing data is reused
     * @param changes changes to its Kafka settings, such as secured listeners
     */
    public LocalBroker(Path folder, Consumer<Properties> changes) {
        this.folder = new DataFolder(folder, "broker");
        this.changes = changes;
    }

    int controllerPort() {
        return controllerPort;
    }

    /** Returns the {@code bootstrap.servers} value for clients, which does not change across restarts. */
    public String bootstrapServers() {
        return "127.0.0.1:" + port;
    }

    /** Returns the port that the broker listens on for clients. */
    public int port() {
        return port;
    }

    /**
     * Starts the broker; after {@link #stop}, on the same port and data.
     *
     * @throws IllegalStateException if it is running
     * @throws CodedException if the port is taken, the folder is locked or not writable, or start-up fails
     */
    public void start() {
        if (server != null) {
            throw new IllegalStateException("The broker at " + bootstrapServers() + " is running; stop it first");
        }
        LoopbackPort.requireFree(port, "broker");
        LoopbackPort.requireFree(controllerPort, "broker's controller");

        folder.lock();
        BrokerExitGuard.watch();
        KafkaRaftServer starting = null;
        try {
            format();
            starting = new KafkaRaftServer(new KafkaConfig(settings(), false), Time.SYSTEM);
            starting.startup();
            server = starting;
        } catch (Exception e) {
            abandon(starting);
            throw notStarted(e);
        }
    }

    /**
     * Checks that the broker has had no fatal error since it started.
     *
     * @throws CodedException ADG-112 after a fatal error, which happens when it cannot write to its folder
     */
    public void requireHealthy() {
        if (BrokerExitGuard.isExitRequested()) {
            throw writeFailure();
        }
    }

    /** Shuts down gracefully and keeps the data. Idempotent. */
    public void stop() {
        if (server != null && BrokerExitGuard.isExitRequested()) {
            abandon(server);
            server = null;
        } else if (server != null) {
            server.shutdown();
            server.awaitShutdown();
            server = null;
            folder.unlock();
        }
    }

    @Override
    public void close() {
        stop();
    }

    /** Shuts down with a timeout, because a failed broker may hang. */
    private void abandon(KafkaRaftServer halfStarted) {
        if (halfStarted != null) {
            CompletableFuture.runAsync(halfStarted::shutdown)
                    .completeOnTimeout(null, 5, TimeUnit.SECONDS)
                    .exceptionally(e -> null)
                    .join();
        }
        folder.unlock();
    }

    private void format() throws Exception {
        if (Files.exists(folder.resolve("meta.properties"))) {
            return;
        }
        try (var silent = new PrintStream(PrintStream.nullOutputStream(), false, StandardCharsets.UTF_8)) {
            new Formatter()
                    .setPrintStream(silent)
                    .setNodeId(NODE)
                    .setClusterId(Uuid.randomUuid().toString())
                    .setControllerListenerName("CONTROLLER")
                    .setMetadataLogDirectory(folder.path().toString())
                    .addDirectory(folder.path().toString())
                    .run();
        }
    }

    private Properties settings() {
        var settings = new Properties();
        settings.put("process.roles", "broker,controller");
        settings.put("node.id", Integer.toString(NODE));
        settings.put("log.dirs", folder.path().toString());
        settings.put("controller.quorum.voters", NODE + "@127.0.0.1:" + controllerPort);

        String controller = ",CONTROLLER://127.0.0.1:" + controllerPort;
        settings.put("listeners", "CLIENT://127.0.0.1:" + port + controller);
        settings.put("advertised.listeners", "CLIENT://" + bootstrapServers());
        settings.put("listener.security.protocol.map", "CLIENT:PLAINTEXT,CONTROLLER:PLAINTEXT");
        settings.put("inter.broker.listener.name", "CLIENT");
        settings.put("controller.listener.names", "CONTROLLER");

        settings.put("auto.create.topics.enable", "false");
        // Retain records indefinitely, because a run may be resumed weeks later.
        settings.put("log.retention.ms", "-1");
        settings.put("group.initial.rebalance.delay.ms", "0");

        // A single broker cannot replicate, and gains nothing from partitioning its internal topics.
        settings.put("offsets.topic.replication.factor", "1");
        settings.put("offsets.topic.num.partitions", "1");
        settings.put("transaction.state.log.replication.factor", "1");
        settings.put("transaction.state.log.min.isr", "1");
        settings.put("transaction.state.log.num.partitions", "1");
        // With the default, a transaction waits 20 ms if the previous one's markers are not written yet.
        settings.put("add.partitions.to.txn.retry.backoff.ms", "1");

        // Let the operating system size the buffers; Kafka's defaults are smaller than a batch of images.
        settings.put("socket.send.buffer.bytes", "-1");
        settings.put("socket.receive.buffer.bytes", "-1");

        // Use few threads and little memory, because the broker shares the machine with training.
        settings.put("num.network.threads", "2");
        settings.put("num.io.threads", "2");
        settings.put("background.threads", "2");
        settings.put("group.coordinator.threads", "1");
        settings.put("log.cleaner.dedupe.buffer.size", Integer.toString(4 << 20));
        changes.accept(settings);
        return settings;
    }

    private CodedException writeFailure() {
        return new CodedException(
                ErrorCode.FOLDER_NOT_WRITABLE,
                "The local broker cannot write to its folder " + folder.path() + " and has stopped" + folder.space()
                        + ". Free up space, or move the run to a larger disk, and start it again.");
    }

    private CodedException notStarted(Exception cause) {
        if (BrokerExitGuard.isExitRequested()) {
            return writeFailure();
        }
        return new CodedException(
                ErrorCode.SERVER_NOT_STARTED,
                "The local broker did not start on " + bootstrapServers() + " with its data in " + folder.path() + ": "
                        + cause + ". If the folder was written by another version of Kafka, choose a new one.",
                cause);
    }
}
