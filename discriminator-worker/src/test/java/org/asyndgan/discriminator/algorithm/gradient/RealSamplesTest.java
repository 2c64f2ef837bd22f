package org.asyndgan.discriminator.algorithm.gradient;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.discriminator.algorithm.outgoing.SharedMasks;
import org.asyndgan.discriminator.algorithm.secret.KeyedRandom;
import org.asyndgan.discriminator.algorithm.secret.SimulatedSecret;
import org.asyndgan.fixture.TinySites;
import org.asyndgan.imaging.labels.ClassTable;
import org.asyndgan.imaging.layout.SiteFolder;
import org.asyndgan.imaging.prepared.Preparation;
import org.asyndgan.imaging.prepared.SiteDataset;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SharedMask;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RealSamplesTest {

    private SharedMasks masks;

    @BeforeEach
    void openSite(@TempDir Path root) {
        masks = new TinySite(root).masks;
    }

    @Test
    void followFromTheStepAndTheSecret() {
        RealSamples other = RealSamples.of(
                TinySite.RUN.with("batchSize", 12), masks, new KeyedRandom(SimulatedSecret.of(1, TinySite.MERCY)));

        assertThat(images(own(12).at(4)))
                .isEqualTo(images(own(12).at(4)))
                .isNotEqualTo(images(own(12).at(5)))
                .isNotEqualTo(images(other.at(4)));
    }

    @Test
    void samplesWithoutReplacementIfTheSiteIsLargeEnough() {
        assertThat(images(own(masks.count()).at(0))).doesNotHaveDuplicates();
        assertThat(own(masks.count() + 2).at(0)).hasSize(masks.count() + 2);
    }

    /** n masks, 2 per step, 1000 steps: each is used 2000 / n times, within five standard deviations. */
    @Test
    void samplesUniformly() {
        RealSamples own = own(2);
        Map<FloatTensor, Integer> counts = new HashMap<>();
        for (long step = 0; step < 1000; step++) {
            images(own.at(step)).forEach(image -> counts.merge(image, 1, Integer::sum));
        }

        assertThat(counts).hasSize(masks.count());
        double expected = 2000.0 / masks.count();
        counts.values()
                .forEach(count -> assertThat((double) count).isCloseTo(expected, within(5 * Math.sqrt(expected))));
    }

    @Test
    void areShownInEverySymmetryOfTheRun() {
        RunSettings run = TinySite.RUN.with(Map.of("batchSize", 64, "image.symmetry", "MIRROR"));

        assertThat(Set.copyOf(images(RealSamples.of(run, masks, TinySite.RANDOM).at(0))))
                .hasSize(2 * masks.count());
    }

    @Test
    void cropsFollowFromTheSecret(@TempDir Path root) {
        RunSettings run = TinySite.RUN.with(Map.of("image.loadSize", 16, "image.fit", "CROP", "image.views", 4));
        SiteDataset dataset = Preparation.of(
                        SiteFolder.open(TinySites.in(root, "mercy").get(0)),
                        new ClassTable(List.of(0, 255)),
                        run.dataset())
                .onHeap();

        assertThat(Stream.of(7, 7, 8)
                        .map(secret -> SharedMasks.of(run, dataset, SimulatedSecret.of(secret, TinySite.MERCY)))
                        .map(shared ->
                                shared.all().stream().map(SharedMask::labels).collect(Collectors.toSet()))
                        .distinct())
                .hasSize(2);
    }

    private RealSamples own(int batchSize) {
        return RealSamples.of(TinySite.RUN.with("batchSize", batchSize), masks, TinySite.RANDOM);
    }

    private static List<FloatTensor> images(List<AugmentedSample> samples) {
        return samples.stream().map(sample -> sample.applied().image()).toList();
    }
}
