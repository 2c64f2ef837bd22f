package org.asyndgan.kafka.link;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.kafka.Decoded;
import org.asyndgan.kafka.Resources;
import org.asyndgan.kafka.TransportException;
import org.asyndgan.kafka.codec.SchemaRegistry;
import org.asyndgan.kafka.codec.Topic;
import org.asyndgan.kafka.codec.Topics;
import org.asyndgan.kafka.log.LinkSettings;
import org.asyndgan.kafka.log.LogReader;
import org.asyndgan.protocol.LogLostException;
import org.asyndgan.protocol.RunEvent;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SyntheticSample;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tails the topics of an open run from the beginning. Records of each topic arrive in order.
 *
 * <p>Unreadable records and records that impersonate another site are skipped. The first per topic is logged.
 */
public final class RunTail<T> implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(RunTail.class);
    private static final int MAX_POLLED = 64;

    private final Map<String, Topic<? extends T>> topics = new HashMap<>();
    private final Set<String> warned = new HashSet<>();
    private final Resources resources = new Resources();
    private final SchemaRegistry registry;
    private final LogReader reader;

    RunTail(LinkSettings link, List<? extends Topic<? extends T>> followed) {
        try {
            registry = resources.add(new SchemaRegistry(link.registry()));
            int maxBytes = followed.stream().mapToInt(Topic::maxBytes).max().orElseThrow();
            reader = resources.add(LogReader.tailing(
                    link.broker().forRecordsOf(maxBytes), followed.get(0).name()));
            for (Topic<? extends T> topic : followed) {
                topics.put(topic.name(), topic);
                reader.require(topic);
                reader.follow(topic, 0);
            }
        } catch (RuntimeException e) {
            resources.close();
            throw e;
        }
    }

    public static RunTail<RunEvent> events(LinkSettings link, RunSettings run) {
        return new RunTail<>(link, List.of(link.topics(run).events()));
    }

    public static RunTail<SyntheticSample> samples(LinkSettings link, RunSettings run) {
        return new RunTail<>(link, List.of(link.topics(run).samples()));
    }

    /** Tails {@code FoldRecord} and {@link RunEvent} values. */
    public static RunTail<Object> journalAndEvents(LinkSettings link, RunSettings run) {
        Topics topics = link.topics(run);
        return new RunTail<>(link, List.of(topics.journal(), topics.events()));
    }

    public List<T> poll() {
        return pollEntries().stream().map(Entry::value).toList();
    }

    /** Returns up to {@value #MAX_POLLED} records, waiting a few milliseconds if none is available. */
    public List<Entry<T>> pollEntries() {
        List<Entry<T>> entries = new ArrayList<>();
        for (int i = 0; i < MAX_POLLED; i++) {
            var next = next(i == 0 ? LogReader.MOMENT : Duration.ZERO);
            if (next.isEmpty()) {
                break;
            }
            decode(next.get()).ifPresent(entries::add);
        }
        return entries;
    }

    /** Returns the next record if it arrives in time and is valid. */
    Optional<T> pollOne(Duration wait) {
        return next(wait).flatMap(this::decode).map(Entry::value);
    }

    /** An erasure empties topics. The error is retriable, so a worker forgets what it has read and starts again. */
    private Optional<ConsumerRecord<String, byte[]>> next(Duration wait) {
        try {
            return reader.poll(wait);
        } catch (LogLostException e) {
            throw new TransportException(
                    ErrorCode.BROKER_FAILED, "A topic of the run was emptied, so it has to be read again.", e);
        }
    }

    /** Passes all existing values that have not been delivered yet to the consumer. Requires a tail of one topic. */
    public void readToEnd(Consumer<? super T> consumer) {
        if (topics.size() != 1) {
            throw new IllegalStateException("Only a single topic can be read to its end, not " + topics.keySet());
        }
        Topic<?> only = topics.values().iterator().next();
        reader.readUpTo(
                only,
                reader.end(only),
                record -> decode(record).map(Entry::value).ifPresent(consumer));
    }

    private Optional<Entry<T>> decode(ConsumerRecord<String, byte[]> record) {
        Decoded<? extends T> decoded = registry.read(topics.get(record.topic()), record.value());
        if (decoded instanceof Decoded.Refused<?> refused && warned.add(record.topic())) {
            LOG.warn("Skipped a record that {} topic={} offset={}", refused.reason(), record.topic(), record.offset());
        }
        Instant at = Instant.ofEpochMilli(record.timestamp());
        return decoded.valid().map(value -> new Entry<>(at, value));
    }

    @Override
    public void close() {
        resources.close();
    }

    /** A value with the time at which the broker stored it. */
    public record Entry<T>(Instant at, T value) {}
}
