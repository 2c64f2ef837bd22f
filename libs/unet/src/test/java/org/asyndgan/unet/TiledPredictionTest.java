package org.asyndgan.unet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Arrays;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.imaging.image.Augmentation;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.nn.kernel.Initializer;
import org.asyndgan.nn.layer.Conv2d.Geometry;
import org.asyndgan.nn.network.Architecture;
import org.asyndgan.nn.network.Network;
import org.junit.jupiter.api.Test;

class TiledPredictionTest {

    @Test
    void matchesUntiledPredictionForAPointwiseNetwork() {
        float[] values = new float[13 * 21];
        for (int i = 0; i < values.length; i++) {
            values[i] = (float) Math.sin(i);
        }
        FloatTensor image = FloatTensor.of(values, 1, 13, 21);
        try (Network network = pointwise(3)) {
            FloatTensor whole = network.forward(image.reshape(1, 1, 13, 21));

            FloatTensor probabilities = new TiledPrediction(
                            new AveragedPrediction(network, Augmentation.NONE.flips())::of, 8)
                    .of(image, done -> {});
            LabelMap tiled = LabelMap.mostLikely(probabilities);

            assertThat(probabilities.at(7) + probabilities.at(13 * 21 + 7) + probabilities.at(2 * 13 * 21 + 7))
                    .isBetween(0.9999f, 1.0001f);
            assertThat(tiled).isEqualTo(LabelMap.mostLikely(whole.reshape(3, 13, 21)));
            assertThat(Arrays.stream(tiled.histogram())
                            .filter(count -> count > 0)
                            .count())
                    .isGreaterThan(1);
        }
    }

    @Test
    void refusesAnImageSmallerThanAWindow() {
        try (Network network = pointwise(2)) {
            assertThatThrownBy(() -> new TiledPrediction(
                                    new AveragedPrediction(network, Augmentation.NONE.flips())::of, 8)
                            .of(FloatTensor.zeros(1, 8, 7), done -> {}))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContainingAll("side 7", "size 8");
        }
    }

    private static Network pointwise(int classes) {
        Architecture linear = graph -> graph.output(
                "logits",
                graph.input("image", 1).conv("linear", Geometry.same(1, classes, 1), new Initializer.Normal(0, 1)));
        return linear.open(5);
    }
}
