package org.asyndgan.nn.layer;

import java.util.Arrays;
import java.util.Optional;
import org.asyndgan.nn.kernel.Convolution;
import org.asyndgan.nn.kernel.ConvolutionShape;
import org.asyndgan.nn.kernel.ConvolutionShape.Pair;
import org.asyndgan.nn.kernel.FeatureMaps;
import org.asyndgan.nn.kernel.ParallelFor;
import org.asyndgan.nn.kernel.Workspace;

/**
 * A stride-1 convolution with few output channels, computed as a k × 1 convolution with k times as many output
 * channels. Channel v · O + o is shifted by v columns and added to output channel o.
 */
final class FewChannelOutput implements Stage {

    /** The channel limit for packing. Above it, the native convolution vectorises well without packing. */
    static final int MAX_CHANNELS = 4;

    private final Signal input;
    private final Signal output;
    private final int kernel;
    private final Bias bias;
    private final Padder border;
    private final FeatureMaps columns;
    private final Convolution convolution;

    FewChannelOutput(Workspace workspace, Signal input, Conv2d layer, Bias bias) {
        Conv2d.Geometry geometry = layer.geometry();
        this.input = input;
        this.kernel = geometry.kernel();
        this.bias = bias;
        FeatureMaps x = input.value();
        this.border = Padder.around(workspace, geometry, x, x.batch());
        FeatureMaps padded = border.padded();
        // Rejects maps that are smaller than the kernel.
        ConvolutionShape whole = geometry.over(padded, 0);
        var shape = new ConvolutionShape(
                x.batch(),
                x.channels(),
                kernel * geometry.outputs(),
                padded.height(),
                padded.width(),
                new Pair(kernel, 1),
                new Pair(1, 1),
                new Pair(0, 0));
        this.columns = workspace.scratch(x.batch(), shape.outputs(), shape.outputHeight(), shape.outputWidth());
        this.convolution = layer.convolution(workspace, shape, Optional.empty());
        this.output =
                Signal.allocate(workspace, x.batch(), geometry.outputs(), whole.outputHeight(), whole.outputWidth());
    }

    @Override
    public Signal output() {
        return output;
    }

    @Override
    public void forward(long[] sampleSeeds) {
        border.load(input.value(), convolution);
        convolution.forward();
        convolution.output().store(columns);
        FeatureMaps y = output.value();
        ParallelFor.share(y.planes(), columns.size(), (from, to) -> {
            for (int p = from; p < to; p++) {
                Arrays.fill(y.values(), p * y.plane(), (p + 1) * y.plane(), bias.of(p % y.channels()));
                for (int v = 0; v < kernel; v++) {
                    addShifted(p, v, columns(p, v));
                }
            }
        });
    }

    /** The offset of the map that kernel column v contributes to output map p. */
    private int columns(int p, int v) {
        int outputs = output.value().channels();
        return (p / outputs * kernel * outputs + v * outputs + p % outputs) * columns.plane();
    }

    private void addShifted(int p, int v, int at) {
        FeatureMaps y = output.value();
        float[] sums = y.values();
        float[] terms = columns.values();
        int width = y.width();
        for (int row = 0; row < y.height(); row++) {
            int to = p * y.plane() + row * width;
            int from = at + row * columns.width() + v;
            for (int j = 0; j < width; j++) {
                sums[to + j] += terms[from + j];
            }
        }
    }

    @Override
    public void backward(Wanted wanted) {
        FeatureMaps dy = output.gradient();
        ParallelFor.share(dy.planes(), columns.size(), (from, to) -> {
            for (int p = from; p < to; p++) {
                for (int v = 0; v < kernel; v++) {
                    shift(dy, p, v, columns(p, v));
                }
            }
        });
        convolution.output().load(columns);
        convolution.backward(wanted.input(), wanted.parameters());
        if (wanted.input()) {
            border.store(convolution, input.gradient());
        }
        if (wanted.parameters()) {
            convolution.addWeightGradient();
            bias.addGradient(dy);
        }
    }

    private void shift(FeatureMaps dy, int p, int v, int at) {
        Arrays.fill(columns.values(), at, at + columns.plane(), 0);
        for (int row = 0; row < dy.height(); row++) {
            int to = at + row * columns.width() + v;
            System.arraycopy(dy.values(), p * dy.plane() + row * dy.width(), columns.values(), to, dy.width());
        }
    }
}
