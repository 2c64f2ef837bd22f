package org.asyndgan.lab.experiment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.imaging.image.LabelMap;
import org.junit.jupiter.api.Test;

class FeatureDistanceTest {

    @Test
    void kernelDistanceIsNearZeroOnlyForEqualDistributions() {
        double same = KernelDistance.of(sampled(3, 300, 0), sampled(4, 300, 0));
        double different = KernelDistance.of(sampled(3, 300, 0), sampled(4, 300, 2));

        assertThat(same).isCloseTo(0, within(0.05));
        assertThat(different).isGreaterThan(1);
    }

    @Test
    void featuresSeeImageAndMask() {
        RandomFeatures features = new RandomFeatures(1, 2);
        float[] values = new float[256];
        byte[] labels = new byte[256];
        for (int i = 100; i < 140; i++) {
            values[i] = 1;
            labels[i] = 1;
        }
        FloatTensor image = FloatTensor.of(values, 1, 16, 16);
        double[] seen = features.of(image, LabelMap.of(16, 16, 2, labels));

        assertThat(seen).hasSize(RandomFeatures.COUNT).isEqualTo(features.of(image, LabelMap.of(16, 16, 2, labels)));
        assertThat(seen).isNotEqualTo(features.of(image, LabelMap.of(16, 16, 2, new byte[256])));
        assertThat(seen).isNotEqualTo(features.of(FloatTensor.zeros(1, 16, 16), LabelMap.of(16, 16, 2, labels)));
    }

    private static List<double[]> sampled(long seed, int count, double centre) {
        SplittableRandom random = new SplittableRandom(seed);
        List<double[]> points = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            points.add(new double[] {centre + random.nextGaussian(), random.nextGaussian()});
        }
        return points;
    }
}
