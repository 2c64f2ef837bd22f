package org.asyndgan.generator.algorithm.dataset;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.asyndgan.base.LazyList;
import org.asyndgan.base.PatientMinimum;
import org.asyndgan.base.Seed;
import org.asyndgan.fixture.MaskOverlap;
import org.asyndgan.fixture.UnpaddedMasks;
import org.asyndgan.imaging.image.CaseMask;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.protocol.PatientCount;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SharedMask;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.protocol.SlicePosition;
import org.junit.jupiter.api.Test;

class DatasetPlanTest {

    private static final SiteId MERCY = new SiteId("mercy");
    private static final SiteId NORTH = new SiteId("north");
    private static final LabelMap MASK = LabelMap.generate(4, 4, 2, p -> p % 2);
    private static final RunSettings RUN = RunSettings.DEFAULT.with(Map.of(
            "image.plane", "AXIAL", "image.spacing", 1.0, "image.sliceSpacing", 2.0, "generator.realMasks", true));
    private static final RunSettings PICTURES = RunSettings.DEFAULT.with(
            Map.of("image.size", 64, "image.labels", List.of(0, 1, 2), "image.symmetry", "NONE"));

    @Test
    void givesEachSiteItsShareOfSlicesWhateverItsDepthAndSpacing() {
        DatasetPlan plan =
                DatasetPlan.of(RUN, Map.of(MERCY, volumes(MERCY, 2, 50, 4), NORTH, volumes(NORTH, 50, 2, 2)));

        // Each site has 100 masks, so 400 slices.
        assertThat(plan.masks().stream().collect(Collectors.groupingBy(CaseMask::depth, Collectors.counting())))
                .isEqualTo(Map.of(100, 4L, 2, 200L));
        assertThat(plan.warnings()).isEmpty();
    }

    @Test
    void doesNotTakeAllShapesFromAFewVolumes() {
        DatasetPlan plan = DatasetPlan.of(RUN, Map.of(MERCY, volumes(MERCY, 4, 5, 2), NORTH, volumes(NORTH, 80, 1, 2)));

        assertThat(plan.masks()).hasSize(400).allMatch(mask -> mask.depth() == 1);
        assertThat(plan.warnings()).singleElement().asString().contains("[north]", "unrelated slices");
    }

    @Test
    void dividesAVolumeThatAHostileSpacingMakesHuge() {
        DatasetPlan plan = DatasetPlan.of(RUN.with("image.size", 1024), Map.of(MERCY, volumes(MERCY, 1, 128, 1000)));

        assertThat(plan.masks()).map(CaseMask::depth).containsExactly(128, 128, 128, 128);
    }

    @Test
    void copiesNoneOfFivePatients() {
        List<SharedMask> real = organs(MERCY, 5, 0);

        DatasetPlan plan = DatasetPlan.of(PICTURES.with("generator.samples", 40), Map.of(MERCY, real));

        assertThat(plan.masks())
                .allSatisfy(mask ->
                        assertThat(real).allMatch(patient -> MaskOverlap.dice(patient.labels(), mask.slice(0)) < 0.95));
    }

    @Test
    void namesTheSiteWhoseMasksStopTheRun() {
        for (SiteId wrong : List.of(MERCY, NORTH)) {
            SiteId sound = wrong.equals(MERCY) ? NORTH : MERCY;
            List<SharedMask> speckled = new LazyList<>(
                    10,
                    i -> UnpaddedMasks.of(
                            wrong,
                            "m" + i,
                            LabelMap.generate(
                                    64,
                                    64,
                                    3,
                                    p -> new Seed(i)
                                                    .at(p / 128 * 32 + p % 64 / 2)
                                                    .random()
                                                    .nextInt(5)
                                            / 4)));

            assertThatThrownBy(() -> DatasetPlan.of(
                            PICTURES.with("generator.organs", List.of(1)),
                            Map.of(wrong, speckled, sound, organs(sound, 10, 0))))
                    .hasMessageContainingAll("ADG-312", "site " + wrong + " fit worst");
        }
    }

    /** The sample of templates misses the rare class, so one is replaced. */
    @Test
    void givesARareClassTheStyleOfTheSiteThatHasIt() {
        RunSettings run = PICTURES.with(Map.of("generator.samples", 4, "generator.realMasks", true));

        DatasetPlan plan = DatasetPlan.of(run, Map.of(MERCY, organs(MERCY, 20, 0), NORTH, organs(NORTH, 20, 1)));

        assertThat(plan.cases())
                .filteredOn(one -> one.mask().contains(2))
                .map(DatasetPlan.Case::style)
                .containsExactly(NORTH);
    }

    /** Lobed organs of varying position and size, of which the first few have a lesion. */
    private static List<SharedMask> organs(SiteId site, int count, int lesions) {
        return new LazyList<>(count, i -> {
            double[] random = new Seed(i).random().doubles(5, -1, 1).toArray();
            return UnpaddedMasks.of(site, "m" + i, LabelMap.generate(64, 64, 3, p -> {
                int row = p / 64;
                double y = (row - 32 + 6 * random[0]) / (17 + 3 * random[1]);
                double x = (p % 64 - 32 + 6 * random[2]) / (11 + 2 * random[3]);
                double radius = Math.hypot(y, x) + 0.1 * Math.cos(3 * Math.atan2(y, x) + 3 * random[4]);
                return i < lesions && radius < 0.3 ? 2 : radius < 1 ? 1 : 0;
            }));
        });
    }

    private static List<SharedMask> volumes(SiteId site, int count, int depth, double spacing) {
        int patients = Math.min(count, PatientMinimum.COUNT);
        return new LazyList<>(
                count * depth,
                i -> UnpaddedMasks.of(
                        site,
                        "m" + i,
                        MASK,
                        Optional.of(new SlicePosition(i / depth, i % depth, spacing)),
                        Set.of(),
                        Optional.empty(),
                        Collections.nCopies(2, new PatientCount(patients, patients, patients))));
    }
}
