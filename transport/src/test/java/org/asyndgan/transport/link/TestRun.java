package org.asyndgan.transport.link;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.admin.TransactionListing;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.IsolationLevel;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.core.generator.Arrival;
import org.asyndgan.core.generator.RunLog;
import org.asyndgan.core.protocol.BatchId;
import org.asyndgan.core.protocol.CopyCheckStatus;
import org.asyndgan.core.protocol.FoldRecord;
import org.asyndgan.core.protocol.GeneratorVersion;
import org.asyndgan.core.protocol.MaskUse;
import org.asyndgan.core.protocol.Participation;
import org.asyndgan.core.protocol.RunSettings;
import org.asyndgan.core.protocol.SampleOrigin;
import org.asyndgan.core.protocol.SharedMask;
import org.asyndgan.core.protocol.SiteGradient;
import org.asyndgan.core.protocol.SiteId;
import org.asyndgan.core.protocol.SiteManifest;
import org.asyndgan.core.protocol.SiteReport;
import org.asyndgan.core.protocol.SiteShare;
import org.asyndgan.core.protocol.SyntheticBatch;
import org.asyndgan.core.protocol.SyntheticSample;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.mask.MaskComparison;
import org.asyndgan.transport.Faults;
import org.asyndgan.transport.Resources;
import org.asyndgan.transport.SharedStack;
import org.asyndgan.transport.codec.DeadLetter;
import org.asyndgan.transport.codec.SchemaRegistry;
import org.asyndgan.transport.codec.Topic;
import org.asyndgan.transport.codec.Topics;
import org.asyndgan.transport.log.LinkSettings;
import org.asyndgan.transport.log.LogWriter;

/** An opened run in a federation of its own on the shared broker. It closes what was opened for it. */
final class TestRun implements AutoCloseable {

    static final SiteId MERCY = new SiteId("mercy");
    static final SiteId ST_MARY = new SiteId("st-mary");
    static final List<SiteId> SITES = List.of(MERCY, ST_MARY);
    static final int SIZE = 16;
    static final RunSettings SETTINGS = RunSettings.DEFAULT.with(Map.of(
            "name", "tiny",
            "mode", "SYNC",
            "steps", 6,
            "image.size", SIZE,
            "generator.width", 4,
            "generator.blocks", 1,
            "discriminator.width", 4,
            "discriminator.layers", 1));

    private static final GeneratorVersion START = GeneratorVersion.INITIAL;
    private static final AtomicInteger FEDERATIONS = new AtomicInteger();

    final LinkSettings link = newFederation();
    final Topics topics = link.topics(SETTINGS);
    private final Resources opened = new Resources();
    final SchemaRegistry registry = opened.add(new SchemaRegistry(link.registry()));
    private final Admin admin = opened.add(link.broker().admin("test"));
    private final LogWriter writer = opened.add(new LogWriter(link.broker(), "stranger", 32 << 20));

    TestRun() {
        RunAdmin.open(link, SETTINGS, SITES);
    }

    static LinkSettings newFederation() {
        return new LinkSettings("link" + FEDERATIONS.incrementAndGet(), SharedStack.broker(), SharedStack.registry());
    }

    GeneratorLink generator() {
        return open(new GeneratorLink(link, SETTINGS, SITES));
    }

    SiteLink site(SiteId site) {
        return open(new SiteLink(link, SETTINGS, site));
    }

    <T extends AutoCloseable> T open(T resource) {
        return opened.add(resource);
    }

    /** Repeats an action until a condition holds, or the test is interrupted as hanging. */
    static void until(BooleanSupplier isDone, Runnable action) {
        while (!isDone.getAsBoolean()) {
            assertThat(Thread.currentThread().isInterrupted()).isFalse();
            action.run();
        }
    }

    /** Polls until enough records have arrived, and once more to catch unexpected ones. */
    static <T> List<T> atLeast(int count, Supplier<List<T>> poll) {
        List<T> all = new ArrayList<>();
        until(() -> all.size() >= count, () -> all.addAll(poll.get()));
        all.addAll(poll.get());
        return all;
    }

    static List<Arrival> arrivals(int count, GeneratorLink generator) {
        return atLeast(count, () -> taken(generator::poll));
    }

    static List<Arrival> gathered(GeneratorLink generator) {
        return taken(generator::gather);
    }

    List<FoldRecord> replayed(RunLog log, long position) {
        settle();
        return taken(consumer -> log.replay(position, consumer));
    }

    static <T> List<T> taken(Consumer<Consumer<T>> source) {
        List<T> all = new ArrayList<>();
        source.accept(all::add);
        return all;
    }

    DeadLetters deadLetters(int max) {
        return DeadLetters.latest(link, Optional.empty(), max);
    }

    List<DeadLetter> deadLetters() {
        return deadLetters(100).entries().stream().map(RunTail.Entry::value).toList();
    }

    <T> void write(Topic<T> topic, List<T> values) {
        writer.write(values.stream().map(value -> registry.record(topic, value)));
    }

    void write(Topic<?> topic, String key, byte[] value) {
        flood(topic, key, value, 1);
    }

    void flood(Topic<?> topic, String key, byte[] value, int times) {
        writer.write(Collections.nCopies(times, new ProducerRecord<>(topic.name(), key, value)).stream());
    }

    /** Waits for the markers of all transactions: a commit returns before the broker has written them. */
    void settle() {
        for (Topic<?> topic : List.of(topics.journal(), topics.synthetic(MERCY), topics.synthetic(ST_MARY))) {
            until(
                    () -> end(topic, IsolationLevel.READ_COMMITTED) == end(topic, IsolationLevel.READ_UNCOMMITTED),
                    Thread::yield);
        }
    }

    private long end(Topic<?> topic, IsolationLevel isolation) {
        var ends = admin.listOffsets(Map.of(topic.partition(), OffsetSpec.latest()), new ListOffsetsOptions(isolation));
        return await(ends.partitionResult(topic.partition())).offset();
    }

    /** Moves a topic's start, as retention does. */
    void deleteBefore(Topic<?> topic, long offset) {
        settle();
        await(admin.deleteRecords(Map.of(topic.partition(), RecordsToDelete.beforeOffset(offset)))
                .all());
    }

    void deleteAllRecords(Topic<?> topic) {
        deleteBefore(topic, -1);
    }

    void deleteTopic(Topic<?> topic) {
        await(admin.deleteTopics(List.of(topic.name())).all());
        until(() -> !await(admin.listTopics().names()).contains(topic.name()), Thread::yield);
    }

    List<String> groupsAndTransactionalIds() {
        return Stream.concat(
                        await(admin.listGroups().all()).stream().map(GroupListing::groupId),
                        await(admin.listTransactions().all()).stream()
                                .map(TransactionListing::transactionalId)
                                .filter(id -> id.startsWith(link.federation() + ".")))
                .toList();
    }

    private <T> T await(Future<T> result) {
        return Faults.await(result, link.broker(), "testing");
    }

    static SiteManifest manifest(SiteId site, String session) {
        return new SiteManifest(site, session, Participation.JOINED, 2, 2, CopyCheckStatus.OFF, Optional.empty());
    }

    static SharedMask mask(SiteId site, String id, int seed) {
        byte[] labels = new byte[SIZE * SIZE];
        Arrays.fill(labels, 0, 40 + seed, (byte) 1);
        return new SharedMask(site, id, LabelMap.adopt(SIZE, SIZE, 2, labels));
    }

    /** Values of ± the amplitude, which 8 bits hold exactly. */
    static FloatTensor stripes(float amplitude, int... shape) {
        float[] values = new float[SIZE * SIZE];
        for (int i = 0; i < values.length; i++) {
            values[i] = i % 2 == 0 ? amplitude : -amplitude;
        }
        return FloatTensor.adopt(values, shape);
    }

    static SyntheticBatch batch(SiteId site, long sequence) {
        return new SyntheticBatch(
                new BatchId(site, sequence), START, List.of(new MaskUse("m1", 0)), stripes(1, 1, 1, SIZE, SIZE));
    }

    static SiteGradient gradient(SiteId site, long sequence) {
        return new SiteGradient(
                new BatchId(site, sequence),
                START,
                stripes(127 * 0x1p-20f, 1, 1, SIZE, SIZE),
                new SiteReport(0.7, 0.6, 0.5, 0.4, sequence + 1, 12));
    }

    static FoldRecord fold(long step) {
        return new FoldRecord(
                new GeneratorVersion(1, step),
                List.of(new FoldRecord.Fold(new BatchId(MERCY, step), 0, step, 0.5, step, 3.5)),
                List.of(),
                List.of(),
                List.of(new BatchId(MERCY, step + 1)),
                Map.of(MERCY, step),
                0xFFFF_FFFFL - step);
    }

    static SyntheticSample sample(int index, int count) {
        return sample(index, count, 0);
    }

    static SyntheticSample sample(int index, int count, int revision) {
        return new SyntheticSample(
                START,
                "sample-" + index,
                index,
                count,
                0,
                mask(MERCY, "m", index).labels(),
                stripes(1, 1, SIZE, SIZE),
                new SampleOrigin(
                        1,
                        Collections.nCopies(2, new SiteShare(0.5, 0.25, 0.25, 0.5)),
                        0,
                        0,
                        Optional.empty(),
                        Optional.empty(),
                        List.of(),
                        revision,
                        MaskComparison.NONE));
    }

    static byte[] garbage() {
        return new byte[] {7, 7, 7, 7, 7, 7};
    }

    @Override
    public void close() {
        opened.close();
    }
}
