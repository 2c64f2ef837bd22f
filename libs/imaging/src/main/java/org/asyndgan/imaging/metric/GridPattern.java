package org.asyndgan.imaging.metric;

import java.util.List;
import org.asyndgan.base.FloatTensor;

/**
 * Measures the checkerboard artefacts of upsampling layers (Odena et al. 2016).
 *
 * <p>The detail d is a pixel minus its local {@value #PERIOD} x {@value #PERIOD} mean. An artefact has the same phase
 * in every image, so it survives averaging over all cells of that size. With p the position in a cell, the measure is
 *
 * <pre>√(mean over p of (mean of d at p)² / mean of d²)</pre>
 *
 * <p>It is 1 for a pure grid and about 1/√n for n cells without one.
 */
public final class GridPattern {

    /** The period in pixels: the generator upsamples twice by 2. */
    private static final int PERIOD = 4;

    private GridPattern() {}

    /**
     * Computes the measure over a set of images.
     *
     * @param images the images, each [C, H, W], with the same C
     * @return a value in [0, 1]; 0 if there is no detail
     */
    public static double of(List<FloatTensor> images) {
        double[] sums = new double[PERIOD * PERIOD * images.get(0).dim(0)];
        double[] squares = new double[sums.length];
        long[] counts = new long[sums.length];
        for (FloatTensor image : images) {
            for (int channel = 0; channel < image.dim(0); channel++) {
                for (int row = PERIOD / 2; row < image.dim(1) - PERIOD / 2; row++) {
                    for (int column = PERIOD / 2; column < image.dim(2) - PERIOD / 2; column++) {
                        int place = (channel * PERIOD + row % PERIOD) * PERIOD + column % PERIOD;
                        double detail = detail(image, channel, row, column);
                        sums[place] += detail;
                        squares[place] += detail * detail;
                        counts[place]++;
                    }
                }
            }
        }
        double grid = 0;
        double all = 0;
        for (int place = 0; place < sums.length; place++) {
            grid += Math.pow(sums[place] / Math.max(1, counts[place]), 2);
            all += squares[place] / Math.max(1, counts[place]);
        }
        return all == 0 ? 0 : Math.sqrt(grid / all);
    }

    private static double detail(FloatTensor image, int channel, int row, int column) {
        int width = image.dim(2);
        int plane = channel * image.dim(1) * width;
        double sum = 0;
        for (int r = row - PERIOD / 2; r < row + PERIOD / 2; r++) {
            for (int c = column - PERIOD / 2; c < column + PERIOD / 2; c++) {
                sum += image.at(plane + r * width + c);
            }
        }
        return image.at(plane + row * width + column) - sum / (PERIOD * PERIOD);
    }
}
