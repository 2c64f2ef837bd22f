package org.asyndgan.generator.algorithm.image;

import org.asyndgan.base.FloatTensor;
import org.asyndgan.imaging.image.LabelMap;

/**
 * Keeps the refiner from moving the mean intensity of a class, which its discriminators hardly notice.
 *
 * <p>For the refiner's change r and the blurred masks b_k of the classes, it subtracts Σ_k c_k · b_k, with the c_k for which the
 * mean change in each class is 0. Exact masks would leave a step along each outline, which a segmentation network could learn.
 */
final class ClassMeans {

    private static final double[] BLUR = {0.25, 0.5, 0.25};
    /** Converges for all but scattered single pixels, for which an exact solution would be large. */
    private static final int ITERATIONS = 16;

    private final LabelMap mask;
    private final int[] areas;
    /** The mean of b_k in class j, at [j][k]. */
    private final double[][] overlap;

    ClassMeans(LabelMap mask) {
        this.mask = mask;
        this.areas = mask.histogram();
        this.overlap = new double[areas.length][areas.length];
        forEachNeighbour((p, k, weight) -> overlap[mask.at(p)][k] += weight / areas[mask.at(p)]);
    }

    /** Returns the refined image with the draft's class means, all [C, H, W] in [−1, 1]. */
    FloatTensor restored(FloatTensor refined, FloatTensor draft) {
        int channels = refined.dim(0);
        double[][] offsets = new double[channels][];
        for (int c = 0; c < channels; c++) {
            double[] change = new double[areas.length];
            for (int p = 0; p < mask.size(); p++) {
                int i = c * mask.size() + p;
                change[mask.at(p)] += (double) (refined.at(i) - draft.at(i)) / areas[mask.at(p)];
            }
            offsets[c] = solve(change);
        }
        float[] values = refined.toArray();
        forEachNeighbour((p, k, weight) -> {
            for (int c = 0; c < channels; c++) {
                values[c * mask.size() + p] -= (float) (weight * offsets[c][k]);
            }
        });
        return FloatTensor.adopt(values, refined.shape()).clipped();
    }

    private double[] solve(double[] change) {
        double[] offsets = new double[change.length];
        for (int iteration = 0; iteration < ITERATIONS; iteration++) {
            for (int j = 0; j < offsets.length; j++) {
                double left = change[j];
                for (int k = 0; k < offsets.length; k++) {
                    left -= overlap[j][k] * offsets[k];
                }
                offsets[j] += left;
            }
        }
        return offsets;
    }

    private void forEachNeighbour(Neighbour action) {
        int width = mask.width();
        for (int y = 0; y < mask.height(); y++) {
            for (int i = 0; i < BLUR.length; i++) {
                int row = Math.clamp(y + i - 1L, 0, mask.height() - 1) * width;
                for (int x = 0; x < width; x++) {
                    for (int j = 0; j < BLUR.length; j++) {
                        action.accept(
                                y * width + x, mask.at(row + Math.clamp(x + j - 1L, 0, width - 1)), BLUR[i] * BLUR[j]);
                    }
                }
            }
        }
    }

    private interface Neighbour {
        void accept(int position, int neighboursClass, double weight);
    }
}
