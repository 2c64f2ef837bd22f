package org.asyndgan.lab.experiment;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.imaging.dataset.TrainingSample;
import org.asyndgan.imaging.image.LabelMap;
import org.junit.jupiter.api.Test;

class SliceDifferenceTest {

    @Test
    void isTheMeanAbsoluteChangeOfAVoxel() {
        LabelMap empty = LabelMap.generate(2, 2, 2, p -> 0);
        var volumes = List.of(List.of(
                new TrainingSample(FloatTensor.of(new float[] {-1, -1, 0, 1}, 1, 2, 2), empty),
                new TrainingSample(FloatTensor.of(new float[] {-1, -1, 1, 0}, 1, 2, 2), empty)));

        // Two of the four voxels change by 1.
        assertThat(SliceDifference.of(volumes)).isEqualTo(0.5);
    }
}
