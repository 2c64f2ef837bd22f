package org.asyndgan.runs.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.LazyList;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.TrainingSample;
import org.junit.jupiter.api.Test;

class SectionsTest {

    @Test
    void cutsAVolumeThroughItsLabelAndRepeatsThickSlices() {
        // The digits of a voxel's value are its slice, row and column. Only voxel 0, 0, 2 has a label.
        List<TrainingSample> volume = new LazyList<>(
                2,
                z -> new TrainingSample(
                        FloatTensor.generate(p -> 100 * z + 10 * Math.floorDiv(p, 3) + p % 3, 1, 3, 3),
                        LabelMap.generate(3, 3, 2, p -> z == 0 && p == 2 ? 1 : 0)));

        List<TrainingSample> planes =
                Sections.of(volume, volume.stream().map(TrainingSample::labels).toList(), 2);

        assertThat(planes.get(0).image()).isEqualTo(volume.get(0).image());
        assertThat(planes.get(1).image().toArray()).containsExactly(100, 101, 102, 100, 101, 102, 0, 1, 2, 0, 1, 2);
        assertThat(planes.get(2).image().toArray()).containsExactly(102, 112, 122, 102, 112, 122, 2, 12, 22, 2, 12, 22);
        assertThat(planes.get(2).labels().toArray()).containsExactly(0, 0, 0, 0, 0, 0, 1, 0, 0, 1, 0, 0);
    }
}
