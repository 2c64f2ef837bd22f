package org.asyndgan.kafka.link;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.kafka.BrokerSettings;
import org.asyndgan.kafka.Decoded;
import org.asyndgan.kafka.Resources;
import org.asyndgan.kafka.TransportException;
import org.asyndgan.kafka.codec.DeadLetter;
import org.asyndgan.kafka.codec.SchemaRegistry;
import org.asyndgan.kafka.codec.Topic;
import org.asyndgan.kafka.codec.Topics;
import org.asyndgan.kafka.log.LinkSettings;
import org.asyndgan.kafka.log.LogReader;
import org.asyndgan.kafka.log.LogWriter;
import org.asyndgan.kafka.log.TopicWatch;
import org.asyndgan.kafka.log.Transactions;
import org.asyndgan.protocol.FoldRecord;
import org.asyndgan.protocol.Rejection;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.protocol.SyntheticBatch;
import org.asyndgan.protocol.SyntheticSample;
import org.asyndgan.protocol.port.Arrival;
import org.asyndgan.protocol.port.Arrival.Source;
import org.asyndgan.protocol.port.GeneratorInbox;
import org.asyndgan.protocol.port.GeneratorOutbox;
import org.asyndgan.protocol.port.RunLog;

/** The generator's connection to a run's topics. Opening it fences any other generator of the run. */
public final class GeneratorLink implements GeneratorInbox, GeneratorOutbox, AutoCloseable {

    private final Topics topics;
    private final Topic<SiteId> revoked;
    private final List<SiteId> sites;
    private final Set<SiteId> erased;

    /** The sites' topics that are not muted, by name. */
    private final Map<String, Input> inputs = new HashMap<>();

    /** The offset after the last delivered record of each topic, by name. */
    private final Map<String, Long> delivered = new HashMap<>();

    private final Resources resources = new Resources();
    private final SchemaRegistry registry;
    private final TopicWatch watch;
    private final Transactions transactions;
    private final LogWriter writer;
    private final LogReader scanner;
    private final LogReader inbox;
    private final JournalReader journal;

    /** Connects to the topics of all current and former sites of the run, as passed to {@link RunAdmin#open}. */
    public GeneratorLink(LinkSettings link, RunSettings run, Collection<SiteId> sites) {
        this(link, run, sites, Set.of());
    }

    /** Connects to the topics of the sites that are not {@linkplain SiteErasure erased}. */
    public GeneratorLink(LinkSettings link, RunSettings run, Collection<SiteId> all, Set<SiteId> erased) {
        this.topics = link.topics(run);
        this.revoked = Topics.revoked(link.federation());
        this.sites = all.stream().filter(site -> !erased.contains(site)).toList();
        this.erased = Set.copyOf(erased);
        List<TopicPartition> written = new ArrayList<>(List.of(topics.journal().partition()));
        for (SiteId site : sites) {
            written.add(topics.synthetic(site).partition());
            for (Source source : Source.values()) {
                inputs.put(topicOf(site, source).name(), new Input(site, source));
            }
        }
        BrokerSettings broker = link.broker();
        String name = topics.transactionalId();
        try {
            registry = resources.add(new SchemaRegistry(link.registry()));
            watch = resources.add(new TopicWatch(broker, name + "-topics", essentialTopics(topics, sites)));
            transactions = resources.add(new Transactions(broker, name, topics.maxBytes(), written));
            writer = resources.add(new LogWriter(broker, name + "-plain", topics.maxBytes()));
            BrokerSettings reading = broker.forRecordsOf(topics.maxBytes());
            scanner = resources.add(LogReader.scanning(reading, name + "-gather"));
            inbox = resources.add(LogReader.tailing(reading, name + "-inbox"));
            journal = resources.add(new JournalReader(link, run, this::requireNamed));
        } catch (RuntimeException e) {
            resources.close();
            throw e;
        }
    }

    /** Returns the topics without which a run cannot continue. */
    static List<Topic<?>> essentialTopics(Topics topics, Collection<SiteId> sites) {
        List<Topic<?>> all = new ArrayList<>(List.of(topics.journal()));
        sites.forEach(site -> all.addAll(SiteLink.essentialTopics(topics, site)));
        return all;
    }

    private Topic<?> topicOf(SiteId site, Source source) {
        return switch (source) {
            case MANIFESTS -> topics.sites(site);
            case MASKS -> topics.masks(site);
            case ANSWERS -> topics.gradients(site);
        };
    }

    /** Reads topics sequentially, because the cost of a Kafka poll grows with the number of assigned topics. */
    @Override
    public void gather(Consumer<Arrival> consumer) {
        gather(revoked, consumer);
        for (SiteId site : sites) {
            Stream.of(topics.sites(site), topics.masks(site))
                    .filter(topic -> inputs.containsKey(topic.name()))
                    .forEach(topic -> gather(topic, consumer));
        }
    }

    private void gather(Topic<?> topic, Consumer<Arrival> consumer) {
        long end = scanner.end(topic);
        long from = delivered.getOrDefault(topic.name(), 0L);
        if (from < end || !delivered.containsKey(topic.name())) {
            inbox.follow(topic, end);
            scanner.scan(topic, from, end, record -> arrivalOf(record).ifPresent(consumer));
            delivered.put(topic.name(), end);
        }
    }

    /** Starts reading answers; fails with ADG-127 if a position belongs to a site that this link was not given. */
    @Override
    public void startAt(Map<SiteId, Long> positions) {
        positions.keySet().forEach(this::requireNamed);
        for (SiteId site : sites) {
            if (inputs.containsKey(topics.gradients(site).name())) {
                inbox.follow(topics.gradients(site), positions.getOrDefault(site, 0L));
            }
        }
    }

    private void requireNamed(SiteId site) {
        if (!sites.contains(site) && !erased.contains(site)) {
            throw new TransportException(
                    ErrorCode.SITE_NOT_NAMED,
                    "Site " + site + " has taken part in run " + topics.run().name() + ", but --sites lists only "
                            + sites + ". Add it there, and also to --without if the run should continue without it.",
                    null);
        }
    }

    /** Delivers at most one record, so that in async mode each gradient triggers a step. */
    @Override
    public int poll(Consumer<Arrival> consumer) {
        watch.check();
        List<Arrival> arrivals = new ArrayList<>();
        Consumer<LogReader.Gap> gaps = gap -> {
            Input input = inputs.get(gap.topic());
            if (input != null && input.source() == Source.ANSWERS) {
                arrivals.add(new Arrival.Deleted(input.site(), gap.next()));
            }
        };
        inbox.poll(LogReader.MOMENT, gaps).flatMap(this::arrivalOf).ifPresent(arrivals::add);
        arrivals.forEach(consumer);
        return arrivals.size();
    }

    private Optional<Arrival> arrivalOf(ConsumerRecord<String, byte[]> record) {
        delivered.put(record.topic(), record.offset() + 1);
        if (record.topic().equals(revoked.name())) {
            return sites.stream()
                    .filter(site -> site.slug().equals(record.key()))
                    .findFirst()
                    .map(site -> new Arrival.Revoked(site, record.value() != null));
        }
        return Optional.of(decode(inputs.get(record.topic()), record));
    }

    private Arrival decode(Input input, ConsumerRecord<String, byte[]> record) {
        SiteId site = input.site();
        long offset = record.offset();
        Function<String, Arrival> unreadable = reason -> new Arrival.Unreadable(site, input.source(), offset, reason);
        if (input.source() == Source.MANIFESTS && !site.slug().equals(record.key())) {
            // Reject other keys: compaction keeps the latest record per key, so such records would never be deleted.
            return unreadable.apply("is in the topic of site " + site + ", but has a different key");
        }
        return switch (input.source()) {
            case MANIFESTS ->
                arrival(
                        registry.read(topics.sites(site), record.value()),
                        manifest -> new Arrival.Presented(site, manifest, offset),
                        unreadable);
            case MASKS ->
                arrival(
                        registry.read(topics.masks(site), record.value()),
                        mask -> new Arrival.Shared(site, mask, offset),
                        unreadable);
            case ANSWERS ->
                arrival(
                        registry.read(topics.gradients(site), record.value()),
                        read -> new Arrival.Answered(site, read.answer(), offset),
                        unreadable);
        };
    }

    private static <T> Arrival arrival(
            Decoded<T> decoded, Function<T, Arrival> valid, Function<String, Arrival> unreadable) {
        return switch (decoded) {
            case Decoded.Valid(var value) -> valid.apply(value);
            case Decoded.Refused(var reason) -> unreadable.apply(reason);
        };
    }

    @Override
    public void mute(SiteId site, Source source) {
        Topic<?> topic = topicOf(site, source);
        inputs.remove(topic.name());
        scanner.unfollow(topic);
        inbox.unfollow(topic);
    }

    @Override
    public long commit(List<FoldRecord> steps, List<SyntheticBatch> batches) {
        List<ProducerRecord<String, byte[]>> records = new ArrayList<>();
        steps.forEach(step -> records.add(registry.record(topics.journal(), step)));
        batches.forEach(
                batch -> records.add(registry.record(topics.synthetic(batch.id().site()), batch)));
        return transactions.commit(records, watch::check).get(steps.size() - 1) + 1;
    }

    @Override
    public void deadLetter(SiteId site, Source source, long offset, Rejection why) {
        var letter = new DeadLetter(topicOf(site, source).name(), offset, Optional.of(site), why);
        writer.write(Stream.of(registry.record(topics.dead(), letter)));
    }

    @Override
    public void publishSamples(List<SyntheticSample> samples) {
        writer.write(samples.stream().map(sample -> registry.record(topics.samples(), sample)));
    }

    @Override
    public int lastSampleIndex(int revision) {
        scanner.require(topics.samples());
        long end = scanner.end(topics.samples());
        return (end == 0 ? Optional.<ConsumerRecord<String, byte[]>>empty() : scanner.at(topics.samples(), end - 1))
                .flatMap(record ->
                        registry.read(topics.samples(), record.value()).valid())
                .filter(sample -> sample.origin().revision() == revision)
                .map(SyntheticSample::index)
                .orElse(0);
    }

    @Override
    public Set<SiteId> erased() {
        return erased;
    }

    /** Returns the run's log, whose replay fails with ADG-127 at a site that this link was not given. */
    @Override
    public RunLog log() {
        return journal;
    }

    @Override
    public void close() {
        resources.close();
    }

    private record Input(SiteId site, Source source) {}
}
