package org.asyndgan.kafka.link;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.ObjLongConsumer;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.LazyList;
import org.asyndgan.base.Sha256;
import org.asyndgan.imaging.image.PackedLabels;
import org.asyndgan.kafka.BrokerSettings;
import org.asyndgan.kafka.Decoded;
import org.asyndgan.kafka.Resources;
import org.asyndgan.kafka.TransportException;
import org.asyndgan.kafka.codec.DeadLetter;
import org.asyndgan.kafka.codec.PositionedAnswer;
import org.asyndgan.kafka.codec.SchemaRegistry;
import org.asyndgan.kafka.codec.Topic;
import org.asyndgan.kafka.codec.Topics;
import org.asyndgan.kafka.log.LinkSettings;
import org.asyndgan.kafka.log.LogReader;
import org.asyndgan.kafka.log.LogWriter;
import org.asyndgan.kafka.log.TopicWatch;
import org.asyndgan.kafka.log.Transactions;
import org.asyndgan.protocol.Rejection;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SharedMask;
import org.asyndgan.protocol.SiteAnswer;
import org.asyndgan.protocol.SiteCorrection;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.protocol.SiteManifest;
import org.asyndgan.protocol.SiteRefusal;
import org.asyndgan.protocol.SyntheticBatch;
import org.asyndgan.protocol.port.SiteInbox;
import org.asyndgan.protocol.port.SiteOutbox;

/**
 * A site's connection to a run's topics.
 *
 * <p>It uses no transaction and no consumer group. Each answer stores the offset after its batch, and the site's own
 * manifests show when a newer worker has taken over.
 */
public final class SiteLink implements SiteInbox, SiteOutbox, AutoCloseable {

    /** Limits the masks in the producer's buffer, which a broker can still collect after a pause or a decline. */
    static final int MASKS_PER_WRITE = 64;

    /** A batch ends the wait at once. Polling more often only costs CPU time, which adds up if sites share a machine. */
    private static final Duration BATCH_WAIT = Duration.ofMillis(100);

    private final Topics topics;
    private final SiteId site;
    private final Resources resources = new Resources();
    private final SchemaRegistry registry;
    private final TopicWatch watch;
    private final LogWriter writer;
    private final LogReader scanner;
    private final LogReader inbox;
    private final SessionOrder sessions = new SessionOrder();
    private String ownSession = "";

    public SiteLink(LinkSettings link, RunSettings run, SiteId site) {
        this.topics = link.topics(run);
        this.site = site;
        String name = "site." + site;
        try {
            registry = resources.add(new SchemaRegistry(link.registry()));
            watch = resources.add(new TopicWatch(link.broker(), name + "-topics", essentialTopics(topics, site)));
            writer = resources.add(new LogWriter(link.broker(), name, topics.maxBytes()));
            BrokerSettings reading = link.broker().forRecordsOf(topics.maxBytes());
            scanner = resources.add(LogReader.scanning(reading, name + "-own"));
            inbox = resources.add(LogReader.tailing(reading, name + "-inbox"));
            inbox.follow(topics.sites(site), 0);
        } catch (RuntimeException e) {
            resources.close();
            throw e;
        }
    }

    /** Returns the site's topics without which a run cannot continue. */
    static List<Topic<?>> essentialTopics(Topics topics, SiteId site) {
        return List.of(topics.sites(site), topics.masks(site), topics.synthetic(site), topics.gradients(site));
    }

    @Override
    public void share(List<SharedMask> masks, Runnable check) {
        // The masks need not fit into the heap, so only their hashes are kept.
        Set<String> shared = new HashSet<>();
        readAll(topics.masks(site), (mask, offset) -> {
            check.run();
            shared.add(hash(mask));
            if (shared.size() > masks.size()) {
                throw otherMasksShared();
            }
        });
        List<Integer> unsent = new ArrayList<>();
        for (int i = 0; i < masks.size(); i++) {
            if (shared.isEmpty() || !shared.remove(hash(masks.get(i)))) {
                unsent.add(i);
            }
        }
        if (!shared.isEmpty()) {
            throw otherMasksShared();
        }
        List<SharedMask> rest = new LazyList<>(unsent.size(), i -> masks.get(unsent.get(i)));
        for (int from = 0; from < rest.size(); from += MASKS_PER_WRITE) {
            writeMasks(rest.subList(from, Math.min(from + MASKS_PER_WRITE, rest.size())), check);
        }
    }

    /** Ignores the slice position, so that a site can start to withhold it during a run. */
    private static String hash(SharedMask mask) {
        String labels = Sha256.hex(PackedLabels.of(mask.labels()).toArray());
        return Sha256.hex(List.of(mask.id(), labels).toString().getBytes(StandardCharsets.UTF_8));
    }

    private TransportException otherMasksShared() {
        return new TransportException(
                ErrorCode.OTHER_MASKS_SHARED,
                "Site " + site + " has lost or changed masks that it has shared in run "
                        + topics.run().name()
                        + ", so it cannot evaluate images generated from them. Restore its images and state"
                        + " folder, or let it join a new run.",
                null);
    }

    /** Checks after encoding, which waits for the centre's registry. */
    private void writeMasks(List<SharedMask> masks, Runnable check) {
        Topic<SharedMask> topic = topics.masks(site);
        var records = masks.stream().map(mask -> registry.record(topic, mask)).toList();
        check.run();
        writer.write(records.stream(), () -> {
            check.run();
            watch.check();
        });
    }

    @Override
    public void present(SiteManifest manifest) {
        ownSession = manifest.session();
        readAll(topics.sites(site), this::noteSession);
        write(topics.sites(site), List.of(manifest));
    }

    /** Whether any worker of this site has published a manifest in the run. */
    public boolean hasManifest() {
        return scanner.end(topics.sites(site)) > 0;
    }

    /** The last manifest that any worker of this site has published in the run, if it is readable. */
    public Optional<SiteManifest> latestManifest() {
        Topic<SiteManifest> topic = topics.sites(site);
        return scanner.last(topic)
                .flatMap(record -> registry.read(topic, record.value()).valid());
    }

    /** Whether the site has ever shared a mask in this run. */
    public boolean hasSharedMasks() {
        return scanner.end(topics.masks(site)) > 0;
    }

    private void noteSession(SiteManifest manifest, long offset) {
        sessions.add(manifest.session(), offset);
        if (sessions.hasNewerThan(ownSession)) {
            throw new TransportException(
                    ErrorCode.WORKER_FENCED,
                    "A newer worker of site " + site + " has joined run "
                            + topics.run().name() + ", so this one exits. Run only one worker per site.",
                    null);
        }
    }

    @Override
    public long answered() {
        Topic<PositionedAnswer> topic = topics.gradients(site);
        long start = scanner.start(topic);
        for (long offset = scanner.end(topic) - 1; offset >= start; offset--) {
            var last = scanner.at(topic, offset)
                    .flatMap(record -> registry.read(topic, record.value()).valid());
            if (last.isPresent()) {
                return last.get().position();
            }
        }
        return 0;
    }

    @Override
    public void startAt(long offset) {
        inbox.follow(topics.synthetic(site), offset);
    }

    /** Delivers at most one batch. */
    @Override
    public List<Delivery> poll() {
        watch.check();
        Topic<SyntheticBatch> batches = topics.synthetic(site);
        List<Delivery> deliveries = new ArrayList<>();
        var next = inbox.poll(BATCH_WAIT, gap -> {
            if (gap.topic().equals(batches.name()) && !isOnlyAMarker(gap)) {
                deliveries.add(new Missed(gap.next() - 1));
            }
        });
        next.filter(record -> !Transactions.isFiller(record)).ifPresent(record -> {
            long offset = record.offset();
            if (record.topic().equals(batches.name())) {
                deliveries.add(
                        switch (registry.read(batches, record.value())) {
                            case Decoded.Valid(var batch) -> new Received(batch, offset);
                            case Decoded.Refused(var reason) -> new Invalid(offset, reason);
                        });
            } else {
                registry.read(topics.sites(site), record.value())
                        .valid()
                        .ifPresent(manifest -> noteSession(manifest, offset));
            }
        });
        return deliveries;
    }

    /**
     * Assumes that a single deleted offset was a transaction marker, unless a marker follows it. If it was in fact the
     * first of two batches, the answer to the second closes it.
     */
    private boolean isOnlyAMarker(LogReader.Gap gap) {
        Topic<SyntheticBatch> topic = topics.synthetic(site);
        return gap.from() > 0
                && gap.next() == gap.from() + 1
                && (gap.next() == scanner.end(topic)
                        || scanner.at(topic, gap.next()).isPresent());
    }

    /** Sends an answer. For a refusal, the dead letter is written first, so a crash may duplicate but never lose it. */
    @Override
    public void answer(SiteAnswer answer, long position) {
        switch (answer) {
            case SiteCorrection _ -> {}
            case SiteRefusal refusal -> {
                var why = new Rejection(Rejection.Kind.REFUSED, refusal.reason());
                var letter = new DeadLetter(topics.synthetic(site).name(), position - 1, Optional.of(site), why);
                write(topics.dead(site), List.of(letter));
            }
        }
        write(topics.gradients(site), List.of(new PositionedAnswer(answer, position)));
    }

    private <T> void readAll(Topic<T> topic, ObjLongConsumer<T> consumer) {
        scanner.scan(
                topic,
                0,
                scanner.end(topic),
                record -> registry.read(topic, record.value())
                        .valid()
                        .ifPresent(value -> consumer.accept(value, record.offset())));
    }

    private <T> void write(Topic<T> topic, Collection<T> values) {
        writer.write(values.stream().map(value -> registry.record(topic, value)), watch::check);
    }

    @Override
    public void close() {
        resources.close();
    }
}
