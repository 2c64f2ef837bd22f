package org.asyndgan.kafka.log;

import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.TopicExistsException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.kafka.BrokerSettings;
import org.asyndgan.kafka.Faults;
import org.asyndgan.kafka.TransportException;
import org.asyndgan.kafka.codec.Topic;

/**
 * Creates, checks and deletes topics. Replication is the brokers' default.
 *
 * <p>All methods throw {@link TransportException} if the brokers are unreachable or reject a request.
 */
public final class TopicProvisioner implements AutoCloseable {

    /** The controller accepts 10,000 metadata records per request, and a topic needs one per setting. */
    private static final int TOPICS_PER_REQUEST = 500;

    /** Kafka's limit applies to a producer batch, which has headers and may hold several small records. */
    private static final int BATCH_OVERHEAD_BYTES = 512 << 10;

    private static final String LIMIT = "max.message.bytes";
    private static final Duration PAUSE = Duration.ofMillis(50);

    private final BrokerSettings broker;
    private final Admin admin;

    public TopicProvisioner(BrokerSettings broker) {
        this.broker = broker;
        this.admin = broker.admin("topics");
    }

    /** Names of all topics that this party may see. */
    public Set<String> existing() {
        return Faults.await(admin.listTopics().names(), broker, "listing topics");
    }

    /**
     * Creates the missing topics and validates the configuration of all given topics.
     *
     * @throws TransportException ADG-107 if an existing topic is configured incompatibly; ADG-122, before any topic is
     *     created, if the brokers do not allow records as large as a missing topic's
     */
    public void provision(Collection<? extends Topic<?>> topics) {
        Set<String> existing = existing();
        List<? extends Topic<?>> missing = topics.stream()
                .filter(topic -> !existing.contains(topic.name()))
                .toList();
        missing.stream().max(Comparator.comparingInt(Topic::maxBytes)).ifPresent(this::requireAllowed);
        for (int from = 0; from < missing.size(); from += TOPICS_PER_REQUEST) {
            create(missing.subList(from, Math.min(missing.size(), from + TOPICS_PER_REQUEST)));
        }
        check(List.copyOf(topics));
    }

    /** Deletes those of the topics that exist, and waits until the brokers no longer list them. */
    public void delete(Collection<? extends Topic<?>> topics) {
        deleteByName(topics.stream().map(Topic::name).toList());
    }

    /** Like {@link #delete}, for topics whose records need not be readable. */
    public void deleteByName(List<String> topics) {
        List<String> names = topics.stream().filter(existing()::contains).toList();
        Faults.await(admin.deleteTopics(names).all(), broker, "deleting topics " + names);
        awaitListing(listed -> Collections.disjoint(listed, names));
    }

    @Override
    public void close() {
        admin.close(Duration.ofSeconds(1));
    }

    /** Providers word their refusals differently, so a second request with small records tells whether size is the cause. */
    private void requireAllowed(Topic<?> topic) {
        Optional<TransportException> refusal = refusal(newTopic(topic, limit(topic)));
        if (refusal.isPresent()) {
            throw refusal(newTopic(topic, BATCH_OVERHEAD_BYTES)).orElseGet(() -> tooLarge(topic, refusal.get()));
        }
    }

    /** Asks whether the brokers would create a topic, without creating it. */
    private Optional<TransportException> refusal(NewTopic topic) {
        try {
            var options = new CreateTopicsOptions().validateOnly(true);
            awaitCreation(
                    topic.name(), admin.createTopics(List.of(topic), options).all());
            return Optional.empty();
        } catch (TransportException e) {
            if (e.isRetriable()) {
                throw e;
            }
            return Optional.of(e);
        }
    }

    private TransportException tooLarge(Topic<?> topic, TransportException refusal) {
        String smallerRun = switch (topic.kind()) {
            case NETWORKS, REPLIES ->
                ", or lower segmentation.width or segmentation.depth in the run file, because a record holds a whole U-Net";
            case SYNTHETIC, GRADIENTS -> ", or lower batchSize or the size of its images in the run file";
            case MASKS, SAMPLES -> ", or lower image.size in the run file";
            case RUNS, REVOKED, SITES, JOURNAL, DEAD -> "";
        };
        return new TransportException(
                ErrorCode.RECORD_TOO_LARGE,
                "Topic " + topic + " needs " + LIMIT + "=" + limit(topic) + ", which the Kafka broker at "
                        + broker.bootstrapServers() + " does not allow ("
                        + refusal.getCause().getMessage()
                        + "). No topic was created. Ask the broker's operator to raise the limit" + smallerRun + ".",
                refusal.getCause());
    }

    private static int limit(Topic<?> topic) {
        return topic.maxBytes() + BATCH_OVERHEAD_BYTES;
    }

    private static NewTopic newTopic(Topic<?> topic, int limit) {
        Map<String, String> settings = new HashMap<>(retention(topic));
        settings.put(LIMIT, Integer.toString(limit));
        // With broker timestamps, a client's wrong clock can neither get records rejected nor change their retention.
        settings.put("message.timestamp.type", "LogAppendTime");
        return new NewTopic(topic.name(), Optional.of(1), Optional.empty()).configs(settings);
    }

    private static Map<String, String> retention(Topic<?> topic) {
        return switch (topic.kind().retention()) {
            case ALL -> Map.of("cleanup.policy", "delete", "retention.ms", "-1", "retention.bytes", "-1");
            case LATEST -> Map.of("cleanup.policy", "compact");
            case RECENT -> Map.of("cleanup.policy", "delete");
        };
    }

    private void create(List<? extends Topic<?>> topics) {
        var answers = admin.createTopics(topics.stream()
                        .map(topic -> newTopic(topic, limit(topic)))
                        .toList())
                .values();
        answers.forEach(this::awaitCreation);
        awaitListing(listed -> listed.containsAll(answers.keySet()));
    }

    private void awaitCreation(String name, Future<Void> answer) {
        try {
            Faults.await(answer, broker, "creating topic " + name);
        } catch (TransportException e) {
            if (!(e.getCause() instanceof TopicExistsException)) {
                throw e;
            }
        }
    }

    /** The controller responds before the brokers have the new metadata. */
    private void awaitListing(Predicate<Set<String>> isCurrent) {
        long deadline = System.nanoTime() + broker.timeout().toNanos();
        while (!isCurrent.test(existing()) && System.nanoTime() - deadline < 0) {
            LockSupport.parkNanos(PAUSE.toNanos());
        }
    }

    private void check(List<? extends Topic<?>> topics) {
        var descriptions =
                admin.describeTopics(topics.stream().map(Topic::name).toList()).topicNameValues();
        var configs = admin.describeConfigs(
                        topics.stream().map(TopicProvisioner::resource).toList())
                .values();
        for (Topic<?> topic : topics) {
            String doing = "describing topic " + topic;
            int partitions = Faults.await(descriptions.get(topic.name()), broker, doing)
                    .partitions()
                    .size();
            require(partitions == 1, topic, partitions + " partitions", "1");
            Config config = Faults.await(configs.get(resource(topic)), broker, doing);
            retention(topic).forEach((name, needed) -> {
                String value = config.get(name).value();
                require(value.equals(needed), topic, name + "=" + value, needed);
            });
            int limit = Integer.parseInt(config.get(LIMIT).value());
            require(limit >= topic.maxBytes(), topic, LIMIT + "=" + limit, topic.maxBytes() + " or more");
        }
    }

    private static ConfigResource resource(Topic<?> topic) {
        return new ConfigResource(ConfigResource.Type.TOPIC, topic.name());
    }

    private static void require(boolean suits, Topic<?> topic, String has, String needed) {
        if (!suits) {
            throw new TransportException(
                    ErrorCode.TOPIC_UNSUITABLE,
                    "Topic " + topic + " has " + has + " where " + needed
                            + " is needed. Correct it with kafka-configs.sh --alter, or choose another run name.",
                    null);
        }
    }
}
