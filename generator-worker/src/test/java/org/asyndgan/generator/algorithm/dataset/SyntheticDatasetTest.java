package org.asyndgan.generator.algorithm.dataset;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.Seed;
import org.asyndgan.fixture.LinearNetwork;
import org.asyndgan.fixture.Momentum;
import org.asyndgan.fixture.UnpaddedMasks;
import org.asyndgan.fixture.WatchedNetwork;
import org.asyndgan.generator.algorithm.folding.CentralGenerator;
import org.asyndgan.generator.algorithm.folding.CentralGeneratorTest;
import org.asyndgan.generator.algorithm.folding.FoldStep;
import org.asyndgan.generator.algorithm.image.SiteCode;
import org.asyndgan.imaging.image.EightBit;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.mask.MaskComparison;
import org.asyndgan.nn.network.Network;
import org.asyndgan.protocol.CopyCheckStatus;
import org.asyndgan.protocol.FoldRecord;
import org.asyndgan.protocol.GeneratorVersion;
import org.asyndgan.protocol.PatientCount;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SampleOrigin;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.protocol.SiteShare;
import org.asyndgan.protocol.SlicePosition;
import org.asyndgan.protocol.SyntheticSample;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Mercy has the masks 0, 1 and 2, north has mask 3; each is one pixel of that class. */
class SyntheticDatasetTest {

    private static final SiteId MERCY = new SiteId("mercy");
    private static final SiteId NORTH = new SiteId("north");

    /** Three records change members, and no step follows. */
    private static final int REVISION = 3;

    /** A weight of the {@link LinearNetwork}, which doubles its output for an odd seed. */
    private static final float NEARLY_BLACK = -0.9f;

    private static final List<SiteShare> EQUAL_SHARES = Collections.nCopies(2, new SiteShare(0.5, 0, 0, 0.5));

    private final List<String> generated = new ArrayList<>();
    private final List<FoldRecord.MemberChange> memberChanges = new ArrayList<>();
    private RunSettings base = LinearNetwork.RUN;
    private int resumedAt;

    @Test
    void usesEveryMaskOnceInTheStyleOfItsSite() {
        assertThat(publishSamples(0)).extracting(List::size).containsExactly(4);

        assertThat(generated).containsExactlyInAnyOrder("0 as mercy", "1 as mercy", "2 as mercy", "3 as north");
    }

    @Test
    void generatesNoEarlierGroupAgainWhenItResumes() {
        List<List<SyntheticSample>> undisturbed = publishSamples(20);
        generated.clear();
        resumedAt = 15;

        assertThat(publishSamples(20)).isEqualTo(undisturbed.subList(1, 3));
        assertThat(generated).hasSize(12);
    }

    @Test
    void resumesInTheMiddleOfAVolume() {
        RunSettings run = LinearNetwork.RUN
                .with(Map.of("image.plane", "AXIAL", "image.spacing", 1.0, "image.sliceSpacing", 2.0))
                .with(Map.of("generator.siteCode", 0, "generator.realMasks", true, "generator.samples", 20));
        Network network = new LinearNetwork(2, 1, 0.1f, 0.5f);
        var generator = new CentralGenerator(run, network, new Momentum(network.parameters()));
        for (int i = 0; i < 20; i++) {
            LabelMap labels = LabelMap.of(1, 1, 2, new byte[] {(byte) (i % 3 == 0 ? 1 : 0)});
            var position = Optional.of(new SlicePosition(i / 5, i % 5, 2));
            List<PatientCount> patients = Collections.nCopies(2, PatientCount.MANY);
            generator
                    .masks()
                    .add(UnpaddedMasks.of(MERCY, "m" + i, labels, position, Set.of(), Optional.empty(), patients), i);
        }
        generator.apply(CentralGeneratorTest.joining(MERCY, 20));
        List<SyntheticSample> all = new ArrayList<>();
        datasetOf(generator).samples(0, all::addAll);
        assertThat(all.get(8).slice()).isEqualTo(3);

        for (int from = 0; from < all.size(); from++) {
            List<SyntheticSample> rest = new ArrayList<>();
            datasetOf(generator).samples(from, rest::addAll);
            assertThat(rest).isEqualTo(all.subList(from / 8 * 8, all.size()));
        }
    }

    @Test
    void repeatsMasksOnlyInTheStyleOfTheirSite() {
        assertThat(publishSamples(12).stream().flatMap(List::stream).map(SyntheticSample::index))
                .containsExactly(0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11);

        assertThat(generated.subList(0, 3)).containsExactlyInAnyOrder("0 as mercy", "1 as mercy", "2 as mercy");
        assertThat(generated.subList(3, 9)).containsOnly("0 as mercy", "1 as mercy", "2 as mercy");
        assertThat(generated.subList(9, 12)).containsOnly("3 as north");
    }

    @Test
    void mixesTheSitesByTheirSharesAndNotByTheirMasks() {
        memberChanges.add(new FoldRecord.MemberChange(
                MERCY, FoldRecord.Status.LEFT, 1, CopyCheckStatus.OFF, 3, /* hasDenoiser= */ false, 0));

        publishSamples(0);

        assertThat(generated).hasSize(4).filteredOn("3 as north"::equals).hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"SUSPENDED", "REVOKED"})
    void hasNeitherMasksNorStyleOfAnExcludedSite(FoldRecord.Status status) {
        memberChanges.add(
                new FoldRecord.MemberChange(MERCY, status, 3, CopyCheckStatus.OFF, 3, /* hasDenoiser= */ false, 0));

        SampleOrigin origin = publishSamples(3).get(0).get(0).origin();

        assertThat(generated).containsExactly("3 as north", "3 as north", "3 as north");
        assertThat(origin.shares()).containsExactly(new SiteShare(0.75, 0, 0, 0), new SiteShare(0.25, 0, 0, 1));
    }

    @Test
    void describesTheSitesInTheOrigin() {
        join(MERCY);
        join(NORTH);

        assertThat(publishSamples(0).get(0).get(0).origin())
                .isEqualTo(new SampleOrigin(
                        1,
                        EQUAL_SHARES,
                        0,
                        0,
                        List.of(),
                        REVISION,
                        MaskComparison.NONE,
                        /* denoisers= */ 0,
                        List.of()));
    }

    @Test
    void countsTheSitesByTheResultOfTheirCopyCheck() {
        join(MERCY);
        memberChanges.add(new FoldRecord.MemberChange(
                NORTH, FoldRecord.Status.JOINED, 1, CopyCheckStatus.NO_ALARM, 1, /* hasDenoiser= */ false, 0));
        assertThat(publishSamples(0).get(0).get(0).origin())
                .isEqualTo(new SampleOrigin(
                        1,
                        EQUAL_SHARES,
                        1,
                        0,
                        List.of(),
                        REVISION,
                        MaskComparison.NONE,
                        /* denoisers= */ 0,
                        List.of()));

        memberChanges.add(new FoldRecord.MemberChange(
                NORTH, FoldRecord.Status.LEFT, 1, CopyCheckStatus.ALARM, 1, /* hasDenoiser= */ false, 0));
        assertThat(publishSamples(0).get(0).get(0).origin())
                .isEqualTo(new SampleOrigin(
                        1,
                        EQUAL_SHARES,
                        0,
                        1,
                        List.of(),
                        REVISION,
                        MaskComparison.NONE,
                        /* denoisers= */ 0,
                        List.of()));
    }

    @Test
    void publishesNoBodyClassAndACleanBackground() {
        assertThat(samplesOfARunWithBodies(new byte[] {0, 1, 2})).isNotEmpty().allSatisfy(sample -> {
            boolean isMirrored = sample.labels().at(0) == 1;
            assertThat(sample.labels())
                    .isEqualTo(LabelMap.of(1, 3, 2, isMirrored ? new byte[] {1, 0, 0} : new byte[] {0, 0, 1}));
            assertThat(sample.image().at(isMirrored ? 2 : 0)).isEqualTo(-1);
            assertThat(sample.image().at(1)).isIn(inEightBits(NEARLY_BLACK), inEightBits(2 * NEARLY_BLACK));
        });
    }

    /** Without a body, the background includes dark tissue such as the lungs. */
    @Test
    void keepsTheDarkPixelsOfASiteThatWithholdsBodies() {
        assertThat(samplesOfARunWithBodies(new byte[] {0, 0, 2}))
                .isNotEmpty()
                .allSatisfy(sample -> assertThat(sample.image().at(1))
                        .isIn(inEightBits(NEARLY_BLACK), inEightBits(2 * NEARLY_BLACK)));
    }

    private static float inEightBits(float value) {
        return EightBit.rounded(FloatTensor.generate(i -> value, 1)).at(0);
    }

    private List<SyntheticSample> samplesOfARunWithBodies(byte[] mask) {
        RunSettings run = LinearNetwork.RUN.with(
                Map.of("image.body", true, "generator.siteCode", 0, "generator.realMasks", true));
        // The generator paints the background and the body nearly black, and the lesion bright.
        Network network = new LinearNetwork(3, 1, NEARLY_BLACK, NEARLY_BLACK, 0.5f);
        var generator = new CentralGenerator(run, network, new Momentum(network.parameters()));
        generator.masks().add(UnpaddedMasks.of(MERCY, "m", LabelMap.of(1, 3, 3, mask)), 0);
        generator.apply(CentralGeneratorTest.joining(MERCY, 1));
        List<SyntheticSample> samples = new ArrayList<>();
        datasetOf(generator).samples(0, samples::addAll);
        return samples;
    }

    /** Each mask is a random pattern. Those of the revoked site are the only ones with class 2. */
    @Test
    void publishesByDefaultNoRealMaskAndNoPartOfARevokedSite() {
        RunSettings run = LinearNetwork.RUN
                .with(Map.of(
                        "image.size",
                        16,
                        "image.labels",
                        List.of(0, 1, 2),
                        "generator.siteCode",
                        0,
                        "generator.samples",
                        50))
                .with("generator.realMasks", false);
        Network network = new LinearNetwork(3, 1, 0, 0, 0);
        var generator = new CentralGenerator(run, network, new Momentum(network.parameters()));
        SplittableRandom random = new SplittableRandom(1);
        List<LabelMap> real = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            int k = 1 + i % 2;
            LabelMap mask = LabelMap.generate(16, 16, 3, p -> random.nextInt(5) == 0 ? k : 0);
            generator.masks().add(UnpaddedMasks.of(k == 1 ? MERCY : NORTH, "m" + i, mask), i / 2);
            run.image().symmetry().symmetries().forEach(flip -> real.add(flip.of(mask)));
        }
        generator.apply(CentralGeneratorTest.joining(MERCY, 10));
        generator.apply(CentralGeneratorTest.joining(NORTH, 10));
        generator.apply(CentralGeneratorTest.changing(NORTH, FoldRecord.Status.REVOKED, 10));
        List<SyntheticSample> samples = new ArrayList<>();

        datasetOf(generator).samples(0, samples::addAll);

        assertThat(samples)
                .extracting(SyntheticSample::labels)
                .hasSize(50)
                .doesNotHaveDuplicates()
                .doesNotContainAnyElementsOf(real)
                .allMatch(mask -> mask.histogram()[1] > 0 && mask.histogram()[2] == 0);
    }

    @Test
    void warnsOfAClassThatOnlyARevokedSiteHas() {
        RunSettings run = LinearNetwork.RUN.with("generator.siteCode", 0);
        Network network = new LinearNetwork(2, 1, 0, 0);
        var generator = new CentralGenerator(run, network, new Momentum(network.parameters()));
        LabelMap healthy = LabelMap.of(1, 1, 2, new byte[1]);
        List<PatientCount> counts = List.of(PatientCount.MANY, PatientCount.NONE);
        generator
                .masks()
                .add(UnpaddedMasks.of(MERCY, "m", healthy, Optional.empty(), Set.of(), Optional.empty(), counts), 0);
        generator.masks().add(UnpaddedMasks.of(NORTH, "m", healthy.mapped(k -> 1)), 0);
        generator.apply(CentralGeneratorTest.joining(MERCY, 1));
        generator.apply(CentralGeneratorTest.joining(NORTH, 1));
        assertThat(datasetOf(generator).warnings()).isEmpty();

        generator.apply(CentralGeneratorTest.changing(NORTH, FoldRecord.Status.REVOKED, 1));

        assertThat(datasetOf(generator).warnings())
                .singleElement()
                .asString()
                .contains("lacks class " + run.className(1));
    }

    private static SyntheticDataset datasetOf(CentralGenerator generator) {
        return new SyntheticDataset(
                generator, new DatasetPlanner(generator.run(), generator.masks(), MaskProgress.NONE));
    }

    private void join(SiteId site) {
        memberChanges.add(new FoldRecord.MemberChange(
                site, FoldRecord.Status.JOINED, 1, CopyCheckStatus.OFF, 1, /* hasDenoiser= */ false, 0));
    }

    private List<List<SyntheticSample>> publishSamples(int count) {
        RunSettings run =
                base.with(Map.of("generator.siteCode", 1, "generator.samples", count, "generator.realMasks", true));
        Network network = new WatchedNetwork(new LinearNetwork(8, 1, new float[8]), this::note);
        CentralGenerator generator = new CentralGenerator(run, network, new Momentum(network.parameters()));
        for (byte i = 0; i < 4; i++) {
            generator
                    .masks()
                    .add(UnpaddedMasks.of(i < 3 ? MERCY : NORTH, "m" + i, LabelMap.of(1, 1, 4, new byte[] {i})), i % 3);
        }
        generator.apply(CentralGeneratorTest.joining(MERCY, 3));
        generator.apply(CentralGeneratorTest.joining(NORTH, 1));
        List<List<SyntheticSample>> passes = new ArrayList<>();
        var promised =
                new FoldRecord(GeneratorVersion.INITIAL, List.of(), List.of(), memberChanges, List.of(), Map.of(), 0);
        generator.apply(new FoldStep(promised, Map.of()));
        datasetOf(generator).samples(resumedAt, passes::add);
        return passes;
    }

    /** A row is the one-hot mask, then the same times the site's code. */
    private void note(FloatTensor input) {
        float ofMercy = new SiteCode(new Seed(1), 1).of(MERCY)[0];
        for (int at = 0; at < input.size(); at++) {
            if (at % 8 < 4 && input.at(at) == 1) {
                generated.add(at % 8 + " as " + (input.at(at + 4) == ofMercy ? MERCY : NORTH));
            }
        }
    }
}
