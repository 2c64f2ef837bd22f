package org.asyndgan.generator.algorithm.image;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.apache.commons.math3.stat.StatUtils;
import org.apache.commons.math3.stat.correlation.PearsonsCorrelation;
import org.junit.jupiter.api.Test;

class RandomFieldTest {

    @Test
    void changesGraduallyWithTheDepthAndKeepsItsVariance() {
        var correlation = new PearsonsCorrelation();

        assertThat(correlation.correlation(slice(3.5), slice(4.5))).isBetween(0.9, 0.99);
        assertThat(correlation.correlation(slice(3), slice(12))).isBetween(-0.1, 0.1);
        assertThat(StatUtils.variance(slice(2))).isCloseTo(StatUtils.variance(slice(4)), within(0.1));
    }

    private static double[] slice(double depth) {
        float[] field = new RandomField(256, 256, 64, depth, new SplittableRandom(1)).smooth(4);
        return IntStream.range(0, field.length).mapToDouble(p -> field[p]).toArray();
    }
}
