package org.asyndgan.nn.layer;

import java.util.Arrays;
import org.asyndgan.nn.kernel.Convolution;
import org.asyndgan.nn.kernel.ConvolutionShape;
import org.asyndgan.nn.kernel.ConvolutionShape.Pair;
import org.asyndgan.nn.kernel.FeatureMaps;
import org.asyndgan.nn.kernel.ParallelFor;
import org.asyndgan.nn.kernel.Workspace;

/**
 * A convolution with few input channels, computed as a k × 1 convolution on k times as many channels. Channel c · k + v
 * is channel c shifted by v columns and subsampled by the stride.
 */
final class FewChannelInput implements Stage {

    /** The channel limit for packing. Above it, the native convolution vectorises well without packing. */
    static final int MAX_CHANNELS = 8;

    private final Signal input;
    private final Signal output;
    private final Conv2d.Geometry geometry;
    private final Bias bias;
    private final Padder border;
    private final FeatureMaps columns;
    private final Convolution convolution;

    FewChannelInput(Workspace workspace, Signal input, Conv2d layer, Bias bias) {
        this.input = input;
        this.geometry = layer.geometry();
        this.bias = bias;
        FeatureMaps x = input.value();
        int k = geometry.kernel();
        this.border = Padder.around(workspace, geometry, x, x.batch());
        FeatureMaps padded = border.padded();
        // Rejects maps that are smaller than the kernel.
        ConvolutionShape whole = geometry.over(padded, 0);
        this.columns = workspace.scratch(x.batch(), k * x.channels(), padded.height(), whole.outputWidth());
        var shape = new ConvolutionShape(
                x.batch(),
                columns.channels(),
                geometry.outputs(),
                columns.height(),
                columns.width(),
                new Pair(k, 1),
                new Pair(geometry.stride(), 1),
                new Pair(0, 0));
        this.convolution = layer.convolution(workspace, shape, bias.parameter());
        this.output =
                Signal.allocate(workspace, x.batch(), geometry.outputs(), shape.outputHeight(), shape.outputWidth());
    }

    @Override
    public Signal output() {
        return output;
    }

    @Override
    public void forward(long[] sampleSeeds) {
        ParallelFor.share(input.value().planes(), columns.size(), (from, to) -> {
            for (int p = from; p < to; p++) {
                border.pad(input.value(), p, p);
                spread(p);
            }
        });
        convolution.input().load(columns);
        convolution.forward();
        convolution.output().store(output.value());
    }

    private void spread(int p) {
        float[] source = border.padded().values();
        float[] target = columns.values();
        int width = columns.width();
        int stride = geometry.stride();
        int to = p * geometry.kernel() * columns.plane();
        for (int v = 0; v < geometry.kernel(); v++) {
            for (int row = 0; row < columns.height(); row++) {
                int from = p * border.padded().plane() + row * border.padded().width() + v;
                if (stride == 1) {
                    System.arraycopy(source, from, target, to, width);
                } else {
                    for (int j = 0; j < width; j++) {
                        target[to + j] = source[from + stride * j];
                    }
                }
                to += width;
            }
        }
    }

    @Override
    public void backward(Wanted wanted) {
        convolution.output().load(output.gradient());
        convolution.backward(wanted.input(), wanted.parameters());
        if (wanted.input()) {
            convolution.inputGradient().store(columns);
            ParallelFor.share(input.value().planes(), columns.size(), (from, to) -> {
                for (int p = from; p < to; p++) {
                    gather(p);
                    border.unpadGradient(input.gradient(), p);
                }
            });
        }
        if (wanted.parameters()) {
            convolution.addWeightGradient();
            bias.addGradient(output.gradient());
        }
    }

    private void gather(int p) {
        FeatureMaps padded = border.padded();
        float[] target = padded.values();
        float[] source = columns.values();
        int width = columns.width();
        int stride = geometry.stride();
        Arrays.fill(target, p * padded.plane(), (p + 1) * padded.plane(), 0);
        int from = p * geometry.kernel() * columns.plane();
        for (int v = 0; v < geometry.kernel(); v++) {
            for (int row = 0; row < columns.height(); row++) {
                int to = p * padded.plane() + row * padded.width() + v;
                for (int j = 0; j < width; j++) {
                    target[to + stride * j] += source[from + j];
                }
                from += width;
            }
        }
    }
}
