package org.asyndgan.imaging.reference;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.IntToDoubleFunction;
import java.util.function.IntUnaryOperator;
import java.util.stream.Stream;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.imaging.dataset.TrainingSample;
import org.asyndgan.imaging.image.LabelMap;
import org.junit.jupiter.api.Test;

class TissueBandsTest {

    @Test
    void ranksAllSlicesOfAPatientTogetherInTheGivenChannel() {
        TrainingSample dark = row(p -> 1, p -> p / 100.0 - 0.5);
        TrainingSample bright = row(p -> 1, p -> p / 100.0);

        TissueBands bands = new TissueBands(Stream.of(dark, bright), 1);

        // Of 100 pixels, the bands end at 3, 8, 20, 45 and 72.
        assertThat(bands.divide(dark).labels().histogram()).containsExactly(0, 0, 0, 3, 5, 12, 25, 5, 0);
        assertThat(bands.divide(bright).labels().histogram()).containsExactly(0, 0, 0, 0, 0, 0, 0, 22, 28);
    }

    @Test
    void leavesLabelsTheRimAndAirInTheirClasses() {
        TrainingSample slice = row(p -> p == 0 ? 0 : p == 3 ? 2 : 1, p -> p == 6 ? -1 : 0);

        LabelMap divided = new TissueBands(Stream.of(slice), 1).divide(slice).labels();

        assertThat(divided.toArray()).startsWith(0, 1, 7, 2, 7, 1, 1, 1, 7);
    }

    @Test
    void findsNoBandsInAMissingChannel() {
        TrainingSample slice = row(p -> 1, p -> 0);

        assertThat(new TissueBands(Stream.of(slice), 0).divide(slice).labels().toArray())
                .containsOnly(1);
    }

    /** A row of 50 pixels whose first channel is missing. */
    private static TrainingSample row(IntUnaryOperator classes, IntToDoubleFunction values) {
        return new TrainingSample(
                FloatTensor.generate(i -> i < 50 ? -1 : values.applyAsDouble(i - 50), 2, 1, 50),
                LabelMap.generate(1, 50, 3, classes));
    }
}
