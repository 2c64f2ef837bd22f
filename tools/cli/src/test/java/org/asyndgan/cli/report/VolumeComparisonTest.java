package org.asyndgan.cli.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import java.util.stream.IntStream;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.LazyList;
import org.asyndgan.imaging.dataset.TrainingSample;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.protocol.RunSettings;
import org.junit.jupiter.api.Test;

class VolumeComparisonTest {

    @Test
    void leavesTheAirOutOfTheCorrelationOnRequest() {
        LabelMap empty = LabelMap.generate(2, 2, 2, p -> 0);
        var volumes = List.of(List.of(
                new TrainingSample(FloatTensor.of(new float[] {-1, -1, 0, 1}, 1, 2, 2), empty),
                new TrainingSample(FloatTensor.of(new float[] {-1, -1, 1, 0}, 1, 2, 2), empty)));

        // With the air: (2 - 1/4) / (3 - 1/4).
        assertThat(VolumeComparison.correlation(volumes, -2)).isCloseTo(7.0 / 11, within(1e-6));
        assertThat(VolumeComparison.correlation(volumes, -0.5f)).isCloseTo(-1, within(1e-6));
        // Two of the four voxels change by 1.
        assertThat(VolumeComparison.difference(volumes)).isEqualTo(0.5);
    }

    @Test
    void cutsThroughTheLabelsAtTheirTrueProportions() {
        // Slices are two pixels apart. The label is at row 1, column 5 of the last slice.
        RunSettings run = TestSamples.VOLUMES.with("image.sliceSpacing", 5.0);
        List<TrainingSample> volume = new LazyList<>(
                4,
                z -> new TrainingSample(
                        FloatTensor.zeros(2, 8, 8), LabelMap.generate(8, 8, 3, p -> z == 3 && p == 13 ? 1 : 0)));

        assertThat(new VolumeComparison(run, List.of(volume), List.of(volume)).planes(volume))
                .map(plane -> IntStream.range(0, 64)
                        .filter(p -> plane.labels().at(p) > 0)
                        .boxed()
                        .toList())
                .containsExactly(List.of(13), List.of(5, 13), List.of(1, 9));
    }
}
