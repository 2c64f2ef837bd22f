package org.asyndgan.kafka.link;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.kafka.BrokerSettings;
import org.asyndgan.kafka.Decoded;
import org.asyndgan.kafka.Resources;
import org.asyndgan.kafka.TransportException;
import org.asyndgan.kafka.codec.PositionedAnswer;
import org.asyndgan.kafka.codec.SchemaRegistry;
import org.asyndgan.kafka.codec.Topic;
import org.asyndgan.kafka.codec.Topics;
import org.asyndgan.kafka.log.LinkSettings;
import org.asyndgan.kafka.log.LogReader;
import org.asyndgan.kafka.log.Transactions;
import org.asyndgan.protocol.FoldRecord;
import org.asyndgan.protocol.LogLostException;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SharedMask;
import org.asyndgan.protocol.SiteAnswer;
import org.asyndgan.protocol.SiteCorrection;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.protocol.SiteRefusal;
import org.asyndgan.protocol.port.RunLog;

/** Reads a run's journal and the gradients and masks that it references, without writing or fencing. */
public final class JournalReader implements RunLog, AutoCloseable {

    private final Topics topics;
    private final Consumer<SiteId> siteCheck;
    private final Resources resources = new Resources();
    private final SchemaRegistry registry;

    /** The journal has its own reader, because callbacks read the sites' topics while the journal is being scanned. */
    private final LogReader journal;

    private final LogReader sites;
    private final Map<SiteId, Long> gradientEnds = new HashMap<>();

    public JournalReader(LinkSettings link, RunSettings run) {
        this(link, run, site -> {});
    }

    /** Calls {@code siteCheck} with each site of a journal record before delivering the record. */
    JournalReader(LinkSettings link, RunSettings run, Consumer<SiteId> siteCheck) {
        this.siteCheck = siteCheck;
        this.topics = link.topics(run);
        try {
            registry = resources.add(new SchemaRegistry(link.registry()));
            BrokerSettings reading = link.broker().forRecordsOf(topics.maxBytes());
            journal = resources.add(LogReader.scanning(reading, "journal"));
            sites = resources.add(LogReader.scanning(reading, "journal-inputs"));
            journal.require(topics.journal());
        } catch (RuntimeException e) {
            resources.close();
            throw e;
        }
    }

    @Override
    public long replay(long position, Consumer<FoldRecord> records) {
        Topic<FoldRecord> topic = topics.journal();
        long start = journal.start(topic);
        long end = journal.end(topic);
        String found = "Topic " + topic.name() + " holds offsets " + start + " to " + end
                + ", but the snapshot resumes at offset " + position + ".";
        if (position > end) {
            throw new CodedException(
                    ErrorCode.LOG_BEHIND_SNAPSHOT,
                    found + " The state folder belongs to another cluster, or the topic was truncated. Use the right"
                            + " folder, or remove its latest snapshots.");
        }
        // Every position except 0 points to a transaction marker, so deleting that offset loses no data.
        if (start > (position == 0 ? 0 : position + 1)) {
            throw new LogLostException(found);
        }
        AtomicLong next = new AtomicLong(position);
        journal.scan(topic, position, end, record -> {
            if (!Transactions.isFiller(record)) {
                FoldRecord step = decode(topic, record);
                step.members().forEach(change -> siteCheck.accept(change.site()));
                step.folds().forEach(fold -> siteCheck.accept(fold.batch().site()));
                records.accept(step);
            }
            next.set(record.offset() + 1);
        });
        return next.get();
    }

    @Override
    public void remaining(Consumer<FoldRecord> records) {
        replay(journal.start(topics.journal()), records);
    }

    /** Reads a gradient; fails with ADG-123 if the record at this offset is not a gradient. */
    @Override
    public SiteCorrection read(SiteId site, long offset) {
        Topic<PositionedAnswer> topic = topics.gradients(site);
        if (offset >= gradientEnds.getOrDefault(site, 0L)) {
            gradientEnds.put(site, endOf(topic));
        }
        Optional<ConsumerRecord<String, byte[]>> found =
                offset < gradientEnds.get(site) ? sites.at(topic, offset) : Optional.empty();
        var record = found.orElseThrow(() -> new LogLostException("Topic " + topic.name()
                + " no longer holds the gradient at offset " + offset + ", which the journal references."));
        return switch (decode(topic, record).answer()) {
            case SiteCorrection correction -> correction;
            case SiteRefusal _ -> throw unreadable(record, "is a refusal");
        };
    }

    private <T> T decode(Topic<T> topic, ConsumerRecord<String, byte[]> record) {
        return switch (registry.read(topic, record.value())) {
            case Decoded.Valid<T>(T value) -> value;
            case Decoded.Refused<T>(String reason) -> throw unreadable(record, reason);
        };
    }

    private static TransportException unreadable(ConsumerRecord<String, byte[]> record, String reason) {
        return new TransportException(
                ErrorCode.RECORD_UNREADABLE,
                "The record at offset " + record.offset() + " of " + record.topic() + " " + reason
                        + ", and the run cannot"
                        + " be replayed without it. Use the program version and the schema registry that wrote it.",
                null);
    }

    @Override
    public void masks(SiteId site, long end, ObjLongConsumer<SharedMask> consumer) {
        scanReadable(topics.masks(site), end, consumer);
    }

    @Override
    public void answers(SiteId site, long end, ObjLongConsumer<SiteAnswer> consumer) {
        if (sites.exists(topics.gradients(site))) {
            scanReadable(topics.gradients(site), end, (read, offset) -> consumer.accept(read.answer(), offset));
        }
    }

    private <T> void scanReadable(Topic<T> topic, long end, ObjLongConsumer<T> consumer) {
        sites.scan(topic, 0, Math.min(end, endOf(topic)), record -> {
            registry.read(topic, record.value()).valid().ifPresent(value -> consumer.accept(value, record.offset()));
        });
    }

    private long endOf(Topic<?> topic) {
        sites.require(topic);
        return sites.end(topic);
    }

    @Override
    public void close() {
        resources.close();
    }
}
