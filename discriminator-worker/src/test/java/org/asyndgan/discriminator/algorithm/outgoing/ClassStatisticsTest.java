package org.asyndgan.discriminator.algorithm.outgoing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.within;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.imaging.dataset.TrainingSample;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.protocol.ClassStatistics;
import org.asyndgan.protocol.ClassStatistics.Entry;
import org.junit.jupiter.api.Test;

class ClassStatisticsTest {

    private final StatisticsEstimator site = new StatisticsEstimator(3, 2);

    @Test
    void weighsPatientsEquallyAndKeepsTheCorrelationOfClasses() {
        addFivePatients(site, 0);

        ClassStatistics statistics = site.estimate(channel -> true);

        // The patients' means are 0, 0.1, … 0.4 in class 0, with standard deviation 0.158, and -2 times that in class
        // 1.
        assertThat(statistics.find(0, 0))
                .contains(new Entry(0, 0, 0.2f, List.of(-0.158f, 0f), List.of(0f, 0f), List.of(0.1f, 0f), 0));
        assertThat(statistics.find(1, 1))
                .contains(new Entry(1, 1, 0.4f, List.of(-0.316f, 0f), List.of(0f, 0f), List.of(0f, 0f), 0));
    }

    @Test
    void revealsNothingOfAClassThatFourPatientsHave() {
        var without = new StatisticsEstimator(3, 2);
        addFivePatients(without, 0);
        addFivePatients(site, 4);

        assertThat(site.estimate(channel -> true)).isEqualTo(without.estimate(channel -> true));
        addFivePatients(site, 1);
        assertThat(site.estimate(channel -> true).find(2, 0)).isPresent();
    }

    @Test
    void measuresTheCorrelationOfNearbyPixels() {
        for (int patient = 0; patient < 8; patient++) {
            site.addPatient(() -> Stream.of(sample(0, 0, 0, 0, 0, 1, 1, 1, 1)));
        }

        // Six pairs agree and one does not, each with weight 1/8: 8 · (5/8) / (8 · 7/8 + 1).
        assertThat(site.estimate(channel -> true).find(0, 0).orElseThrow().coarseness())
                .isCloseTo(0.625f, within(0.002f));
    }

    @Test
    void withholdsACorrelationThatOnlyOnePatientIsLargeEnoughFor() {
        site.addPatient(() -> Stream.of(sample(0, 0, 0, 0, 0, 1, 1, 1, 1)));
        for (int patient = 0; patient < 4; patient++) {
            site.addPatient(Collections.nCopies(4, sample(0, 0))::stream);
        }

        assertThat(site.estimate(channel -> true).find(0, 0).orElseThrow().coarseness())
                .isZero();
    }

    @Test
    void takesOnlyMissingChannelsFromAnotherSite() {
        addFivePatients(site, 0);
        var other = new ClassStatistics(List.of(entry(0, 1, 0), entry(1, 1, 0)));

        assertThat(site.estimate(channel -> channel == 0).completedBy(other).entries())
                .extracting(Entry::mean)
                .containsExactly(0.2f, 1f, -0.4f);
    }

    @Test
    void rejectsInvalidValuesAndShapes() {
        var valid = new ClassStatistics(List.of(entry(1, 1, 2)));
        valid.requireShape(1, 2);

        assertThatIllegalArgumentException().isThrownBy(() -> entry(0, Float.NaN, 0));
        assertThatIllegalArgumentException().isThrownBy(() -> entry(0, 0, Float.NaN));
        assertThatIllegalArgumentException().isThrownBy(() -> entry(0, 0, 3));
        assertThatIllegalArgumentException().isThrownBy(() -> entry(2, 0, 0));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new ClassStatistics(List.of(entry(0, 0, 0), entry(0, 1, 0))));
        assertThatIllegalArgumentException().isThrownBy(() -> valid.requireShape(0, 2));
        assertThatIllegalArgumentException().isThrownBy(() -> valid.requireShape(1, 3));
    }

    private static Entry entry(int channel, float mean, float loading) {
        return new Entry(0, channel, mean, List.of(0f, 0f), List.of(0f, loading), List.of(0f, 0f), 0);
    }

    /** Patient i has i + 1 slices of class 0. */
    private static void addFivePatients(StatisticsEstimator estimator, int withClass2) {
        for (int i = 0; i < 5; i++) {
            float m = 0.1f * i;
            var samples =
                    new ArrayList<>(Collections.nCopies(i + 1, sample(0, m - 0.1f, m + 0.1f, m - 0.1f, m + 0.1f)));
            samples.add(sample(1, -2 * m, -2 * m, -2 * m, -2 * m));
            if (i < withClass2) {
                samples.addAll(Collections.nCopies(9, sample(2, m * m)));
            }
            estimator.addPatient(samples::stream);
        }
    }

    /** One row of pixels of class k. The second channel is the negative of the first. */
    private static TrainingSample sample(int k, float... values) {
        int width = values.length;
        return new TrainingSample(
                FloatTensor.generate(i -> i < width ? values[i] : -values[i - width], 2, 1, width),
                LabelMap.generate(1, width, 3, p -> k));
    }
}
