package org.asyndgan.twin.network;

import java.util.function.UnaryOperator;
import org.asyndgan.twin.graph.Value;
import org.asyndgan.twin.kernel.Initializer.Normal;
import org.asyndgan.twin.layer.Activation;
import org.asyndgan.twin.layer.Conv2d;
import org.asyndgan.twin.layer.Conv2d.Geometry;
import org.asyndgan.twin.layer.ConvTranspose2d;
import org.asyndgan.twin.layer.Dropout;
import org.asyndgan.twin.layer.InstanceNorm;
import org.asyndgan.twin.layer.Padding;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Every layer against central differences, in the engine's double-precision twin. */
class LayerGradientTest {

    private static final Normal WEIGHTS = new Normal(0, 0.5);
    private static final Normal SCALES = new Normal(1, 0.3);
    private static final long[] NO_DROPOUT = {};
    private static final int CHANNELS = 3;

    @Nested
    class AConvolution {

        @ParameterizedTest
        @CsvSource({"1, 1, 0", "3, 1, 1", "3, 2, 1", "4, 2, 1", "4, 1, 1", "7, 1, 3"})
        void paddedWithZeros(int kernel, int stride, int padding) {
            check(
                    x -> x.apply(new Conv2d(
                            x.parameters(),
                            "a",
                            Geometry.strided(CHANNELS, 4, kernel, stride, padding),
                            true,
                            WEIGHTS)),
                    8,
                    6);
        }

        @ParameterizedTest
        @CsvSource({"3, 1, 1", "7, 1, 3", "3, 2, 1"})
        void paddedByReflection(int kernel, int stride, int padding) {
            var geometry = new Geometry(CHANNELS, 4, kernel, stride, padding, Padding.REFLECT);

            check(x -> x.apply(new Conv2d(x.parameters(), "a", geometry, false, WEIGHTS)), 5, 6);
        }

        @Test
        void withASingleMapOut() {
            check(
                    x -> x.apply(new Conv2d(x.parameters(), "a", Geometry.reflected(CHANNELS, 1, 7), true, WEIGHTS)),
                    8,
                    8);
        }

        @Test
        void transposed() {
            check(x -> x.apply(new ConvTranspose2d(x.parameters(), "a", CHANNELS, 2, true, WEIGHTS)), 4, 5);
        }

        @Test
        void afterAnother() {
            check(
                    x -> x.apply(new Conv2d(x.parameters(), "a", Geometry.reflected(CHANNELS, 4, 3), true, WEIGHTS))
                            .apply(new ConvTranspose2d(x.parameters(), "b", 4, 2, false, WEIGHTS))
                            .apply(new Conv2d(x.parameters(), "c", Geometry.same(2, 2, 3), false, WEIGHTS)),
                    6,
                    6);
        }
    }

    @Nested
    class ANorm {

        @ParameterizedTest
        @EnumSource(
                value = Activation.class,
                names = {"NONE", "RELU", "LEAKY_RELU", "TANH"})
        void andTheActivationThatFollows(Activation activation) {
            check(x -> x.apply(new InstanceNorm(x.parameters(), "a", CHANNELS, activation, SCALES)), 6, 6);
        }
    }

    @ParameterizedTest
    @EnumSource(Activation.class)
    void anActivation(Activation activation) {
        check(x -> conv(x).activate(activation), 5, 5);
    }

    @ParameterizedTest
    @CsvSource({"5, 4", "1, 1"})
    void binomialFilters(int height, int width) {
        check(x -> conv(x).blur(0.5f).concat(x.highPass(2)).concat(x.blur(1)), height, width);
    }

    @Test
    void dropout() {
        check(x -> conv(x).apply(new Dropout(0.5, 3)), new long[] {5, 6}, 5, 5);
    }

    @Test
    void maxPooling() {
        check(x -> conv(x).maxPool(), 6, 8);
    }

    @Test
    void upsampling() {
        check(x -> conv(x).upsample(), 3, 4);
    }

    @Test
    void aResidualBlock() {
        check(
                x -> {
                    Value y = conv(x);
                    return conv(y).norm("n", Activation.NONE, SCALES).plus(y);
                },
                5,
                5);
    }

    @Test
    void aSkipConnection() {
        check(
                x -> {
                    Value y = conv(x);
                    return y.concat(conv(y.maxPool()).upsample());
                },
                4,
                6);
    }

    @ParameterizedTest
    @CsvSource({"1", "2", "4"})
    void theInputJoinedAgain(int factor) {
        check(
                x -> {
                    Value y = conv(x);
                    Value pooled = x;
                    for (int halved = 1; halved < factor; halved *= 2) {
                        y = y.maxPool();
                        pooled = pooled.averagePool();
                    }
                    return conv(y.concat(pooled));
                },
                8,
                12);
    }

    @Test
    void aValueAsBothOperands() {
        check(
                x -> {
                    Value y = conv(x);
                    return y.plus(y).concat(y.concat(y)).upsample().concat(y.upsample());
                },
                4,
                3);
    }

    @Test
    void multiplication() {
        check(x -> conv(x).times(x).minus(x.times(x)).plus(x.times(0.5f)), 4, 3);
    }

    @Test
    void softmaxAndItsLogarithm() {
        check(x -> x.softmax().log(), 4, 3);
    }

    @Test
    void divisionBySoftplus() {
        check(x -> conv(x).dividedBy(x.softplus().plus(1)), 4, 3);
    }

    @Test
    void silu() {
        check(x -> conv(x).silu(), 4, 3);
    }

    @Test
    void globalAveragePooling() {
        check(x -> conv(x).plus(conv(x).globalAveragePool()).plus(x.globalAveragePool()), 4, 3);
    }

    @Test
    void filmAndSilu() {
        check(x -> x.filmSilu(vector(x, 2 * CHANNELS)), 4, 3);
    }

    @Test
    void aChannelMix() {
        check(x -> x.mixChannels(vector(x, 2 * CHANNELS)), 4, 3);
    }

    @Test
    void overlappingSlices() {
        check(x -> x.slice(1, 3).times(x.slice(0, 2)), 4, 3);
    }

    @Test
    void pixelShuffle() {
        check(
                x -> {
                    Value y = x.conv("a", 8, 3, 1);
                    return y.pixelShuffle().concat(y.pixelShuffle());
                },
                4,
                3);
    }

    private static Value vector(Value x, int channels) {
        return x.conv("vector", channels, 3, 1).globalAveragePool();
    }

    private static Value conv(Value x) {
        return x.conv("c" + x.parameters().tensors().size(), Geometry.same(x.channels(), CHANNELS, 3), WEIGHTS);
    }

    private static void check(UnaryOperator<Value> layer, int height, int width) {
        check(layer, NO_DROPOUT, height, width);
    }

    private static void check(UnaryOperator<Value> layer, long[] sampleSeeds, int height, int width) {
        CentralDifferences.check(
                graph -> graph.output("y", layer.apply(graph.input("x", CHANNELS))), 7, sampleSeeds, height, width);
    }
}
