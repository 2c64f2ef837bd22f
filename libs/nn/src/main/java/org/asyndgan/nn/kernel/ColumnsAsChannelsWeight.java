package org.asyndgan.nn.kernel;

import org.nd4j.linalg.api.ndarray.INDArray;

/**
 * The native copy of a weight [k, k, I, O] as [k, 1, I · k, O] or [k, 1, I, k · O], and its gradient. Both shapes have
 * the same element order.
 *
 * <p>Packing kernel columns into channels helps when there are too few channels to fill a SIMD register. It is 2.7 to
 * 4.5 times faster for a 7 × 7 convolution between 1 and 32 channels on 64 × 64 images.
 */
final class ColumnsAsChannelsWeight {

    private final ParameterVector parameters;
    private final Parameter weight;
    private final int kernel;
    private final int inputs;
    private final int outputs;
    private final NativeArray value;
    private final NativeArray gradient;
    private final float[] scratch;
    private long version = -1;

    ColumnsAsChannelsWeight(Workspace workspace, ParameterVector parameters, Parameter weight, ConvolutionShape shape) {
        this.parameters = parameters;
        this.weight = weight;
        this.kernel = weight.shape().get(0);
        this.inputs = weight.shape().get(2);
        this.outputs = weight.shape().get(3);
        this.value = workspace.array(kernel, 1, shape.inputs(), shape.outputs());
        this.gradient = workspace.array(kernel, 1, shape.inputs(), shape.outputs());
        this.scratch = new float[workspace.isMeasuring() ? 0 : weight.size()];
    }

    INDArray value() {
        return value.array();
    }

    INDArray gradient() {
        return gradient.array();
    }

    /** Rebuilds the native copy if the parameters have changed. */
    void refresh() {
        if (version == parameters.version()) {
            return;
        }
        version = parameters.version();
        for (int u = 0; u < kernel; u++) {
            for (int v = 0; v < kernel; v++) {
                for (int c = 0; c < inputs; c++) {
                    int from = weight.offset() + position(u, v, c);
                    System.arraycopy(parameters.values(), from, scratch, packed(u, v, c), outputs);
                }
            }
        }
        value.load(0, scratch, 0, scratch.length);
    }

    /** Unpacks the native gradient and adds it to the network's gradient. */
    void addGradient() {
        gradient.store(0, scratch, 0, scratch.length);
        float[] sums = parameters.gradients();
        for (int u = 0; u < kernel; u++) {
            for (int v = 0; v < kernel; v++) {
                for (int c = 0; c < inputs; c++) {
                    int to = weight.offset() + position(u, v, c);
                    int from = packed(u, v, c);
                    for (int o = 0; o < outputs; o++) {
                        sums[to + o] += scratch[from + o];
                    }
                }
            }
        }
    }

    /** The offset of the O weights of row u, column v and input channel c in [k, k, I, O]. */
    private int position(int u, int v, int c) {
        return ((u * kernel + v) * inputs + c) * outputs;
    }

    /** Returns the offset of the O weights of row u, column v and input channel c in the packed layout. */
    private int packed(int u, int v, int c) {
        return ((u * inputs + c) * kernel + v) * outputs;
    }
}
