package org.asyndgan.nn.architecture;

import java.util.Arrays;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.nn.graph.Graph;
import org.asyndgan.nn.graph.NamedTensors;
import org.asyndgan.nn.graph.Value;
import org.asyndgan.nn.layer.Activation;

/** A generator that adds a residual r to a draft d, ŷ = clip(d + r, −1, 1), and keeps r small with a loss of its own. */
interface ResidualGenerator extends GeneratorArchitecture {

    /** The output r, [B, C, H, W]. */
    String RESIDUAL = "residual";

    /** The weight of the loss on the residual's block means, and the side of a block in pixels of the draft. */
    double COARSE_WEIGHT = 3;

    int COARSE_SIDE = 8;

    /** Muon's learning rate is 0.003 by default. */
    double RELATIVE_MUON_RATE = 6;

    Options options();

    /** Declares the outputs r and ŷ. */
    static void output(Graph graph, Value draft, Value residual) {
        graph.output(RESIDUAL, residual);
        graph.output(IMAGE, residual.plus(draft).activate(Activation.HARD_TANH));
    }

    @Override
    default double distanceFromDraft(NamedTensors outputs) {
        FloatTensor residual = outputs.get(RESIDUAL);
        return residual.norm() / Math.sqrt(residual.size());
    }

    /**
     * Keeps the image near its draft. The loss is the mean square of r, plus 3 times that of its means over blocks of 8 × 8
     * pixels of the draft, which is an eighth of the image's side by default.
     */
    @Override
    default NamedTensors penaltyGradient(NamedTensors outputs) {
        FloatTensor residual = outputs.get(RESIDUAL);
        int block = (int) Math.max(1, Math.round(COARSE_SIDE * options().enlargement()));
        int height = residual.dim(2);
        int width = residual.dim(3);
        float[] means = residual.toArray();
        for (int c = 0; c < residual.dim(0) * residual.dim(1); c++) {
            for (int top = 0; top < height; top += block) {
                for (int left = 0; left < width; left += block) {
                    int first = (c * height + top) * width + left;
                    replaceByMean(means, first, width, Math.min(block, height - top), Math.min(block, width - left));
                }
            }
        }
        FloatTensor sum = residual.plus(COARSE_WEIGHT, FloatTensor.adopt(means, residual.shape()));
        return NamedTensors.of(RESIDUAL, sum.times(2.0 / residual.size()));
    }

    private static void replaceByMean(float[] values, int first, int stride, int rows, int columns) {
        float sum = 0;
        for (int row = 0; row < rows; row++) {
            for (int column = 0; column < columns; column++) {
                sum += values[first + row * stride + column];
            }
        }
        for (int row = 0; row < rows; row++) {
            Arrays.fill(values, first + row * stride, first + row * stride + columns, sum / (rows * columns));
        }
    }
}
