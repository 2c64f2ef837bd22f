package org.asyndgan.unet;

import java.util.Arrays;
import java.util.stream.IntStream;
import org.apache.commons.math3.stat.StatUtils;
import org.apache.commons.math3.stat.descriptive.rank.Percentile;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.imaging.image.IntensityWindow;

/**
 * nnU-Net's normalisation of a colour picture: z = (x − mean) / deviation, in each colour on its own.
 *
 * <p>One window for all colours, from the 0.5th to the 99.5th percentile of z, then restores the range that the augmentation
 * needs. Black pixels do not count, so padding changes nothing.
 */
final class ColourScores {

    /** Half of an 8-bit level, which keeps a constant colour flat. */
    private static final double MIN_DEVIATION = 1 / 255.0;

    private ColourScores() {}

    /** Converts [3, H, W] in [−1, 1] to the same shape and range. */
    static FloatTensor of(FloatTensor picture) {
        int plane = picture.size() / 3;
        int[] lit = IntStream.range(0, plane)
                .filter(p -> picture.at(p) > -1 || picture.at(plane + p) > -1 || picture.at(2 * plane + p) > -1)
                .toArray();
        if (lit.length == 0) {
            return picture;
        }
        double[] means = new double[3];
        double[] deviations = new double[3];
        double[] scores = new double[3 * lit.length];
        for (int c = 0; c < 3; c++) {
            int first = c * plane;
            double[] values =
                    Arrays.stream(lit).mapToDouble(p -> picture.at(first + p)).toArray();
            means[c] = StatUtils.mean(values);
            deviations[c] = Math.max(MIN_DEVIATION, Math.sqrt(StatUtils.populationVariance(values, means[c])));
            for (int i = 0; i < values.length; i++) {
                scores[c * values.length + i] = (values[i] - means[c]) / deviations[c];
            }
        }
        Percentile percentile = new Percentile().withEstimationType(Percentile.EstimationType.R_7);
        percentile.setData(scores);
        // A picture that is flat, or nearly so, gets a window of one deviation to each side.
        var window =
                new IntensityWindow(Math.min(-1, percentile.evaluate(0.5)), Math.max(1, percentile.evaluate(99.5)));
        return FloatTensor.generate(
                i -> window.of((picture.at(i) - means[i / plane]) / deviations[i / plane]), picture.shape());
    }
}
