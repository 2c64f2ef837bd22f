package org.asyndgan.protocol.memory;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.function.ObjLongConsumer;
import org.asyndgan.imaging.image.EightBit;
import org.asyndgan.protocol.EightBitGradient;
import org.asyndgan.protocol.FoldRecord;
import org.asyndgan.protocol.Rejection;
import org.asyndgan.protocol.SharedMask;
import org.asyndgan.protocol.SiteAnswer;
import org.asyndgan.protocol.SiteCorrection;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.protocol.SiteManifest;
import org.asyndgan.protocol.SyntheticBatch;
import org.asyndgan.protocol.SyntheticSample;
import org.asyndgan.protocol.port.Arrival;
import org.asyndgan.protocol.port.Arrival.Source;
import org.asyndgan.protocol.port.GeneratorInbox;
import org.asyndgan.protocol.port.GeneratorOutbox;
import org.asyndgan.protocol.port.RunLog;
import org.asyndgan.protocol.port.SiteInbox;
import org.asyndgan.protocol.port.SiteOutbox;

/**
 * An in-memory replacement for the Kafka topics of one run. Images and gradients are quantised to 8 bits, as on the
 * wire. Not thread-safe.
 */
public final class MemoryLog {

    private final Executor writer;
    private final MemoryTopic<FoldRecord> journal = new MemoryTopic<>();
    private final MemoryTopic<SyntheticSample> samples = new MemoryTopic<>();
    private final Map<SiteId, SiteTopics> sites = new TreeMap<>();
    private final Set<SiteId> erased = new HashSet<>();

    /** Creates a log. {@code writer} runs each write of a step, answer or samples and may throw to simulate a crash. */
    public MemoryLog(Executor writer) {
        this.writer = writer;
    }

    public MemoryTopic<FoldRecord> journal() {
        return journal;
    }

    public MemoryTopic<SyntheticSample> samples() {
        return samples;
    }

    public SiteTopics of(SiteId site) {
        return sites.computeIfAbsent(site, first -> new SiteTopics());
    }

    /** Deletes a site's topics. Generators that are opened afterwards know that, and ignore what it writes later. */
    public void erase(SiteId site) {
        sites.remove(site);
        erased.add(site);
    }

    /** Opens the generator's ports; {@code limit} gives the maximum number of answers per site in each poll. */
    public GeneratorEnd generatorEnd(IntSupplier limit) {
        return new GeneratorEnd(limit);
    }

    /** Opens a site's ports; {@code limit} gives the maximum number of batches in each poll. */
    public SiteEnd siteEnd(SiteId site, IntSupplier limit) {
        return new SiteEnd(of(site), limit);
    }

    /** The topics of one site. */
    public static final class SiteTopics {
        public final MemoryTopic<Boolean> revocations = new MemoryTopic<>();
        public final MemoryTopic<SiteManifest> manifests = new MemoryTopic<>();
        public final MemoryTopic<SharedMask> masks = new MemoryTopic<>();
        public final MemoryTopic<SyntheticBatch> batches = new MemoryTopic<>();
        public final MemoryTopic<SiteAnswer> answers = new MemoryTopic<>();
        public final MemoryTopic<Rejection> deadLetters = new MemoryTopic<>();
        public long answered;
    }

    /** The ports of the generator. */
    public final class GeneratorEnd implements GeneratorInbox, GeneratorOutbox, RunLog {

        private final IntSupplier limit;
        private final Map<MemoryTopic<?>, Long> positions = new HashMap<>();
        private int delivered;

        private GeneratorEnd(IntSupplier limit) {
            this.limit = limit;
            erased.forEach(site -> List.of(Source.values()).forEach(source -> mute(site, source)));
        }

        @Override
        public Set<SiteId> erased() {
            return Set.copyOf(erased);
        }

        @Override
        public void gather(Consumer<Arrival> consumer) {
            sites.forEach((site, topics) -> {
                readOn(
                        topics.revocations,
                        Integer.MAX_VALUE,
                        (it, at) -> consumer.accept(new Arrival.Revoked(site, it)));
                readOn(
                        topics.masks,
                        Integer.MAX_VALUE,
                        (mask, at) -> consumer.accept(new Arrival.Shared(site, mask, at)));
                readOn(
                        topics.manifests,
                        Integer.MAX_VALUE,
                        (it, at) -> consumer.accept(new Arrival.Presented(site, it, at)));
            });
        }

        @Override
        public void startAt(Map<SiteId, Long> offsets) {
            offsets.forEach((site, offset) -> positions.putIfAbsent(of(site).answers, offset));
        }

        @Override
        public int poll(Consumer<Arrival> consumer) {
            delivered = 0;
            gather(consumer);
            sites.forEach((site, topics) -> {
                if (positions.getOrDefault(topics.answers, 0L) < topics.answers.start()) {
                    positions.put(topics.answers, topics.answers.start());
                    consumer.accept(new Arrival.Deleted(site, topics.answers.start()));
                }
                readOn(
                        topics.answers,
                        limit.getAsInt(),
                        (it, at) -> consumer.accept(new Arrival.Answered(site, it, at)));
            });
            return delivered;
        }

        private <T> void readOn(MemoryTopic<T> topic, int max, ObjLongConsumer<T> consumer) {
            for (int i = 0; i < max && positions.getOrDefault(topic, 0L) < topic.end(); i++) {
                long offset = positions.merge(topic, 1L, Long::sum) - 1;
                consumer.accept(topic.at(offset), offset);
                delivered++;
            }
        }

        @Override
        public void mute(SiteId site, Source source) {
            MemoryTopic<?> topic =
                    switch (source) {
                        case MANIFESTS -> of(site).manifests;
                        case MASKS -> of(site).masks;
                        case ANSWERS -> of(site).answers;
                    };
            positions.put(topic, Long.MAX_VALUE);
        }

        @Override
        public RunLog log() {
            return this;
        }

        @Override
        public long commit(List<FoldRecord> records, List<SyntheticBatch> batches) {
            writer.execute(() -> {
                records.forEach(journal::add);
                for (SyntheticBatch batch : batches) {
                    of(batch.id().site()).batches.add(batch.withImages(EightBit.rounded(batch.images())));
                }
            });
            return journal.end();
        }

        @Override
        public void deadLetter(SiteId site, Source source, long offset, Rejection why) {
            of(site).deadLetters.add(why);
        }

        @Override
        public void publishSamples(List<SyntheticSample> published) {
            writer.execute(() -> published.forEach(samples::add));
        }

        @Override
        public void masks(SiteId site, long end, ObjLongConsumer<SharedMask> consumer) {
            of(site).masks.read(0, end, consumer);
        }

        @Override
        public long replay(long position, Consumer<FoldRecord> records) {
            journal.read(position, journal.end(), (record, offset) -> records.accept(record));
            return journal.end();
        }

        @Override
        public void remaining(Consumer<FoldRecord> records) {
            journal.all().forEach(records);
        }

        @Override
        public SiteCorrection read(SiteId site, long offset) {
            return (SiteCorrection) of(site).answers.at(offset);
        }

        @Override
        public void answers(SiteId site, long end, ObjLongConsumer<SiteAnswer> consumer) {
            of(site).answers.read(of(site).answers.start(), end, consumer);
        }
    }

    /** The ports of a site. */
    public final class SiteEnd implements SiteInbox, SiteOutbox {

        private final SiteTopics topics;
        private final IntSupplier limit;
        private long position;

        private SiteEnd(SiteTopics topics, IntSupplier limit) {
            this.topics = topics;
            this.limit = limit;
        }

        @Override
        public void startAt(long offset) {
            position = offset;
        }

        @Override
        public List<Delivery> poll() {
            if (position < topics.batches.start()) {
                position = topics.batches.start();
                return List.of(new Missed(position - 1));
            }
            List<Delivery> received = new ArrayList<>();
            topics.batches.read(
                    position, position + limit.getAsInt(), (batch, at) -> received.add(new Received(batch, at)));
            position += received.size();
            return received;
        }

        @Override
        public void share(List<SharedMask> masks, Runnable check) {
            check.run();
            Set<SharedMask> there = new HashSet<>(topics.masks.all());
            masks.stream().filter(mask -> !there.contains(mask)).forEach(topics.masks::add);
        }

        @Override
        public void present(SiteManifest manifest) {
            topics.manifests.add(manifest);
        }

        @Override
        public long answered() {
            return topics.answers.all().isEmpty() ? 0 : topics.answered;
        }

        @Override
        public void answer(SiteAnswer answer, long next) {
            writer.execute(() -> {
                topics.answers.add(answer instanceof SiteCorrection exact ? EightBitGradient.rounded(exact) : answer);
                topics.answered = next;
            });
        }
    }
}
