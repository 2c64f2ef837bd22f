package org.asyndgan.generator.algorithm.dataset;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.asyndgan.base.LazyList;
import org.asyndgan.base.PatientMinimum;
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

    private static List<SharedMask> volumes(SiteId site, int count, int depth, double spacing) {
        int patients = Math.min(count, PatientMinimum.COUNT);
        return new LazyList<>(
                count * depth,
                i -> new SharedMask(
                        site,
                        "m" + i,
                        MASK,
                        Optional.of(new SlicePosition(i / depth, i % depth, spacing)),
                        Set.of(),
                        Optional.empty(),
                        Collections.nCopies(2, new PatientCount(patients, patients, patients))));
    }
}
