package org.asyndgan.localstack;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.utils.internals.Exit;
import org.asyndgan.base.CodedException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class LocalBrokerIT {

    private static final int EIGHT_MIB = 8 << 20;
    private static final TopicPartition BIG = new TopicPartition("big", 0);

    @TempDir
    Path folder;

    @Test
    void keepsTransactionsOfBigRecordsOverAStopOnTheSameAddress() throws Exception {
        try (var broker = started(folder)) {
            var address = broker.bootstrapServers();
            createTopic(address);
            var record = new byte[EIGHT_MIB - 1024];
            Arrays.fill(record, (byte) 7);
            inTransaction(address, record, true);
            inTransaction(address, new byte[] {1}, false);

            broker.stop();
            broker.start();

            assertThat(broker.bootstrapServers()).isEqualTo(address);
            assertThat(committed(address)).singleElement().isEqualTo(record);
        }
    }

    @Test
    void reportsAFatalKafkaErrorWithoutExiting() {
        try (var broker = started(folder)) {
            broker.requireHealthy();

            // What Kafka does when the last of its folders cannot be written to.
            assertThatThrownBy(() -> Exit.halt(1, "No space left on device")).isInstanceOf(IllegalStateException.class);

            assertThatThrownBy(broker::requireHealthy)
                    .isInstanceOf(CodedException.class)
                    .hasMessageContainingAll(folder.toString(), "has stopped", "ADG-112");

            // The broker is in fact healthy, so shut it down gracefully before its folder is deleted.
            BrokerExitGuard.watch();
        }
    }

    @Test
    void keepsItsDataForABrokerOpenedLaterOnTheSameFolder() throws Exception {
        try (var first = started(folder)) {
            createTopic(first.bootstrapServers());
            inTransaction(first.bootstrapServers(), new byte[] {42}, true);
        }

        try (var second = started(folder)) {
            assertThat(committed(second.bootstrapServers())).containsExactly(new byte[] {42});
        }
    }

    @Test
    void reportsThatItsPortIsTaken() throws Exception {
        var broker = new LocalBroker(folder, settings -> {});

        try (var other = new ServerSocket(broker.port(), 1, InetAddress.getLoopbackAddress())) {
            assertThatThrownBy(broker::start)
                    .isInstanceOf(CodedException.class)
                    .hasMessageContainingAll("Port " + other.getLocalPort(), "broker", "ADG-111");
        }
    }

    @Test
    void reportsThatThePortOfItsControllerIsTakenWhenItStartsAgain() throws Exception {
        try (var broker = started(folder)) {
            broker.stop();
            int port = broker.controllerPort();

            try (var other = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
                assertThatThrownBy(broker::start)
                        .isInstanceOf(CodedException.class)
                        .hasMessageContainingAll("Port " + other.getLocalPort(), "controller", "ADG-111");
            }
        }
    }

    @Test
    void reportsThatItsFolderCannotBeWritten() throws Exception {
        var file = Files.createFile(folder.resolve("file"));

        assertThatThrownBy(() -> started(file.resolve("data")))
                .isInstanceOf(CodedException.class)
                .hasMessageContainingAll(file.resolve("data").toString(), "Not a directory", "ADG-112");
    }

    @Test
    void reportsThatItsFolderIsInUse() {
        try (var first = started(folder)) {
            assertThatThrownBy(() -> started(folder))
                    .isInstanceOf(CodedException.class)
                    .hasMessageContainingAll(folder.toString(), "ADG-116");
            assertThat(first.bootstrapServers()).startsWith("127.0.0.1:");
        }
    }

    @Test
    void explainsWhyItDidNotStart() throws Exception {
        started(folder).close();
        var identity = folder.resolve("meta.properties");
        Files.writeString(identity, Files.readString(identity).replace("node.id=1", "node.id=7"));
        var broker = new LocalBroker(folder, settings -> {});

        assertThatThrownBy(broker::start)
                .isInstanceOf(CodedException.class)
                .hasMessageStartingWith(
                        "The local broker did not start on 127.0.0.1:" + broker.port() + " with its data in " + folder)
                .hasMessageContaining("node id 7")
                .hasMessageEndingWith("(ADG-113)");
    }

    private static LocalBroker started(Path data) {
        var broker = new LocalBroker(data, settings -> {});
        broker.start();
        return broker;
    }

    private static void createTopic(String address) throws Exception {
        try (var admin = Admin.create(Map.of("bootstrap.servers", address))) {
            var topic = new NewTopic(BIG.topic(), Optional.of(1), Optional.empty())
                    .configs(Map.of("max.message.bytes", Integer.toString(EIGHT_MIB)));
            admin.createTopics(List.of(topic)).all().get();
        }
    }

    private static void inTransaction(String address, byte[] value, boolean commit) throws Exception {
        Map<String, Object> settings =
                Map.of("bootstrap.servers", address, "transactional.id", "test", "max.request.size", EIGHT_MIB);
        try (var producer = new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>(BIG.topic(), value)).get();
            if (commit) {
                producer.commitTransaction();
            } else {
                producer.abortTransaction();
            }
        }
    }

    /** Includes open transactions, because the broker writes a commit marker only after the commit has returned. */
    private static long highWatermark(String address) {
        Map<String, Object> settings = Map.of("bootstrap.servers", address);
        try (var consumer = new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            return consumer.endOffsets(List.of(BIG)).get(BIG);
        }
    }

    private static List<byte[]> committed(String address) {
        Map<String, Object> settings = Map.of("bootstrap.servers", address, "isolation.level", "read_committed");
        try (var consumer = new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            consumer.assign(List.of(BIG));
            consumer.seekToBeginning(List.of(BIG));
            long end = highWatermark(address);
            var values = new ArrayList<byte[]>();
            while (consumer.position(BIG) < end) {
                for (ConsumerRecord<byte[], byte[]> record : consumer.poll(Duration.ofSeconds(10))) {
                    values.add(record.value());
                }
            }
            return values;
        }
    }
}
