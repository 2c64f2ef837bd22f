package org.asyndgan.nn.torch;

import java.util.List;
import java.util.stream.IntStream;
import org.asyndgan.nn.backend.PositionFactor;
import org.asyndgan.nn.kernel.Parameter;
import org.bytedeco.pytorch.Tensor;
import org.bytedeco.pytorch.global.torch;

/**
 * The layout of a network's flat vectors on the device.
 *
 * <p>Each parameter has its declared offset. A convolution's kernel is [out, in, kH, kW] on the device and
 * [kH, kW, in, out] on the host; upload and download permute it.
 */
final class VectorLayout {

    private static final int CONVOLUTION_RANK = 4;

    /** The number of elements processed at a time on a CPU, chosen so that they fit in its cache. */
    private static final long CHUNK = 1 << 16;

    private final Libtorch libtorch;
    private final List<Parameter> tensors;
    private final int count;
    private final Retained retained = new Retained();
    private Tensor factors;

    VectorLayout(Libtorch libtorch, List<Parameter> tensors) {
        this.libtorch = libtorch;
        this.tensors = tensors;
        this.count = tensors.stream().mapToInt(Parameter::size).sum();
    }

    /** The element count of a vector. */
    long count() {
        return count;
    }

    /** Returns the number of elements to process at a time. */
    long chunk() {
        return libtorch.isOnGpu() ? Math.max(1, count) : CHUNK;
    }

    /** A view of one parameter in a vector with the device's layout. */
    static Tensor view(Tensor vector, Parameter parameter) {
        Tensor part = vector.narrow(0, parameter.offset(), parameter.size());
        long[] s = shape(parameter);
        return s.length == CONVOLUTION_RANK ? part.view(s[3], s[2], s[0], s[1]) : part.view(s);
    }

    /** A view of one parameter in a vector with the host's layout, with the axes in libtorch's order. */
    private static Tensor asDeclared(Tensor vector, Parameter parameter) {
        Tensor part = vector.narrow(0, parameter.offset(), parameter.size()).view(shape(parameter));
        return part.dim() == CONVOLUTION_RANK ? part.permute(3, 2, 0, 1) : part;
    }

    private static long[] shape(Parameter parameter) {
        return parameter.shape().stream().mapToLong(Integer::longValue).toArray();
    }

    void upload(float[] from, Tensor vector) {
        // An empty tensor has no memory to copy to.
        if (count > 0) {
            libtorch.run(() -> place(libtorch.upload(from, from.length), vector));
        }
    }

    private void place(Tensor own, Tensor vector) {
        for (Parameter parameter : tensors) {
            view(vector, parameter).copy_(asDeclared(own, parameter));
        }
    }

    float[] download(Tensor vector) {
        return libtorch.call(() -> {
            Tensor own = libtorch.empty(vector.numel());
            for (Parameter parameter : tensors) {
                asDeclared(own, parameter).copy_(view(vector, parameter));
            }
            return libtorch.download(own);
        });
    }

    /** Returns the {@link PositionFactor} of each element as an int64 tensor in the device's layout. */
    Tensor factors() {
        if (factors == null) {
            Tensor own = libtorch.upload(
                    IntStream.range(0, count).mapToLong(PositionFactor::at).toArray(), count);
            factors = retained.keep(torch.empty_like(own));
            place(own, factors);
        }
        return factors;
    }

    void release() {
        retained.release();
    }
}
