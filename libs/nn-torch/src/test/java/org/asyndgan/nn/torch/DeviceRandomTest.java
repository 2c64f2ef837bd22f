package org.asyndgan.nn.torch;

import static org.assertj.core.api.Assertions.assertThat;

import org.asyndgan.nn.layer.Dropout;
import org.bytedeco.javacpp.PointerScope;
import org.bytedeco.pytorch.global.torch.ScalarType;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DeviceRandomTest {

    private static final long[] SEEDS = {5, -6, Long.MIN_VALUE};
    private static final int CHANNELS = 3;

    /** Not a multiple of the four elements that share a random word. */
    private static final int PLANE = 35;

    @ParameterizedTest
    @ValueSource(doubles = {0, 0.1, 0.5, 0.75, 0.999999})
    @SuppressWarnings("try") // the scope frees its tensors
    void samplesTheSameMaskAsTheHost(double rate) {
        var layer = new Dropout(rate, 4);
        float[] expected = new float[SEEDS.length * CHANNELS * PLANE];
        layer.sampleMask(SEEDS, CHANNELS, PLANE, expected);

        Libtorch libtorch = Libtorch.load("cpu", ScalarType.Float);
        try (var scope = new PointerScope()) {
            assertThat(libtorch.download(DeviceRandom.dropoutFactors(libtorch, layer, SEEDS, CHANNELS * PLANE)))
                    .containsExactly(expected);
        }
    }
}
