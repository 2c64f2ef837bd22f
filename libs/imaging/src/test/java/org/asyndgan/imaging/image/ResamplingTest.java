package org.asyndgan.imaging.image;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import org.asyndgan.base.FloatTensor;
import org.junit.jupiter.api.Test;

class ResamplingTest {

    private static final FloatTensor ROW = FloatTensor.of(new float[] {0, 0, .5f, .5f, 0, -.5f, 0, .25f}, 1, 1, 8);

    @Test
    void enlargesAsPillowDoes() {
        float[] expected = {0, -.034f, .1394f, .5108f, .5439f, .2812f, -.1336f, -.498f, -.1751f, .138f, .264f};

        assertThat(Resampling.CUBIC.of(ROW, new Resize(1, 11)).toArray()).containsExactly(expected, within(1e-4f));
    }

    @Test
    void shrinksAsPillowDoes() {
        assertThat(Resampling.CUBIC.of(ROW, new Resize(1, 5)).toArray())
                .containsExactly(new float[] {-.0202f, .3971f, .2548f, -.3356f, .162f}, within(1e-4f));
    }

    @Test
    void anEdgeStaysWithinTheRangeOfAnImage() {
        FloatTensor edge = FloatTensor.of(new float[] {-1, -1, 1, 1}, 1, 1, 4);

        assertThat(Resampling.CUBIC.of(edge, new Resize(1, 8)).toArray())
                .containsExactly(new float[] {-1, -1, -1, -.59375f, .59375f, 1, 1, 1}, within(1e-6f));
    }
}
