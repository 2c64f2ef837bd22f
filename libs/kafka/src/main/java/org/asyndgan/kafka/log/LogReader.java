package org.asyndgan.kafka.log;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.NetworkException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.asyndgan.kafka.BrokerSettings;
import org.asyndgan.kafka.Faults;
import org.asyndgan.kafka.codec.Topic;
import org.asyndgan.protocol.LogLostException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads committed records one at a time, so that only one is held uncompressed in memory.
 *
 * <p>Not thread-safe. Methods throw {@link org.asyndgan.kafka.TransportException} if the broker does not respond.
 */
public final class LogReader implements AutoCloseable {

    /** How long one poll of a worker waits for a record. */
    public static final Duration MOMENT = Duration.ofMillis(20);

    private static final Logger LOG = LoggerFactory.getLogger(LogReader.class);
    private static final int LONG_POLL_MILLIS = 500;

    /** Backoff while waiting for a new topic's metadata; Kafka's 100 ms would add up over hundreds of topics. */
    private static final int RETRY_MILLIS = 10;

    /** Maximum consecutive records from one topic before the other topics are polled. */
    private static final int MAX_STREAK = 64;

    private final BrokerSettings broker;
    private final KafkaConsumer<String, byte[]> consumer;
    private final Set<TopicPartition> followed = new HashSet<>();
    private TopicPartition lastRead;
    private int streak;

    private LogReader(BrokerSettings broker, String name, int fetchWaitMillis) {
        Map<String, Object> properties = broker.properties(name);
        properties.put("isolation.level", "read_committed");
        properties.put("auto.offset.reset", "none");
        properties.put("allow.auto.create.topics", false);
        properties.put("max.poll.records", 1);
        properties.put("fetch.max.wait.ms", fetchWaitMillis);
        if (fetchWaitMillis == 0) {
            properties.putIfAbsent("retry.backoff.ms", RETRY_MILLIS);
        }
        this.broker = broker;
        this.consumer = ask(
                "connecting",
                () -> new KafkaConsumer<>(properties, new StringDeserializer(), new ByteArrayDeserializer()));
    }

    /** Creates a reader for {@link #poll}; the broker holds each fetch until a record arrives. */
    public static LogReader tailing(BrokerSettings broker, String name) {
        return new LogReader(broker, name, LONG_POLL_MILLIS);
    }

    /** Creates a reader for {@link #scan} and {@link #at}; fetches return immediately, so switching topics is fast. */
    public static LogReader scanning(BrokerSettings broker, String name) {
        return new LogReader(broker, name, 0);
    }

    /** Names of all topics that this client may describe. */
    public Set<String> existing() {
        return ask("listing the topics", consumer::listTopics).keySet();
    }

    /** Fails with ADG-106 if the topic does not exist, and with ADG-108 if this client may not describe it. */
    public void require(Topic<?> topic) {
        if (!exists(topic)) {
            throw TopicWatch.missing(topic.name());
        }
    }

    public boolean exists(Topic<?> topic) {
        return !ask("describing topic " + topic.name(), () -> consumer.partitionsFor(topic.name()))
                .isEmpty();
    }

    /** First offset that a topic still holds. */
    public long start(Topic<?> topic) {
        return start(topic.partition());
    }

    private long start(TopicPartition partition) {
        return ask("reading " + partition.topic(), () -> consumer.beginningOffsets(Set.of(partition)))
                .get(partition);
    }

    /** The offset after the last committed record of a topic. */
    public long end(Topic<?> topic) {
        TopicPartition partition = topic.partition();
        return ask("reading " + topic.name(), () -> consumer.endOffsets(Set.of(partition)))
                .get(partition);
    }

    /** Starts reading a topic at an offset, in addition to the topics already followed. */
    public void follow(Topic<?> topic, long offset) {
        if (followed.add(topic.partition())) {
            consumer.assign(followed);
        }
        consumer.seek(topic.partition(), offset);
        consumer.resume(Set.of(topic.partition()));
    }

    /** Stops delivery from a topic, including prefetched records. A consumer may call this to end a scan. */
    public void unfollow(Topic<?> topic) {
        if (followed.remove(topic.partition())) {
            consumer.assign(followed);
        }
    }

    /** The next record of any followed topic, if one arrives in time. Deleted records are skipped. */
    public Optional<ConsumerRecord<String, byte[]>> poll(Duration wait) {
        return poll(wait, gap -> LOG.debug("Skipped deleted records {}", gap));
    }

    /**
     * The next record of any followed topic, if one arrives in time.
     *
     * @param gaps receives each range of deleted records before the following record is returned
     * @throws LogLostException if a topic ends before the offset up to which it was read
     */
    public Optional<ConsumerRecord<String, byte[]>> poll(Duration wait, Consumer<Gap> gaps) {
        Optional<ConsumerRecord<String, byte[]>> other = Optional.empty();
        if (streak >= MAX_STREAK && followed.size() > 1 && followed.contains(lastRead)) {
            // Kafka returns all fetched records of one topic before any other, which may be a million records.
            Set<TopicPartition> busy = new HashSet<>(Set.of(lastRead));
            streak = 0;
            consumer.pause(busy);
            other = fetch(Duration.ZERO, gaps);
            busy.retainAll(followed);
            consumer.resume(busy);
        }
        return other.or(() -> fetch(wait, gaps));
    }

    /** Delivers the records from offset {@code from} up to {@code end}, which the topic must have reached. */
    public void scan(Topic<?> topic, long from, long end, Consumer<ConsumerRecord<String, byte[]>> consumer) {
        follow(topic, from);
        try {
            readUpTo(topic, end, record -> {
                if (record.offset() < end) {
                    consumer.accept(record);
                }
            });
        } finally {
            unfollow(topic);
        }
    }

    /**
     * Returns the record at an offset below the topic's end; empty if it is deleted, aborted or a transaction marker.
     *
     * <p>Records already fetched from other topics are kept for later calls.
     */
    public Optional<ConsumerRecord<String, byte[]>> at(Topic<?> topic, long offset) {
        if (!followed.contains(topic.partition()) || position(topic) != offset) {
            follow(topic, offset);
        }
        List<ConsumerRecord<String, byte[]>> read = new ArrayList<>();
        consumer.resume(Set.of(topic.partition()));
        readUpTo(topic, offset + 1, read::add);
        consumer.pause(Set.of(topic.partition()));
        return read.stream().filter(record -> record.offset() == offset).findFirst();
    }

    /** Returns the last record of a topic that is written without transactions. */
    public Optional<ConsumerRecord<String, byte[]>> last(Topic<?> topic) {
        long end = end(topic);
        return end == start(topic) ? Optional.empty() : at(topic, end - 1);
    }

    /** Reads the topic, which must be the only one followed, at least up to {@code end}. Skips deleted records. */
    public void readUpTo(Topic<?> topic, long end, Consumer<ConsumerRecord<String, byte[]>> consumer) {
        long advancedAt = System.nanoTime();
        long last = -1;
        while (followed.contains(topic.partition()) && position(topic) < end) {
            if (position(topic) != last) {
                last = position(topic);
                advancedAt = System.nanoTime();
            } else if (System.nanoTime() - advancedAt > 2 * broker.timeout().toNanos()) {
                throw Faults.of(new NetworkException("no record arrived"), broker, "reading " + topic.name());
            }
            fetch(MOMENT, gap -> {}).ifPresent(consumer);
        }
    }

    private long position(Topic<?> topic) {
        return ask("reading records", () -> consumer.position(topic.partition()));
    }

    private Optional<ConsumerRecord<String, byte[]>> fetch(Duration wait, Consumer<Gap> gaps) {
        try {
            ConsumerRecords<String, byte[]> records = consumer.poll(wait);
            if (!records.isEmpty()) {
                TopicPartition partition = records.partitions().iterator().next();
                streak = partition.equals(lastRead) ? streak + 1 : 1;
                lastRead = partition;
                return Optional.of(records.iterator().next());
            }
        } catch (OffsetOutOfRangeException e) {
            e.offsetOutOfRangePartitions().forEach((partition, offset) -> gaps.accept(skipGap(partition, offset)));
        } catch (KafkaException e) {
            throw Faults.of(e, broker, "reading records");
        }
        streak = 0;
        return Optional.empty();
    }

    private Gap skipGap(TopicPartition partition, long offset) {
        long start = start(partition);
        if (offset > start) {
            throw new LogLostException(
                    "Topic " + partition.topic() + " ends before offset " + offset + ", up to which it has been read:"
                            + " it was deleted and recreated, or has lost its latest records. Start a new run.");
        }
        consumer.seek(partition, start);
        return new Gap(partition.topic(), offset, start);
    }

    private <T> T ask(String doing, Supplier<T> request) {
        return Faults.call(request, broker, doing);
    }

    @Override
    public void close() {
        consumer.close(CloseOptions.timeout(MOMENT));
    }

    /** The offsets from {@code from} to {@code next - 1} were deleted before they were read. */
    public record Gap(String topic, long from, long next) {}
}
