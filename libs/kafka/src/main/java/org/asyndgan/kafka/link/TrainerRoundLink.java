package org.asyndgan.kafka.link;

import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.asyndgan.imaging.intensity.SyntheticMedians;
import org.asyndgan.kafka.Decoded;
import org.asyndgan.kafka.Resources;
import org.asyndgan.kafka.codec.SchemaRegistry;
import org.asyndgan.kafka.codec.Topic;
import org.asyndgan.kafka.codec.Topics;
import org.asyndgan.kafka.log.LinkSettings;
import org.asyndgan.kafka.log.LogReader;
import org.asyndgan.kafka.log.LogWriter;
import org.asyndgan.protocol.FoldRecord;
import org.asyndgan.protocol.RoundNetwork;
import org.asyndgan.protocol.RoundReply;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.protocol.port.TrainerRoundLog;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The trainer's connection to all sites' topics for the rounds of a finished run. Not thread-safe. */
public final class TrainerRoundLink implements TrainerRoundLog, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(TrainerRoundLink.class);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

    /** A site may repeat a reply after a crash. Whatever it sends beyond this is not read. */
    private static final int MAX_RECORDS_PER_ROUND = 10;

    private final Topics topics;
    private final Resources resources = new Resources();
    private final SchemaRegistry registry;
    private final LogReader reader;
    private final LogWriter writer;

    /** The number of images of each site that the journal admits. */
    private final Map<SiteId, Integer> joined = new TreeMap<>();

    /** The keys of {@link Topics#revoked} that are in force. */
    private final Set<String> revocations = new HashSet<>();

    private final Map<Topic<?>, Long> positions = new HashMap<>();

    public TrainerRoundLink(LinkSettings link, RunSettings run) {
        this.topics = link.topics(run);
        int maxBytes = topics.networks(new SiteId("any")).maxBytes();
        try (JournalReader journal = new JournalReader(link, run)) {
            journal.remaining(record -> record.members().forEach(this::apply));
            registry = resources.add(new SchemaRegistry(link.registry()));
            reader = resources.add(LogReader.scanning(link.broker().forRecordsOf(maxBytes), "rounds-reader"));
            writer = resources.add(new LogWriter(link.broker(), "rounds", maxBytes));
        } catch (RuntimeException e) {
            resources.close();
            throw e;
        }
    }

    private void apply(FoldRecord.MemberChange change) {
        if (change.status().allowsUse() && change.images() > 0) {
            joined.put(change.site(), change.images());
        } else {
            joined.remove(change.site());
        }
    }

    @Override
    public Map<SiteId, Integer> members() {
        readNew(Topics.revoked(topics.federation()), Long.MAX_VALUE, record -> {
            if (record.value() == null) {
                revocations.remove(record.key());
            } else {
                revocations.add(record.key());
            }
        });
        Map<SiteId, Integer> members = new TreeMap<>(joined);
        members.keySet()
                .removeIf(site -> revocations.contains(site.slug())
                        || revocations.contains(topics.erasureKey(site))
                        || !reader.exists(topics.replies(site)));
        return members;
    }

    @Override
    public Optional<RoundNetwork> latestNetwork() {
        return members().keySet().stream()
                .flatMap(site -> latestNetwork(site).stream())
                .max(Comparator.comparingInt(RoundNetwork::round));
    }

    private Optional<RoundNetwork> latestNetwork(SiteId site) {
        Topic<RoundNetwork> topic = topics.networks(site);
        var last = reader.last(topic);
        // An erasure may empty the topic before the next call.
        reader.unfollow(topic);
        return last.flatMap(record -> registry.read(topic, record.value()).valid());
    }

    @Override
    public void publish(RoundNetwork network, Function<SiteId, SyntheticMedians> medians) {
        for (SiteId site : members().keySet()) {
            if (latestNetwork(site).map(RoundNetwork::round).orElse(-1) < network.round()) {
                writer.write(Stream.of(registry.record(topics.networks(site), network.with(medians.apply(site)))));
            }
        }
    }

    @Override
    public void readReplies(BiConsumer<SiteId, RoundReply> consumer) {
        for (SiteId site : members().keySet()) {
            Topic<RoundReply> topic = topics.replies(site);
            readNew(topic, MAX_RECORDS_PER_ROUND * (topics.run().finalRound() + 1L), record -> {
                Decoded<RoundReply> reply = registry.read(topic, record.value());
                switch (reply) {
                    case Decoded.Valid(var valid) -> consumer.accept(site, valid);
                    case Decoded.Refused<RoundReply> refused ->
                        LOG.warn(
                                "Skipped a record that {} topic={} offset={}",
                                refused.reason(),
                                topic,
                                record.offset());
                }
            });
        }
    }

    private void readNew(Topic<?> topic, long maxEnd, Consumer<ConsumerRecord<String, byte[]>> consumer) {
        long from = positions.getOrDefault(topic, 0L);
        long end = Math.min(maxEnd, reader.end(topic));
        if (end > from) {
            reader.scan(topic, from, end, consumer);
            positions.put(topic, end);
        }
    }

    @Override
    public void awaitReplies() {
        LockSupport.parkNanos(POLL_INTERVAL.toNanos());
    }

    @Override
    public void close() {
        resources.close();
    }
}
