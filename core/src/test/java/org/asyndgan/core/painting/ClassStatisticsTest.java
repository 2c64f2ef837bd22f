package org.asyndgan.core.painting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import org.asyndgan.base.FloatTensor;
import org.asyndgan.imaging.dataset.TrainingSample;
import org.asyndgan.imaging.image.LabelMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ClassStatisticsTest {

    private final ClassStatistics.Accumulator site = new ClassStatistics.Accumulator(3, 2);

    @BeforeEach
    void addPatients() {
        site.add("a", sample(0, 0, 0.2f));
        site.add("b", sample(0, 0.5f, 0.5f, 0.5f, 0.5f));
        site.add("a", sample(1, 0.2f));
        site.add("b", sample(1, 0.8f));
    }

    @Test
    void weighsPatientsEquallyAndShrinksOnlyBetweenClasses() {
        ClassStatistics statistics = site.statistics();

        // The patients' means are 0.3 ± 0.2 in class 0, and 0.5 ± 0.3 in class 1.
        assertThat(statistics.mean(0, 1)).isCloseTo(-0.3, within(1e-6));
        assertThat(statistics.betweenPatients().at(0, 0)).isCloseTo(0.08, within(1e-6));
        assertThat(statistics.betweenPatients().at(0, 1)).isCloseTo(-0.08, within(1e-6));
        assertThat(statistics.betweenPatients().at(0, 2)).isCloseTo(0.12 * 2 / (2 + 3), within(1e-6));
        // Two of six pixels are 0.1 away from their patient's mean.
        assertThat(statistics.withinClass(0).at(0, 1)).isCloseTo(-0.02 / 6, within(1e-6));
    }

    @Test
    void ignoresAPatientInTheClassesThatTheyLack() {
        site.add("c", sample(0, 0.3f));

        ClassStatistics statistics = site.statistics();

        assertThat(statistics.patients(1)).isEqualTo(2);
        assertThat(statistics.mean(1, 0)).isCloseTo(0.5, within(1e-6));
        assertThat(statistics.betweenPatients().at(2, 2)).isCloseTo(0.18, within(1e-6));
    }

    @Test
    void takesOnlyMissingClassesFromAnotherSite() {
        var small = new ClassStatistics.Accumulator(3, 2);
        small.add("x", sample(0, -1));

        ClassStatistics completed = small.statistics().completedBy(site.statistics());

        assertThat(completed.mean(0, 0)).isEqualTo(-1);
        assertThat(completed.mean(1, 0)).isCloseTo(0.5, within(1e-6));
        assertThat(completed.betweenPatients().at(2, 2)).isCloseTo(0.18, within(1e-6));
        assertThat(completed.betweenPatients().at(2, 0)).isZero();
        assertThat(completed.patients(2)).isZero();
    }

    /** One row of pixels of class k. The second channel is the negative of the first. */
    static TrainingSample sample(int k, float... values) {
        int width = values.length;
        return new TrainingSample(
                FloatTensor.generate(i -> i < width ? values[i] : -values[i - width], 2, 1, width),
                LabelMap.generate(1, width, 3, p -> k));
    }
}
