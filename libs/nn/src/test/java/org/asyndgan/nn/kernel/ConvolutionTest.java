package org.asyndgan.nn.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.Optional;
import org.asyndgan.base.CounterRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The native convolution in production precision against seven nested loops in double, at the
 * kernels, strides and channel counts of the networks (oneDNN has other code for each).
 */
class ConvolutionTest {

    private static final double TOLERANCE = 2e-6;

    /** The tolerance for Winograd's algorithm, whose intermediate sums are larger than its results. */
    private static final double WINOGRAD_TOLERANCE = 1e-5;

    @ParameterizedTest(name = "{0} × {1} → {2} channels, {3}², kernel {4}, stride {5}, padding {6}")
    @CsvSource({
        "2, 1, 32, 22, 7, 1, 0",
        "2, 3, 64, 22, 7, 1, 0",
        "2, 32, 1, 22, 7, 1, 0",
        "1, 64, 3, 22, 7, 1, 0",
        "2, 16, 32, 16, 3, 2, 1",
        "2, 64, 128, 16, 3, 2, 1",
        "2, 64, 64, 18, 3, 1, 0",
        "1, 128, 128, 10, 3, 1, 0",
        "2, 2, 64, 32, 4, 2, 1",
        "2, 64, 128, 16, 4, 2, 1",
        "1, 24, 40, 17, 4, 2, 1",
        "1, 24, 40, 17, 4, 2, 0",
        "2, 16, 24, 12, 2, 2, 0",
        "2, 16, 24, 13, 6, 2, 2",
        "2, 16, 24, 13, 6, 2, 4",
        "1, 128, 256, 9, 4, 1, 1",
        "2, 256, 1, 7, 4, 1, 1",
        "2, 1, 16, 16, 3, 1, 1",
        "2, 16, 2, 16, 1, 1, 0",
        "3, 48, 24, 11, 3, 1, 1",
        "1, 16, 32, 15, 3, 1, 1",
        "3, 32, 16, 15, 3, 1, 1",
        "16, 32, 48, 9, 3, 1, 1",
        "3, 64, 48, 14, 3, 1, 2",
        "2, 32, 64, 13, 4, 2, 1",
        "2, 32, 64, 13, 1, 1, 0",
        "2, 72, 32, 18, 3, 1, 0",
        "1, 144, 36, 16, 3, 1, 1",
        "1, 60, 24, 32, 3, 1, 1",
        "2, 40, 16, 18, 3, 1, 0",
        "1, 24, 12, 16, 1, 1, 0",
        "2, 17, 17, 16, 3, 1, 1",
        "2, 9, 9, 16, 3, 1, 1",
        "2, 4, 12, 2, 3, 1, 1",
        "6, 20, 36, 24, 3, 1, 1",
    })
    void agreesWithNestedLoops(int batch, int inputs, int outputs, int size, int kernel, int stride, int padding) {
        var shape = new ConvolutionShape(batch, inputs, outputs, size, size, kernel, stride, padding);
        try (var workspace = new Workspace();
                var vector = new ParameterVector()) {
            var normal = new Initializer.Normal(0, 1);
            Parameter weight = vector.declare("w", normal, kernel, kernel, inputs, outputs);
            Parameter bias = vector.declare("b", normal, outputs);
            vector.initialize(1);
            vector.publish();
            var convolution = new Convolution(workspace, shape, vector, weight, Optional.of(bias), false);
            FeatureMaps x = workspace.maps(batch, inputs, size, size);
            FeatureMaps y = workspace.maps(batch, outputs, shape.outputHeight(), shape.outputWidth());
            FeatureMaps dy = workspace.like(y);
            FeatureMaps dx = workspace.like(x);
            fill(x, 2);
            fill(dy, 3);

            convolution.input().load(x);
            convolution.forward();
            convolution.output().store(y);
            convolution.output().load(dy);
            convolution.backward(true, true);
            convolution.inputGradient().store(dx);
            convolution.addWeightGradient();

            double tolerance = kernel == 3 && stride == 1 ? WINOGRAD_TOLERANCE : TOLERANCE;
            var loops = new Loops(shape, x.values(), vector.values(), dy.values(), bias.offset());
            assertThat(distance(y.values(), loops.y)).as("y").isLessThan(tolerance);
            assertThat(distance(dx.values(), loops.dx)).as("∂L/∂x").isLessThan(tolerance);
            assertThat(distance(vector.gradients(), loops.dw)).as("∂L/∂w").isLessThan(tolerance);

            convolution.backward(true, false);
            convolution.inputGradient().store(dx);
            assertThat(distance(dx.values(), loops.dx)).as("∂L/∂x alone").isLessThan(tolerance);

            Arrays.fill(vector.gradients(), 0);
            convolution.backward(false, true);
            convolution.addWeightGradient();
            assertThat(distance(vector.gradients(), loops.dw)).as("∂L/∂w alone").isLessThan(tolerance);
        }
    }

    /** Both have 32 channels once they are padded to whole blocks. */
    @Test
    void isNotDisturbedByAWiderOneInItsWorkspace() {
        try (var workspace = new Workspace();
                var vector = new ParameterVector()) {
            Parameter ones = vector.declare("ones", new Initializer.Constant(1), 1, 1, 24, 24);
            Parameter nans = vector.declare("nans", new Initializer.Constant(Double.NaN), 1, 1, 32, 32);
            vector.initialize(1);
            vector.publish();
            var narrow = new Convolution(
                    workspace, new ConvolutionShape(1, 24, 24, 8, 8, 1, 1, 0), vector, ones, Optional.empty(), false);
            var wide = new Convolution(
                    workspace, new ConvolutionShape(1, 32, 32, 8, 8, 1, 1, 0), vector, nans, Optional.empty(), false);
            FeatureMaps maps = workspace.maps(1, 24, 8, 8);
            Arrays.fill(maps.values(), 1);

            wide.forward();
            wide.backward(true, true);
            narrow.input().load(maps);
            narrow.forward();
            narrow.backward(true, true);
            narrow.inputGradient().store(maps);

            assertThat(maps.values()).containsOnly(24 * 24);
        }
    }

    private static void fill(FeatureMaps maps, long seed) {
        var random = new CounterRandom(seed, 0);
        for (int i = 0; i < maps.size(); i++) {
            maps.values()[i] = (float) random.gaussian(i);
        }
    }

    private static double distance(float[] own, double[] expected) {
        double miss = 0;
        double norm = 0;
        for (int i = 0; i < expected.length; i++) {
            miss += (own[i] - expected[i]) * (own[i] - expected[i]);
            norm += expected[i] * expected[i];
        }
        return Math.sqrt(miss / norm);
    }

    /** The definition, with its derivatives; the weight starts the parameter vector. */
    private static final class Loops {

        final double[] y;
        final double[] dx;
        final double[] dw;

        Loops(ConvolutionShape s, float[] x, float[] parameters, float[] dy, int bias) {
            y = new double[dy.length];
            dx = new double[x.length];
            dw = new double[bias];
            int height = s.outputHeight();
            int width = s.outputWidth();
            for (int b = 0; b < s.batch(); b++) {
                for (int o = 0; o < s.outputs(); o++) {
                    for (int i = 0; i < height * width; i++) {
                        int at = (b * s.outputs() + o) * height * width + i;
                        y[at] = parameters[bias + o];
                        accumulate(s, x, parameters, dy[at], new int[] {b, o, i / width, i % width}, at);
                    }
                }
            }
        }

        private void accumulate(ConvolutionShape s, float[] x, float[] w, float slope, int[] where, int at) {
            for (int c = 0; c < s.inputs(); c++) {
                for (int u = 0; u < s.kernel().down(); u++) {
                    for (int v = 0; v < s.kernel().across(); v++) {
                        int row = where[2] * s.stride().down() + u - s.padding().down();
                        int column =
                                where[3] * s.stride().across() + v - s.padding().across();
                        if (row >= 0 && row < s.height() && column >= 0 && column < s.width()) {
                            int of = ((where[0] * s.inputs() + c) * s.height() + row) * s.width() + column;
                            int by = ((u * s.kernel().across() + v) * s.inputs() + c) * s.outputs() + where[1];
                            y[at] += (double) x[of] * w[by];
                            dx[of] += (double) slope * w[by];
                            dw[by] += (double) slope * x[of];
                        }
                    }
                }
            }
        }
    }
}
