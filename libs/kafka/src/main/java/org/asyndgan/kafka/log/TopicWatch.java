package org.asyndgan.kafka.log;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.kafka.BrokerSettings;
import org.asyndgan.kafka.Faults;
import org.asyndgan.kafka.TransportException;
import org.asyndgan.kafka.codec.Topic;

/** Detects topic deletion within seconds. Kafka's producer and consumer treat it as a transient error. */
public final class TopicWatch implements AutoCloseable {

    private static final long PERIOD_NANOS = TimeUnit.SECONDS.toNanos(3);

    private final BrokerSettings broker;
    private final List<String> names;
    private final Admin admin;
    private final Map<String, Uuid> ids = new HashMap<>();
    private Map<String, KafkaFuture<TopicDescription>> asked = Map.of();
    private long askedAt;

    /** Starts watching; throws {@link TransportException} (ADG-106) if a topic does not exist. */
    public TopicWatch(BrokerSettings broker, String name, Collection<Topic<?>> topics) {
        this.broker = broker;
        this.names = topics.stream().map(Topic::name).toList();
        this.admin = broker.admin(name);
        try {
            ask();
            names.forEach(this::requireSame);
        } catch (RuntimeException e) {
            close();
            throw e;
        }
    }

    /**
     * Checks the broker's last response and sends a new request if due. Never blocks; ignores an unreachable broker.
     *
     * @throws TransportException ADG-106 if a topic was deleted, even if it was recreated
     */
    public void check() {
        if (System.nanoTime() - askedAt < PERIOD_NANOS
                || !asked.values().stream().allMatch(Future::isDone)) {
            return;
        }
        try {
            names.forEach(this::requireSame);
        } catch (TransportException e) {
            if (!e.isRetriable()) {
                throw e;
            }
        }
        ask();
    }

    private void ask() {
        asked = admin.describeTopics(names).topicNameValues();
        askedAt = System.nanoTime();
    }

    private void requireSame(String topic) {
        Uuid id;
        try {
            id = Faults.await(asked.get(topic), broker, "describing topic " + topic)
                    .topicId();
        } catch (TransportException e) {
            throw e.getCause() instanceof UnknownTopicOrPartitionException ? missing(topic) : e;
        }
        if (!ids.computeIfAbsent(topic, first -> id).equals(id)) {
            throw missing(topic);
        }
    }

    /** Creates the ADG-106 exception for a missing essential topic. */
    public static TransportException missing(String topic) {
        return new TransportException(
                ErrorCode.TOPIC_MISSING,
                "Topic " + topic
                        + " was deleted, or never belonged to the run. If it is a site's topic, that site cannot take part"
                        + " any longer, and the centre continues without it after ./asyndgan erase. Otherwise start a new run.",
                null);
    }

    @Override
    public void close() {
        admin.close(Duration.ZERO);
    }
}
