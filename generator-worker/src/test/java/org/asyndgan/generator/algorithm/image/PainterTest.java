package org.asyndgan.generator.algorithm.image;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.Seed;
import org.asyndgan.discriminator.algorithm.outgoing.StatisticsEstimator;
import org.asyndgan.imaging.dataset.TrainingSample;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.protocol.ClassStatistics;
import org.asyndgan.protocol.ClassStatistics.Entry;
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
        Entry found = measure(painter(0), 2, 10_000).find(1, 0).orElseThrow();

        // With one class, all variation is common: √(0.06² + 0.08²).
        assertThat(found.mean()).isCloseTo(0.4f, within(0.005f));
        assertThat(found.common().get(0)).isCloseTo(0.1f, within(0.003f));
    }

    @Test
    void addsTextureWithTheCovarianceOfTheClassAlthoughItIsSingular() {
        ClassStatistics found = measure(painter(0.05f), 64, 10);

        float deviation = found.find(1, 0).orElseThrow().texture().get(0);
        assertThat(deviation).isCloseTo(0.05f, within(0.004f));
        assertThat(found.find(1, 1).orElseThrow().texture()).containsExactly(-deviation, 0f);
    }

    @Test
    void usesTheFallbackAndThenANeutralPrior() {
        var borrowing = new Painter(2, ClassStatistics.NONE, painter(0.1f).own());

        assertThat(borrowing.paint(HALVES, new Seed(1))).isEqualTo(painter(0.1f).paint(HALVES, new Seed(1)));
        assertThat(borrowing.isMeasured(1, 0)).isFalse();
        assertThat(measure(Painter.neutral(2), 16, 10).find(1, 0).orElseThrow().mean())
                .isCloseTo(0, within(0.01f));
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
        var measured = new StatisticsEstimator(3, 2);
        for (int i = 0; i < paintings; i++) {
            var sample = new TrainingSample(painter.paint(mask, new Seed(i)).image(), mask);
            measured.addPatient(() -> Stream.of(sample));
        }
        return measured.estimate(channel -> true);
    }

    /** In the first channel, class 0 is -0.5, and class 1 is about 0.4 with a texture of this standard deviation. */
    private static Painter painter(float texture) {
        List<Float> none = List.of(0f, 0f);
        var statistics = new ClassStatistics(List.of(
                new Entry(0, 0, -0.5f, none, none, none, 1),
                new Entry(1, 0, 0.4f, List.of(0.06f, 0f), List.of(0.08f, 0f), List.of(texture, 0f), 1),
                new Entry(1, 1, -0.4f, none, none, List.of(-texture, 0f), 1)));
        return new Painter(2, statistics, ClassStatistics.NONE);
    }
}
