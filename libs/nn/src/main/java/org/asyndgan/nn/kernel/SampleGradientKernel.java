package org.asyndgan.nn.kernel;

import org.nd4j.linalg.api.ndarray.INDArray;

/**
 * The per-sample ∂L/∂w of a convolution as a matrix product: im2col(x), [kH · kW · I, H' · W'], times the transpose of
 * ∂L/∂y, [O, H' · W'].
 *
 * <p>DP-SGD clips per-sample gradients (docs/privacy.md), and the native convolution is slow at batch size 1.
 */
public final class SampleGradientKernel {

    private final ParameterVector parameters;
    private final Parameter weight;
    private final ConvolutionShape shape;
    private final int positions;
    private final FeatureMaps thinned;
    private final FeatureMaps scratch;
    private final NativeArray columns;
    private final NativeArray outputGradient;
    private final Operation product;

    /** Binds the kernel to an unpadded shape of batch size 1 and a weight [kH, kW, I, O]. */
    public SampleGradientKernel(
            Workspace workspace, ConvolutionShape shape, ParameterVector parameters, Parameter weight) {
        this.parameters = parameters;
        this.weight = weight;
        this.shape = shape;
        this.positions = shape.outputHeight() * shape.outputWidth();
        int stride = shape.stride().across();
        int thin = (shape.width() + stride - 1) / stride;
        int rows = weight.size() / shape.outputs();
        this.thinned = workspace.scratch(1, shape.inputs() * stride, shape.height(), thin);
        this.scratch = workspace.scratch(1, rows, shape.outputHeight(), shape.outputWidth());
        this.columns = workspace.staging("columns", rows, positions);
        this.outputGradient = workspace.staging("outputGradientOfRow", shape.outputs(), positions);
        this.product = workspace.own(new Operation(
                "matmul",
                new INDArray[] {columns.array(), outputGradient.array()},
                new INDArray[] {parameters.nativeGradient(weight).reshape(rows, shape.outputs())},
                /* transpose flags for the first operand, the second operand and the result */ 0,
                1,
                0));
    }

    /**
     * Adds one sample's ∂L/∂w to the network's gradient.
     *
     * @param x [I, H, W], padded
     * @param dy ∂L/∂y of the whole batch; the sample starts at {@code from}
     */
    public void add(float[] x, float[] dy, int from) {
        outputGradient.load(0, dy, from, shape.outputs() * positions);
        thin(x);
        int kernel = shape.kernel().across();
        ParallelFor.share(shape.kernel().down() * kernel, scratch.size(), (first, end) -> {
            for (int tap = first; tap < end; tap++) {
                fill(tap / kernel, tap % kernel);
            }
        });
        product.run();
        parameters.collectGradient(weight);
    }

    /** De-interleaves columns by the stride s, so that kernel column v reads map c · s + v % s contiguously. */
    private void thin(float[] x) {
        int stride = shape.stride().across();
        int thin = thinned.width();
        ParallelFor.share(shape.inputs(), x.length, (first, end) -> {
            for (int channel = first; channel < end; channel++) {
                for (int line = 0; line < shape.height(); line++) {
                    int at = (channel * shape.height() + line) * shape.width();
                    for (int phase = 0; phase < stride; phase++) {
                        int to = ((channel * stride + phase) * shape.height() + line) * thin;
                        for (int j = phase; j < shape.width(); j += stride) {
                            thinned.values()[to++] = x[at + j];
                        }
                    }
                }
            }
        });
    }

    /** Fills the im2col rows of one kernel tap for all input channels. */
    private void fill(int down, int across) {
        int stride = shape.stride().across();
        int width = shape.outputWidth();
        int row = (down * shape.kernel().across() + across) * shape.inputs();
        for (int channel = 0; channel < shape.inputs(); channel++) {
            int map = channel * stride + across % stride;
            int to = (row + channel) * positions;
            for (int line = 0; line < shape.outputHeight(); line++) {
                int from = (map * shape.height() + line * shape.stride().down() + down) * thinned.width();
                System.arraycopy(thinned.values(), from + across / stride, scratch.values(), to, width);
                to += width;
            }
        }
        int first = row * positions;
        columns.load(first, scratch.values(), first, shape.inputs() * positions);
    }
}
