package org.asyndgan.lab.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.Seed;
import org.asyndgan.discriminator.algorithm.LocalSite;
import org.asyndgan.discriminator.algorithm.gradient.RealSamples;
import org.asyndgan.discriminator.algorithm.outgoing.SharedMasks;
import org.asyndgan.discriminator.algorithm.secret.KeyedRandom;
import org.asyndgan.generator.algorithm.mask.MaskLibrary;
import org.asyndgan.imaging.image.Crop;
import org.asyndgan.imaging.image.Dihedral;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.TrainingSample;
import org.asyndgan.imaging.image.Unlabelled;
import org.asyndgan.imaging.prepared.SiteDataset;
import org.asyndgan.protocol.BatchId;
import org.asyndgan.protocol.GeneratorVersion;
import org.asyndgan.protocol.MaskUse;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SyntheticBatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PatchTest {

    private static final int SIZE = 256;
    private static final byte[] SECRET = new byte[16];
    private static final RunSettings RUN = RunSettings.DEFAULT.with(
            Map.of("image.size", SIZE, "image.patch", 16, "image.symmetry", "DIHEDRAL", "discriminator.width", 2));

    /** One pixel, at row 35, column 40. */
    private static final LabelMap LESION = LabelMap.generate(SIZE, SIZE, 2, p -> p == 9000 ? 1 : 0);

    @Test
    void theCentreAndTheSiteCutTheSamePatchInEveryOrientation() {
        Random random = new Random(1);
        LabelMap labels = LabelMap.generate(SIZE, SIZE, 2, p -> random.nextInt(2));
        SharedMasks site = site(labels, Unlabelled.NONE);
        MaskLibrary centre = centre(site);

        for (int flip = 0; flip < 8; flip++) {
            var use = new MaskUse(site.ids().get(0), flip, 3, 100);
            LabelMap patch = new Crop(3, 100, 16).of(new Dihedral(flip).of(labels));

            assertThat(centre.patch(site.site(), use)).isEqualTo(patch);
            assertThat(site.labels(use)).isEqualTo(patch);
            assertThat(site.sample(use)).isEqualTo(new TrainingSample(imageOf(patch), patch));
        }
    }

    @Test
    void halfOfTheRealAndOfTheSyntheticPatchesShowATinyLesion() {
        SharedMasks site = site(LESION, Unlabelled.NONE);

        for (List<TrainingSample> patches : List.of(real(site), synthetic(site))) {
            List<LabelMap> showing = patches.stream()
                    .map(TrainingSample::labels)
                    .filter(patch -> patch.histogram()[1] > 0)
                    .toList();
            // Half of 400, with a standard deviation of 10, at 16 x 16 possible offsets.
            assertThat(showing).hasSizeBetween(165, 235);
            assertThat(Set.copyOf(showing)).hasSizeGreaterThan(100);
        }
    }

    @Test
    void noPatchLiesWhollyInAnUnknownRegion() {
        LabelMap belowRow40 = LabelMap.generate(SIZE, SIZE, 2, p -> p / SIZE < 40 ? 0 : 1);
        SharedMasks site = site(LESION, new Unlabelled(Map.of(), belowRow40));

        for (List<TrainingSample> patches : List.of(real(site), synthetic(site))) {
            assertThat(patches)
                    .allMatch(patch -> patch.unlabelled().unknownPixels() < 16 * 16)
                    .filteredOn(patch -> patch.labels().histogram()[1] == 0)
                    .hasSizeBetween(150, 235);
        }
    }

    @Test
    void theCentreRepeatsItsChoiceAndCanSampleMorePatchesOfAMask() {
        SharedMasks site = site(LESION, Unlabelled.NONE);
        MaskLibrary centre = centre(site);
        var batch = new BatchId(site.site(), 7);
        MaskUse use = centre.choose(batch, 1).get(0);

        assertThat(centre(site).choose(batch, 1)).containsExactly(use);
        assertThat(IntStream.range(0, 4).mapToObj(i -> centre.withPatch(site.site(), use, new Seed(i))))
                .doesNotHaveDuplicates()
                .allMatch(other -> other.mask().equals(use.mask()) && other.flip() == use.flip());
    }

    @ParameterizedTest
    @CsvSource({"240, 240, true", "241, 0, false", "0, 241, false", "2147483647, 0, false"})
    void aSiteRefusesAPatchOutsideItsMask(int top, int left, boolean isInside) {
        SharedMasks masks = site(LESION, Unlabelled.NONE);
        var batch = new SyntheticBatch(
                new BatchId(masks.site(), 0),
                GeneratorVersion.INITIAL,
                List.of(new MaskUse(masks.ids().get(0), 5, top, left)),
                FloatTensor.generate(p -> 0, 1, 1, 16, 16));

        try (LocalSite site = LocalSite.of(RUN, masks, SECRET)) {
            assertThat(site.discriminator().accepts(batch)).isEqualTo(isInside);
        }
    }

    private static SharedMasks site(LabelMap labels, Unlabelled unlabelled) {
        var sample = new TrainingSample(imageOf(labels), labels, unlabelled);
        return SharedMasks.of(RUN, SiteDataset.of("mercy", RUN.dataset(), List.of(sample)), SECRET);
    }

    private static FloatTensor imageOf(LabelMap labels) {
        return FloatTensor.generate(p -> 2 * labels.at(p) - 1, 1, labels.height(), labels.width());
    }

    private static MaskLibrary centre(SharedMasks site) {
        MaskLibrary centre = new MaskLibrary(RUN);
        centre.add(site.all().get(0), 0);
        centre.freeze(site.site(), 1);
        return centre;
    }

    private static List<TrainingSample> real(SharedMasks site) {
        RealSamples samples = RealSamples.of(RUN, site, new KeyedRandom(SECRET));
        return IntStream.range(0, 400)
                .mapToObj(step -> samples.at(step).get(0).original())
                .toList();
    }

    /** The real samples at the places of the centre's patches. */
    private static List<TrainingSample> synthetic(SharedMasks site) {
        MaskLibrary centre = centre(site);
        return IntStream.range(0, 400)
                .mapToObj(i -> site.sample(
                        centre.choose(new BatchId(site.site(), i), 1).get(0)))
                .toList();
    }
}
