package org.asyndgan.nn.kernel;

import org.nd4j.linalg.api.ndarray.INDArray;

/** The native copy of a weight [k, k, I, O] as [k, 1, I · k, O] or [k, 1, I, k · O], and its gradient. */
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

    ColumnsAsChannelsWeight(
            Workspace workspace, ParameterVector parameters, Parameter weight, ColumnsAsChannels layout) {
        this.parameters = parameters;
        this.weight = weight;
        this.kernel = weight.shape().get(0);
        this.inputs = weight.shape().get(2);
        this.outputs = weight.shape().get(3);
        long[] shape = layout == ColumnsAsChannels.INPUTS
                ? new long[] {kernel, 1, (long) inputs * kernel, outputs}
                : new long[] {kernel, 1, inputs, (long) kernel * outputs};
        this.value = workspace.array(shape);
        this.gradient = workspace.array(shape);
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
