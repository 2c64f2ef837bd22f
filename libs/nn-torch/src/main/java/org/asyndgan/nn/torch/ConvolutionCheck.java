package org.asyndgan.nn.torch;

import java.util.Arrays;
import org.bytedeco.javacpp.BoolPointer;
import org.bytedeco.javacpp.PointerScope;
import org.bytedeco.pytorch.Context;
import org.bytedeco.pytorch.Scalar;
import org.bytedeco.pytorch.T_TensorTensorTensor_T;
import org.bytedeco.pytorch.Tensor;
import org.bytedeco.pytorch.TensorOptional;
import org.bytedeco.pytorch.TensorOptions;
import org.bytedeco.pytorch.global.torch;
import org.bytedeco.pytorch.global.torch.ScalarType;

/**
 * Checks oneDNN's convolution gradients on this CPU against float64, which libtorch computes without oneDNN.
 *
 * <p>oneDNN 3.7.1 computes wrong input gradients on some processors. On a virtualised AMD EPYC of family 26 (AVX-512),
 * a quarter of 2,400 shapes missed one kernel tap, with one or two threads and also with AVX2 code. Outputs and weight
 * gradients were correct, and so was everything without oneDNN.
 */
final class ConvolutionCheck {

    private static final double MAX_ERROR = 1e-3;
    private static final int[] KERNELS = {3, 4, 7};
    private static final int[] STRIDES = {1, 2};
    private static final int[] CHANNELS = {1, 3, 8, 16};
    private static final int[] SIDES = {8, 16, 31};
    private static final int BATCH = 2;
    private static final long[] ONE = {1, 1};
    private static final long[] NONE = {0, 0};

    private static boolean isConfigured;

    private ConvolutionCheck() {}

    /** Turns oneDNN and NNPACK off if the check fails; runs once per process. */
    static synchronized void configure(Context context) {
        if (!isConfigured) {
            // On an unsupported processor NNPACK prints a warning at every convolution.
            context.setUserEnabledNNPACK(false);
            boolean isRight = passes();
            context.setUserEnabledMkldnn(isRight);
            context.setUserEnabledNNPACK(isRight);
            isConfigured = true;
        }
    }

    /** Tries 72 small convolutions of the kinds that the networks use. */
    private static boolean passes() {
        for (int kernel : KERNELS) {
            for (int stride : STRIDES) {
                for (int channels : CHANNELS) {
                    for (int side : SIDES) {
                        if (!isRight(kernel, stride, channels, side)) {
                            return false;
                        }
                    }
                }
            }
        }
        return true;
    }

    @SuppressWarnings("try") // the scope frees the tensors created in it
    private static boolean isRight(int kernel, int stride, int channels, int side) {
        try (var scope = new PointerScope()) {
            Tensor x = wave(BATCH, channels, side, side);
            Tensor w = wave(channels, channels, kernel, kernel);
            long[] strides = {stride, stride};
            Tensor y = torch.convolution(x, w, new TensorOptional(), strides, ONE, ONE, false, NONE, 1);
            Tensor dy = wave(y.size(0), y.size(1), y.size(2), y.size(3));
            var single = gradients(dy, x, w, strides);
            ScalarType exact = ScalarType.Double;
            var reference = gradients(dy.to(exact), x.to(exact), w.to(exact), strides);
            return isClose(single.get0(), reference.get0()) && isClose(single.get1(), reference.get1());
        }
    }

    private static T_TensorTensorTensor_T gradients(Tensor dy, Tensor x, Tensor w, long... strides) {
        var wanted = new BoolPointer(3);
        wanted.put(0, true).put(1, true).put(2, false);
        long[] biases = {dy.size(1)};
        return torch.convolution_backward(dy, x, w, biases, strides, ONE, ONE, false, NONE, 1, wanted);
    }

    /** Returns a tensor of deterministic test values in [-1, 1], without using libtorch's random generator. */
    private static Tensor wave(long... shape) {
        long size = Arrays.stream(shape).reduce(1, Math::multiplyExact);
        return torch.arange(new Scalar(size), new TensorOptions(ScalarType.Float))
                .mul(new Scalar(1.7))
                .sin()
                .view(shape);
    }

    /** Returns whether the relative error is within tolerance; false if either tensor contains NaN. */
    private static boolean isClose(Tensor actual, Tensor expected) {
        double error = actual.to(ScalarType.Double).sub(expected).norm().item_double();
        return error <= MAX_ERROR * expected.norm().item_double();
    }
}
