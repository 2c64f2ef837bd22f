package org.asyndgan.kafka.link;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.kafka.Decoded;
import org.asyndgan.kafka.Resources;
import org.asyndgan.kafka.TransportException;
import org.asyndgan.kafka.codec.SchemaRegistry;
import org.asyndgan.kafka.codec.Topic;
import org.asyndgan.kafka.log.LinkSettings;
import org.asyndgan.kafka.log.LogReader;
import org.asyndgan.protocol.LogLostException;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SyntheticSample;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tails one topic of an open run from the beginning.
 *
 * <p>Unreadable records and records that impersonate another site are skipped. The first is logged.
 */
public final class RunTail<T> implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(RunTail.class);
    private static final int MAX_POLLED = 64;

    private final Topic<T> topic;
    private final Resources resources = new Resources();
    private final SchemaRegistry registry;
    private final LogReader reader;
    private boolean hasWarned;

    public RunTail(LinkSettings link, Topic<T> topic) {
        this.topic = topic;
        try {
            registry = resources.add(new SchemaRegistry(link.registry()));
            reader = resources.add(LogReader.tailing(link.broker().forRecordsOf(topic.maxBytes()), topic.name()));
            reader.require(topic);
            reader.follow(topic, 0);
        } catch (RuntimeException e) {
            resources.close();
            throw e;
        }
    }

    public static RunTail<SyntheticSample> samples(LinkSettings link, RunSettings run) {
        return new RunTail<>(link, link.topics(run).samples());
    }

    /** Returns up to {@value #MAX_POLLED} records, waiting a few milliseconds if none is available. */
    public List<T> poll() {
        List<T> values = new ArrayList<>();
        for (int i = 0; i < MAX_POLLED; i++) {
            var next = next(i == 0 ? LogReader.MOMENT : Duration.ZERO);
            if (next.isEmpty()) {
                break;
            }
            decode(next.get()).ifPresent(values::add);
        }
        return values;
    }

    /** Returns the next record if it arrives in time and is valid. */
    Optional<T> pollOne(Duration wait) {
        return next(wait).flatMap(this::decode);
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

    /** Passes all existing values that have not been delivered yet to the consumer. */
    public void readToEnd(Consumer<? super T> consumer) {
        reader.readUpTo(topic, reader.end(topic), record -> decode(record).ifPresent(consumer));
    }

    private Optional<T> decode(ConsumerRecord<String, byte[]> record) {
        return switch (registry.read(topic, record.value())) {
            case Decoded.Valid<T>(var value) -> Optional.of(value);
            case Decoded.Refused<T> refused -> {
                if (!hasWarned) {
                    hasWarned = true;
                    LOG.warn(
                            "Skipped a record that {} topic={} offset={}",
                            refused.reason(),
                            topic.name(),
                            record.offset());
                }
                yield Optional.empty();
            }
        };
    }

    @Override
    public void close() {
        resources.close();
    }
}
