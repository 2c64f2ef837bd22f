package org.asyndgan.kafka.codec;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.IntStream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.lifecycle.AfterProperty;
import net.jqwik.api.lifecycle.BeforeProperty;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.imaging.image.EightBit;
import org.asyndgan.imaging.image.FieldOfView;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.intensity.ClassChannel;
import org.asyndgan.imaging.intensity.IntensityVerdict;
import org.asyndgan.imaging.intensity.SyntheticMedians;
import org.asyndgan.imaging.mask.MaskComparison;
import org.asyndgan.imaging.scan.Modality;
import org.asyndgan.kafka.Decoded;
import org.asyndgan.kafka.SharedStack;
import org.asyndgan.kafka.link.TestRun;
import org.asyndgan.networks.RunNetworks;
import org.asyndgan.protocol.BatchId;
import org.asyndgan.protocol.CopyCheckStatus;
import org.asyndgan.protocol.EightBitGradient;
import org.asyndgan.protocol.FoldRecord;
import org.asyndgan.protocol.GeneratorVersion;
import org.asyndgan.protocol.MaskUse;
import org.asyndgan.protocol.NoiseLevel;
import org.asyndgan.protocol.Participation;
import org.asyndgan.protocol.ParticipationState;
import org.asyndgan.protocol.PatientCount;
import org.asyndgan.protocol.Rejection;
import org.asyndgan.protocol.RoundNetwork;
import org.asyndgan.protocol.RoundReply;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.RunStatus;
import org.asyndgan.protocol.SampleOrigin;
import org.asyndgan.protocol.SharedMask;
import org.asyndgan.protocol.SiteCorrection;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.protocol.SiteManifest;
import org.asyndgan.protocol.SiteRefusal;
import org.asyndgan.protocol.SiteReport;
import org.asyndgan.protocol.SiteScore;
import org.asyndgan.protocol.SiteShare;
import org.asyndgan.protocol.SlicePosition;
import org.asyndgan.protocol.SyntheticBatch;
import org.asyndgan.protocol.SyntheticSample;
import org.asyndgan.protocol.Withdrawal;

/** Every message survives a round trip through its Avro record and bytes. */
class RoundTripIT {

    private static final SiteId MERCY = new SiteId("mercy");

    private final Topics topics = new Topics(
            "f",
            RunSettings.DEFAULT.with(Map.of(
                    "batchSize",
                    8,
                    "image.size",
                    16,
                    "image.channels",
                    Modality.RGB,
                    "image.labels",
                    List.of(0, 1, 2))));
    /** A run whose draft batches, [8, 3, 16, 16], are larger than its other batches. */
    private final Topics withLargerDrafts = new Topics("f", topics.run().with("batchSize", 1));

    private SchemaRegistry registry;

    @BeforeProperty
    void start() {
        registry = new SchemaRegistry(SharedStack.registry());
        registry.register();
    }

    @AfterProperty
    void stop() {
        registry.close();
    }

    @Property(tries = 20)
    void runs(@ForAll("counts") long seed, @ForAll boolean finished) {
        assertRoundTrips(Topics.runs("f"), new RunStatus(topics.run().with("seed", seed), finished));
    }

    @Property(tries = 2)
    void rounds(@ForAll boolean flag) {
        FloatTensor weights = FloatTensor.generate(
                Math::sin, new RunNetworks(topics.run()).uNet().parameterCount());

        assertRoundTrips(
                topics.networks(MERCY),
                new RoundNetwork(
                        3,
                        1,
                        flag,
                        4,
                        weights,
                        new SyntheticMedians(
                                Map.of(new ClassChannel(2, 0), new SyntheticMedians.Median(-0.5, 7)), flag)));
        assertRoundTrips(topics.replies(MERCY), RoundReply.empty(2, 1));
        assertRoundTrips(
                topics.replies(MERCY),
                new RoundReply(
                        3,
                        1,
                        Optional.of(new SiteScore(
                                0.5,
                                0.75,
                                flag,
                                List.of(topics.run().classTable().name(2)))),
                        Optional.of(new RoundReply.Update(9, weights)),
                        OptionalLong.of(7),
                        flag,
                        !flag,
                        flag ? IntensityVerdict.MATCH : IntensityVerdict.MISMATCH));
    }

    @Property(tries = 100)
    void manifests(@ForAll("manifests") SiteManifest manifest) {
        assertRoundTrips(topics.sites(MERCY), manifest);
    }

    @Property(tries = 100)
    void masks(@ForAll("labels") LabelMap labels, @ForAll("ids") String id) {
        SharedMask mask = TestRun.mask(MERCY, id, labels);

        assertRoundTrips(topics.masks(MERCY), mask);
        assertRoundTrips(
                topics.masks(MERCY),
                new SharedMask(
                        MERCY,
                        id,
                        labels,
                        Optional.of(new SlicePosition(-9, 4, 2.5)),
                        Set.of(1),
                        Optional.of(LabelMap.generate(labels.height(), labels.width(), 2, p -> p % 2)),
                        FieldOfView.whole(labels.height(), labels.width()),
                        false,
                        List.of(PatientCount.MANY, new PatientCount(3, 2, 1)),
                        true));
    }

    @Property(tries = 10)
    void samplesOfARunWithBodyMasksHaveNoBodyClass(@ForAll("samples") SyntheticSample sample) {
        assertRoundTrips(new Topics("f", topics.run().with("image.body", true)).samples(), sample);
    }

    @Property(tries = 100)
    void batches(@ForAll("batches") SyntheticBatch message) {
        assertRoundTrips(topics.synthetic(MERCY), message);
    }

    @Property(tries = 50)
    void draftBatches(@ForAll("batches") SyntheticBatch plain, @ForAll("noise") List<NoiseLevel> noise) {
        var batch = new SyntheticBatch(plain.id(), plain.generatedBy(), plain.masks(), plain.images(), noise);

        assertRoundTrips(topics.synthetic(MERCY), batch);
        assertRoundTrips(withLargerDrafts.synthetic(MERCY), batch);
    }

    /** The site lacks the first channel, and has not labelled every seventh pixel. */
    @Property(tries = 20)
    void answersToDraftBatchesKeepTheirUnknownPixels(
            @ForAll("versions") GeneratorVersion generatedBy, @ForAll("images") FloatTensor denoised) {
        FloatTensor values = FloatTensor.generate(
                i -> i / 256 % 3 == 0 || i % 256 % 7 == 0 ? Float.NaN : denoised.at(i), denoised.shape());
        var answer = new SiteCorrection(
                new BatchId(MERCY, 3), generatedBy, values, new SiteReport(0, 0).withoutRealImages());

        SiteCorrection expected = EightBitGradient.rounded(answer);

        assertThat(sent(withLargerDrafts.gradients(MERCY), new PositionedAnswer(answer, 5)))
                .isEqualTo(new Decoded.Valid<>(new PositionedAnswer(expected, 5)));
        assertThat(IntStream.range(0, values.size()))
                .allMatch(i -> Float.isNaN(values.at(i))
                        ? Float.isNaN(expected.values().at(i))
                        : Math.abs(expected.values().at(i) - values.at(i)) < 1.01 / 127);
    }

    @Property(tries = 100)
    void gradients(
            @ForAll("versions") GeneratorVersion generatedBy,
            @ForAll("counts") long number,
            @ForAll("losses") double loss,
            @ForAll("images") FloatTensor values) {
        SiteCorrection gradient =
                new SiteCorrection(new BatchId(MERCY, number), generatedBy, values, new SiteReport(loss, -loss));

        for (SiteCorrection sent : List.of(gradient, gradient.withoutRealImages())) {
            assertThat(sent(topics.gradients(MERCY), new PositionedAnswer(sent, number)))
                    .isEqualTo(new Decoded.Valid<>(new PositionedAnswer(EightBitGradient.rounded(sent), number)));
        }
        assertRoundTrips(
                topics.gradients(MERCY), new PositionedAnswer(SiteRefusal.ofAll(MERCY, "€".repeat(500)), number));
    }

    @Property(tries = 100)
    void foldRecords(@ForAll("foldRecords") FoldRecord record) {
        assertRoundTrips(topics.journal(), record);
    }

    @Property(tries = 100)
    void samples(@ForAll("samples") SyntheticSample sample) {
        assertRoundTrips(topics.samples(), sample);
    }

    @Property(tries = 100)
    void deadLetters(@ForAll("ids") String word, @ForAll("counts") long number) {
        DeadLetter letter = new DeadLetter(
                "pilot.gradients.mercy",
                number,
                number % 3 == 0 ? Optional.of(MERCY) : Optional.empty(),
                new Rejection(Rejection.Kind.FAULTY, "has " + word));

        assertRoundTrips(topics.dead(), letter);
    }

    private <T> void assertRoundTrips(Topic<T> topic, T value) {
        assertThat(sent(topic, value)).isEqualTo(new Decoded.Valid<>(value));
    }

    private <T> Decoded<T> sent(Topic<T> topic, T value) {
        return registry.read(topic, registry.write(topic, value));
    }

    @Provide
    Arbitrary<String> ids() {
        return Arbitraries.strings()
                .withCharRange('!', '~')
                .withChars('é', 'ß')
                .ofMinLength(1)
                .ofMaxLength(200);
    }

    @Provide
    Arbitrary<Long> counts() {
        return Arbitraries.longs().between(0, Long.MAX_VALUE / 2);
    }

    @Provide
    Arbitrary<Double> losses() {
        return Arbitraries.doubles().between(-1e9, 1e9);
    }

    private static Arbitrary<Double> scores() {
        return Arbitraries.doubles().between(0, 1);
    }

    @Provide
    Arbitrary<GeneratorVersion> versions() {
        return Combinators.combine(Arbitraries.integers().greaterOrEqual(1), counts())
                .as(GeneratorVersion::new);
    }

    @Provide
    Arbitrary<LabelMap> labels() {
        return Arbitraries.bytes()
                .between((byte) 0, (byte) 2)
                .array(byte[].class)
                .ofSize(256)
                .map(labels -> LabelMap.adopt(16, 16, 3, labels));
    }

    @Provide
    Arbitrary<FloatTensor> images() {
        return Arbitraries.randoms().map(random -> {
            byte[] levels = new byte[8 * 3 * 256];
            random.nextBytes(levels);
            return EightBit.decode(levels, 8, 3, 16, 16);
        });
    }

    @Provide
    Arbitrary<List<NoiseLevel>> noise() {
        return Arbitraries.integers()
                .between(0, NoiseLevel.COUNT - 1)
                .map(NoiseLevel::new)
                .list()
                .ofSize(8);
    }

    /** The longest ids make the largest record. */
    @Provide
    Arbitrary<SyntheticBatch> batches() {
        return Combinators.combine(counts(), versions(), images(), Arbitraries.of("m", "€".repeat(200)))
                .as((sequence, version, images, id) -> new SyntheticBatch(
                        new BatchId(MERCY, sequence),
                        version,
                        IntStream.range(0, 8)
                                .mapToObj(i -> new MaskUse(id, i, 2 * i, 3 * i))
                                .toList(),
                        images));
    }

    @Provide
    Arbitrary<SiteManifest> manifests() {
        return Combinators.combine(
                        ids(),
                        Arbitraries.integers().between(1, 1000),
                        Arbitraries.of(ParticipationState.values())
                                .map(state -> new Participation(state, "reason of " + state)))
                .as((session, images, presence) -> new SiteManifest(
                        MERCY,
                        session,
                        presence,
                        images,
                        2 * images,
                        List.of(CopyCheckStatus.values()).get(images % 3),
                        images % 2 == 0,
                        100 * images));
    }

    @Provide
    Arbitrary<SyntheticSample> samples() {
        return Combinators.combine(
                        labels(), versions(), ids(), Arbitraries.integers().between(1, 1000))
                .as((labels, version, id, count) -> new SyntheticSample(
                        version,
                        id,
                        count - 1,
                        count,
                        count / 2,
                        labels,
                        EightBit.rounded(labels.oneHot()),
                        new SampleOrigin(
                                version.step(),
                                Collections.nCopies(count, new SiteShare(0.5, 0.25, 0.25, 0.5)),
                                count / 2,
                                count / 3,
                                List.of(new Withdrawal(version.step(), count % 2 == 0)),
                                count / 5,
                                new MaskComparison(
                                        List.of(new MaskComparison.Row(
                                                1,
                                                new MaskComparison.Summary(1, 2, 90, 4.5),
                                                new MaskComparison.Summary(0.9, 3, 80, 5.5),
                                                true,
                                                1.07)),
                                        true),
                                /* denoisers= */ 0,
                                List.of(1)),
                        FieldOfView.whole(labels.height(), labels.width())));
    }

    @Provide
    Arbitrary<FoldRecord> foldRecords() {
        return Combinators.combine(
                        versions(),
                        counts(),
                        ids(),
                        scores(),
                        Arbitraries.of(FoldRecord.Status.values()),
                        Arbitraries.of(Rejection.Kind.values()))
                .as((version, number, reason, weight, status, kind) -> new FoldRecord(
                        version,
                        List.of(new FoldRecord.Fold(
                                new BatchId(MERCY, number), number / 2, number / 3, weight, number, weight * 1e6)),
                        List.of(
                                new FoldRecord.Drop(new BatchId(MERCY, number), -1, new Rejection(kind, reason)),
                                new FoldRecord.Drop(new BatchId(MERCY, 0), number, new Rejection(kind, reason))),
                        List.of(new FoldRecord.MemberChange(
                                new SiteId("st-mary"),
                                status,
                                7,
                                List.of(CopyCheckStatus.values()).get((int) (number % 3)),
                                number,
                                number % 2 == 0,
                                300)),
                        List.of(new BatchId(MERCY, number), new BatchId(new SiteId("a"), 1)),
                        Map.of(MERCY, number, new SiteId("st-mary"), 0L),
                        ~number,
                        reason));
    }
}
