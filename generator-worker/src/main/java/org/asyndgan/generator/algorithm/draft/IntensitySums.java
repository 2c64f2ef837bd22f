package org.asyndgan.generator.algorithm.draft;

import java.util.Arrays;
import java.util.stream.IntStream;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.imaging.image.LabelMap;

/**
 * The sum and number of the answered pixel values in each class and channel, from which the class means follow.
 *
 * @param sums [K, C], row-major
 * @param counts [K, C], row-major
 */
@SuppressWarnings("ArrayRecordComponent") // accumulators, never compared
public record IntensitySums(int channels, double[] sums, long[] counts) {

    /** Less than one level of an 8-bit answer. */
    private static final double BLACK_TOLERANCE = 1e-4;

    static IntensitySums empty(int classes, int channels) {
        return new IntensitySums(channels, new double[classes * channels], new long[classes * channels]);
    }

    IntensitySums cleared() {
        return empty(sums.length / channels, channels);
    }

    /** Adds an answer [C, H, W], except where it is NaN. */
    void add(LabelMap labels, FloatTensor answer) {
        for (int c = 0; c < channels; c++) {
            for (int p = 0; p < labels.size(); p++) {
                float value = answer.at(c * labels.size() + p);
                if (!Float.isNaN(value)) {
                    sums[labels.at(p) * channels + c] += value;
                    counts[labels.at(p) * channels + c]++;
                }
            }
        }
    }

    IntensitySums plus(IntensitySums other) {
        return new IntensitySums(
                channels,
                IntStream.range(0, sums.length)
                        .mapToDouble(i -> sums[i] + other.sums[i])
                        .toArray(),
                IntStream.range(0, counts.length)
                        .mapToLong(i -> counts[i] + other.counts[i])
                        .toArray());
    }

    /** Returns the mean of element i of [K, C], or {@code otherwise} if it has no pixel. */
    double mean(int i, double otherwise) {
        return counts[i] == 0 ? otherwise : sums[i] / counts[i];
    }

    /** The number of answered pixels of each class, in the channel that has most. */
    long[] classCounts() {
        return IntStream.range(0, counts.length / channels)
                .mapToLong(k -> Arrays.stream(counts, k * channels, (k + 1) * channels)
                        .max()
                        .orElseThrow())
                .toArray();
    }

    /** Whether class 0 has been answered, and always with -1, as outside a skull-stripped brain. */
    boolean isBackgroundBlack() {
        return classCounts()[0] > 0 && IntStream.range(0, channels).allMatch(c -> mean(c, -1) < -1 + BLACK_TOLERANCE);
    }
}
