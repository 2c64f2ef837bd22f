package org.asyndgan.generator.algorithm.draft;

import java.util.stream.IntStream;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.nn.diffusion.BodyMeans;

/**
 * The sum and number of the answered pixel values in each region and channel, from which the {@link BodyMeans} follow.
 *
 * @param sums [2, C], row-major
 * @param counts [2, C], row-major
 * @param classCounts the number of answered pixels of each class
 */
@SuppressWarnings("ArrayRecordComponent") // accumulators, never compared
public record IntensitySums(int channels, double[] sums, long[] counts, long[] classCounts) {

    /** Less than one level of an 8-bit answer. */
    private static final double BLACK_TOLERANCE = 1e-4;

    static IntensitySums empty(int classes, int channels) {
        return new IntensitySums(
                channels,
                new double[BodyMeans.REGIONS * channels],
                new long[BodyMeans.REGIONS * channels],
                new long[classes]);
    }

    IntensitySums cleared() {
        return empty(classCounts.length, channels);
    }

    /** Adds an answer [C, H, W], except where it is NaN. */
    void add(LabelMap labels, boolean hasBodies, FloatTensor answer) {
        for (int p = 0; p < labels.size(); p++) {
            int region = BodyMeans.regionOf(labels.at(p), hasBodies);
            boolean isAnswered = false;
            for (int c = 0; c < channels; c++) {
                float value = answer.at(c * labels.size() + p);
                if (!Float.isNaN(value)) {
                    sums[region * channels + c] += value;
                    counts[region * channels + c]++;
                    isAnswered = true;
                }
            }
            classCounts[labels.at(p)] += isAnswered ? 1 : 0;
        }
    }

    IntensitySums plus(IntensitySums other) {
        return new IntensitySums(
                channels,
                IntStream.range(0, sums.length)
                        .mapToDouble(i -> sums[i] + other.sums[i])
                        .toArray(),
                sum(counts, other.counts),
                sum(classCounts, other.classCounts));
    }

    private static long[] sum(long[] left, long[] right) {
        return IntStream.range(0, left.length)
                .mapToLong(i -> left[i] + right[i])
                .toArray();
    }

    /** Returns the mean of element i of [2, C], or {@code otherwise} if it has no pixel. */
    double mean(int i, double otherwise) {
        return counts[i] == 0 ? otherwise : sums[i] / counts[i];
    }

    /** Whether class 0 has been answered, and always with -1, as outside a skull-stripped brain. */
    boolean isBackgroundBlack() {
        return classCounts[0] > 0 && IntStream.range(0, channels).allMatch(c -> mean(c, -1) < -1 + BLACK_TOLERANCE);
    }
}
