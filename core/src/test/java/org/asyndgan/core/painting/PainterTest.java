package org.asyndgan.core.painting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.asyndgan.core.painting.ClassStatisticsTest.sample;

import java.util.stream.IntStream;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.Seed;
import org.asyndgan.imaging.dataset.TrainingSample;
import org.asyndgan.imaging.image.LabelMap;
import org.junit.jupiter.api.Test;

class PainterTest {

    private static final LabelMap HALVES = LabelMap.generate(24, 32, 3, p -> p % 32 / 16);

    @Test
    void dependsOnlyOnTheSeed() {
        assertThat(painter(0.1f).paint(HALVES, new Seed(1)))
                .isEqualTo(painter(0.1f).paint(HALVES, new Seed(1)))
                .isNotEqualTo(painter(0.1f).paint(HALVES, new Seed(2)));
    }

    @Test
    void variesTheClassMeansLikeThePatients() {
        ClassStatistics found = measure(painter(0), 1, 10_000);

        assertThat(found.mean(1, 0)).isCloseTo(0.4, within(0.005));
        assertThat(found.betweenPatients().at(2, 3)).isCloseTo(-0.02, within(0.001));
    }

    @Test
    void addsTextureWithTheCovarianceOfTheClassAlthoughItIsSingular() {
        ClassStatistics found = measure(painter(0.05f), 64, 10);

        assertThat(found.withinClass(1).at(0, 0)).isCloseTo(0.0025, within(0.0004));
        assertThat(found.withinClass(1).at(0, 1))
                .isCloseTo(-found.withinClass(1).at(0, 0), within(1e-6));
    }

    @Test
    void softensOnlyThePixelsAtABorderAndUnevenly() {
        FloatTensor image = painter(0).paint(HALVES, new Seed(1)).image();

        assertThat(image.at(14)).isEqualTo(-0.5f);
        assertThat(image.at(17)).isEqualTo(image.at(31));
        assertThat(image.at(5 * 32 + 15)).isStrictlyBetween(-0.5f, image.at(31)).isNotEqualTo(image.at(15 * 32 + 15));
    }

    @Test
    void clipsToTheRangeOfImages() {
        FloatTensor image = painter(0.5f).paint(HALVES, new Seed(1)).image();

        assertThat(IntStream.range(0, image.size())
                        .mapToDouble(i -> Math.abs(image.at(i)))
                        .max())
                .hasValue(1);
    }

    private static ClassStatistics measure(Painter painter, int side, int paintings) {
        LabelMap mask = LabelMap.generate(side, side, 3, p -> 1);
        var measured = new ClassStatistics.Accumulator(3, 2);
        for (int i = 0; i < paintings; i++) {
            measured.add(
                    "p" + i, new TrainingSample(painter.paint(mask, new Seed(i)).image(), mask));
        }
        return measured.statistics();
    }

    /** Class 0 is -0.5. Class 1 is 0.3 in one patient and 0.5 in another, with this standard deviation. */
    private static Painter painter(float texture) {
        var site = new ClassStatistics.Accumulator(3, 2);
        site.add("a", sample(0, -0.5f));
        site.add("a", sample(1, 0.3f - texture, 0.3f + texture));
        site.add("b", sample(1, 0.5f - texture, 0.5f + texture));
        return new Painter(site.statistics());
    }
}
