package org.asyndgan.generator.algorithm.folding;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.asyndgan.generator.algorithm.folding.CentralGeneratorTest.FIRST;
import static org.asyndgan.generator.algorithm.folding.CentralGeneratorTest.MERCY;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.nn.network.Network;
import org.asyndgan.protocol.ClassStatistics;
import org.asyndgan.protocol.CopyCheckStatus;
import org.asyndgan.protocol.FoldRecord;
import org.asyndgan.protocol.FoldRecord.MemberChange;
import org.asyndgan.protocol.FoldRecord.Status;
import org.asyndgan.protocol.GeneratorVersion;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SharedMask;
import org.asyndgan.protocol.SiteGradient;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.protocol.SiteReport;
import org.asyndgan.runtime.checkpoint.StateJson;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The default generator, whose untrained images are close to its paintings. Mercy withholds its statistics. */
class PaintingGeneratorTest {

    private static final SiteId NORTH = new SiteId("north");
    private static final SiteId SOUTH = new SiteId("south");
    private static final LabelMap MASK = LabelMap.generate(8, 8, 2, p -> 1);
    private static final RunSettings RUN = RunSettings.DEFAULT.with(Map.of("image.size", 8, "generator.width", 4));

    private final Network network = CentralGenerator.network(RUN);
    private final CentralGenerator generator = started(network);

    @AfterEach
    void close() {
        network.close();
    }

    @Test
    void borrowsStatisticsOnlyFromSitesThatStillConsent() {
        join(generator, NORTH, 0.7f);
        join(generator, SOUTH, -0.7f);
        assertThat(pixel(MERCY)).isCloseTo(0.7f, within(0.1f));

        generator.apply(CentralGeneratorTest.changing(NORTH, Status.WITHDRAWN, 1));
        generator.apply(CentralGeneratorTest.changing(SOUTH, Status.LEFT, 1));

        assertThat(pixel(MERCY)).isCloseTo(-0.7f, within(0.1f));
    }

    @Test
    void aSiteWithoutBodyMasksBorrowsNothingFromOneWithThem() {
        RunSettings withBodies = RUN.with("image.body", true);
        join(generator, NORTH, 0.7f);

        assertThat(generator
                        .state()
                        .painter(withBodies, MERCY, false)
                        .fallback()
                        .entries())
                .isEmpty();
        assertThat(generator.state().painter(withBodies, MERCY, true).fallback().entries())
                .hasSize(1);
    }

    @Test
    void keepsASitesFirstStatisticsAlsoInSnapshots() {
        join(generator, NORTH, 0.7f);
        join(generator, SOUTH, -0.7f);
        join(generator, SOUTH, 0);

        assertThat(pixel(SOUTH)).isCloseTo(-0.7f, within(0.1f));
        assertThat(StateJson.read(StateJson.write(generator.state()), RunState.class))
                .isEqualTo(generator.state());
    }

    @Test
    void replaysExactlyIfBorrowedStatisticsChangeWhileABatchIsOpen() {
        try (Network other = CentralGenerator.network(RUN)) {
            CentralGenerator replaying = started(other);
            generator.generate(List.of(FIRST));
            join(generator, NORTH, 0.7f);
            join(replaying, NORTH, 0.7f);

            assertThat(generator.apply(fold(1))).isEqualTo(replaying.apply(fold(1)));
        }
    }

    @Test
    void appliesItsOwnLossAlthoughTheSitesGradientIsZero() {
        long before = generator.checksum();

        assertThat(generator.apply(fold(0)).checksum()).isNotEqualTo(before);
    }

    private float pixel(SiteId style) {
        return generator.sample(List.of(MASK), style, new long[] {1}).at(27);
    }

    private static CentralGenerator started(Network network) {
        CentralGenerator generator = CentralGenerator.of(RUN, network);
        generator.masks().add(new SharedMask(MERCY, "m", MASK), 0);
        generator.apply(CentralGeneratorTest.joining(MERCY, 1, FIRST));
        return generator;
    }

    private static void join(CentralGenerator generator, SiteId site, float mean) {
        List<Float> none = List.of(0f);
        var statistics = new ClassStatistics(List.of(new ClassStatistics.Entry(1, 0, mean, none, none, none, 0)));
        var change = new MemberChange(site, Status.JOINED, 1, CopyCheckStatus.OFF, Optional.empty(), 1, statistics);
        var record =
                new FoldRecord(GeneratorVersion.INITIAL, List.of(), List.of(), List.of(change), List.of(), Map.of(), 0);
        generator.masks().add(new SharedMask(site, "m", MASK), 0);
        generator.apply(new FoldStep(record, Map.of()));
    }

    private static FoldStep fold(float value) {
        var gradient = new SiteGradient(
                FIRST,
                GeneratorVersion.INITIAL,
                FloatTensor.generate(i -> value, 1, 1, 8, 8),
                new SiteReport(0, 0, 0, 0, 1, 1));
        return new FoldStep(CentralGeneratorTest.fold(FIRST, 1, 1, 0).record(), Map.of(FIRST, gradient));
    }
}
