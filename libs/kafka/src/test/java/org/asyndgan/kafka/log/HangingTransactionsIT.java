package org.asyndgan.kafka.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Phaser;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.asyndgan.kafka.BrokerSettings;
import org.asyndgan.kafka.TransportException;
import org.asyndgan.kafka.codec.Topic;
import org.asyndgan.kafka.codec.Topics;
import org.asyndgan.localstack.LocalBroker;
import org.asyndgan.protocol.RunSettings;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Repeatedly stopping a single broker under load eventually leaves a hanging transaction. */
@Tag("long")
class HangingTransactionsIT {

    private static final int WRITERS = 12;
    private static final int MAX_ROUNDS = 30;
    private static final int TRANSACTIONS_BEFORE_THE_STOP = 20;

    @TempDir
    Path folder;

    @Test
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void aHangingTransactionEndsWithItsIntendedOutcome() throws Exception {
        try (LocalBroker broker = startedBroker();
                Admin admin = Admin.create(Map.<String, Object>of("bootstrap.servers", broker.bootstrapServers()))) {
            List<Writer> writers = IntStream.range(0, WRITERS)
                    .mapToObj(number -> new Writer(broker.bootstrapServers(), "w" + number))
                    .toList();
            makeTopics(admin, writers);
            List<Writer> hanging = new ArrayList<>();
            for (int round = 0; round < MAX_ROUNDS && hanging.size() < 2; round++) {
                List<Writer> busy = new ArrayList<>(writers);
                busy.removeAll(hanging);
                stopUnder(busy, broker);
                for (Writer writer : busy) {
                    if (writer.hangs(admin)) {
                        hanging.add(writer);
                    }
                }
            }
            assumeTrue(hanging.size() >= 2, () -> "This broker ended its transactions in " + MAX_ROUNDS + " stops");

            Writer forgotten = hanging.get(1);
            // The broker may have ended it in one of its topics before the stop.
            List<TopicPartition> open = forgotten.open(admin);
            forgotten.provokeHangingTransaction();
            assertThatThrownBy(forgotten::checkAll)
                    .isInstanceOf(TransportException.class)
                    .hasMessage("A transaction of " + forgotten.name + " hangs in " + open
                            + ", and the broker no longer knows its outcome. End it with kafka-transactions.sh abort, then"
                            + " start the generator again. (ADG-126)");
            writers.stream().filter(writer -> writer != forgotten).forEach(Writer::checkAll);
            assertThat(hanging.get(0).open(admin)).isEmpty();
        }
    }

    private static void stopUnder(List<Writer> writers, LocalBroker broker) throws InterruptedException {
        Phaser atWork = new Phaser(writers.size() + 1);
        List<Thread> threads = new ArrayList<>();
        for (Writer writer : writers) {
            Thread thread = new Thread(() -> writer.work(atWork), writer.name);
            thread.start();
            threads.add(thread);
        }
        for (int done = 0; done < TRANSACTIONS_BEFORE_THE_STOP; done++) {
            atWork.arriveAndAwaitAdvance();
        }
        atWork.forceTermination();
        broker.stop();
        for (Thread thread : threads) {
            thread.interrupt();
            thread.join();
        }
        broker.start();
    }

    private LocalBroker startedBroker() {
        var broker = new LocalBroker(folder, settings -> {});
        broker.start();
        return broker;
    }

    private static void makeTopics(Admin admin, List<Writer> writers) throws Exception {
        admin.createTopics(writers.stream()
                        .flatMap(writer -> writer.topics.stream().map(Topic::name))
                        .map(topic -> new NewTopic(topic, Optional.of(1), Optional.empty()))
                        .toList())
                .all()
                .get();
    }

    /** Writes the same numbers to two topics. */
    private static final class Writer {

        private final BrokerSettings broker;
        private final String name;
        private final List<Topic<?>> topics;
        private final List<TopicPartition> partitions;
        private final List<String> committed = new ArrayList<>();
        private long next;

        Writer(String address, String name) {
            Topics all = new Topics(name, RunSettings.DEFAULT);
            this.broker = BrokerSettings.plain(address);
            this.name = name;
            this.topics = List.of(all.journal(), all.samples());
            this.partitions = topics.stream().map(Topic::partition).toList();
        }

        void work(Phaser atWork) {
            try (var transactions = new Transactions(broker, name, 1, partitions)) {
                while (true) {
                    commitNext(transactions);
                    atWork.arriveAndAwaitAdvance();
                }
            } catch (TransportException e) {
                // The write's outcome is known once another producer takes over the id.
            } finally {
                atWork.arriveAndDeregister();
            }
        }

        private void commitNext(Transactions transactions) {
            String number = Long.toString(next++);
            transactions.commit(
                    topics.stream()
                            .map(topic -> new ProducerRecord<>(topic.name(), number, new byte[1]))
                            .toList(),
                    () -> {});
            committed.add(number);
        }

        /** Whether a transaction is still open although the broker considers it complete. */
        boolean hangs(Admin admin) throws Exception {
            TransactionState state = admin.describeTransactions(List.of(name))
                    .description(name)
                    .get()
                    .state();
            return state == TransactionState.COMPLETE_COMMIT && !open(admin).isEmpty();
        }

        List<TopicPartition> open(Admin admin) {
            return Transactions.openAmong(partitions, admin, broker);
        }

        void provokeHangingTransaction() {
            try (var producer = LogWriter.producer(broker, Transactions.properties(broker, name, 1))) {
                producer.initTransactions();
            }
        }

        /** Once the id is taken over, each committed number can be read, and each number is in both topics or in none. */
        void checkAll() {
            new Transactions(broker, name, 1, partitions).close();
            assertThat(numbers(topics.get(0)))
                    .containsAll(committed)
                    .doesNotHaveDuplicates()
                    .isEqualTo(numbers(topics.get(1)));
        }

        private List<String> numbers(Topic<?> topic) {
            try (LogReader reader = LogReader.scanning(broker, name)) {
                List<ConsumerRecord<String, byte[]>> all = new ArrayList<>();
                reader.scan(topic, 0, reader.end(topic), all::add);
                return all.stream()
                        .filter(record -> !Transactions.isFiller(record))
                        .map(ConsumerRecord::key)
                        .toList();
            }
        }
    }
}
