package org.asyndgan.imaging.image;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.SplittableRandom;
import java.util.function.IntBinaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Round bodies in a slice of the size of a CT. */
class BodyOutlineTest {

    private static final int SIDE = 512;
    private static final int RADIUS = 170;

    @ParameterizedTest
    @ValueSource(ints = {6, 8, 12})
    void keepsAChestWithAThinWallAroundLungsAndAHeart(int wall) {
        assertFindsTheDisc((x, y) -> depth(x, y) > 0 && (depth(x, y) < wall || depth(x, y) > 110) ? tissue(x, y) : 0);
    }

    @Test
    void keepsABodyThatWasUpscaledByNearestNeighbour() {
        assertFindsTheDisc((x, y) -> depth(x, y) > 0 ? tissue(x / 3, y / 3) : 0);
    }

    @Test
    void keepsAUniformPhantomButNotTheStrokesThatTouchIt() {
        assertFindsTheDisc((x, y) -> depth(x, y) > 0 || (y > 10 && y < 120 && x % 80 < 36) ? 100 : 0);
    }

    @Test
    void doesNotTakeARenderedFrameForAChestWall() {
        assertFindsTheDisc((x, y) -> {
            boolean isFrame = Math.min(x, y) < 8 || Math.max(x, y) >= SIDE - 8;
            return isFrame ? 255 : depth(x, y) > 0 ? tissue(x, y) : 0;
        });
    }

    private static void assertFindsTheDisc(IntBinaryOperator image) {
        float[] values = new float[SIDE * SIDE];
        for (int p = 0; p < values.length; p++) {
            values[p] = image.applyAsInt(p % SIDE, p / SIDE);
        }
        var outline = new BodyOutline(SIDE, SIDE, 1, 1);
        outline.addChannel(values, 19);

        BinaryImage body = outline.body();

        IntStream wrong = IntStream.range(0, values.length)
                .filter(p -> body.at(p) ? depth(p % SIDE, p / SIDE) < -10 : depth(p % SIDE, p / SIDE) > 10);
        assertThat(wrong.count()).isZero();
    }

    private static double depth(int x, int y) {
        return RADIUS - Math.hypot(x - 256, y - 256);
    }

    private static int tissue(int x, int y) {
        return 100 + new SplittableRandom((long) y * SIDE + x).nextInt(30);
    }
}
