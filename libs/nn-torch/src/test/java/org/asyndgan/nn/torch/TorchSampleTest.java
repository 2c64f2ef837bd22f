package org.asyndgan.nn.torch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.nio.ByteBuffer;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.nn.device.DeviceSample;
import org.bytedeco.pytorch.global.torch.ScalarType;
import org.junit.jupiter.api.Test;

class TorchSampleTest {

    private final Libtorch libtorch = Libtorch.load("cpu", ScalarType.Float);

    @Test
    void addsSeededGaussianNoise() {
        FloatTensor noise = noise(1);

        assertThat(noise).isEqualTo(noise(1)).isNotEqualTo(noise(2));
        assertThat(noise.norm() / 100).isCloseTo(0.3, within(0.01));
        // 15.9 % of a normal distribution lie more than one deviation above its mean.
        assertThat(IntStream.range(0, 10_000).filter(i -> noise.at(i) > 0.3).count())
                .isBetween(1450L, 1730L);
    }

    private FloatTensor noise(long seed) {
        var sample = new DeviceSample(
                FloatTensor.zeros(1, 100, 100),
                ByteBuffer.allocate(10_000),
                2,
                device -> device.addNoise(0.3, new SplittableRandom(seed)));
        return libtorch.call(() ->
                libtorch.downloadShaped(TorchSample.of(libtorch, sample, false).image()));
    }
}
