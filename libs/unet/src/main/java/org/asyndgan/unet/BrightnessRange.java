package org.asyndgan.unet;

import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.OptionalDouble;
import java.util.stream.IntStream;
import org.asyndgan.base.EvenlySpaced;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.imaging.image.TrainingSample;

/**
 * The range of the mean intensity of a U-Net's training images, per channel. It reveals some scans that the U-Net is not
 * made for, such as negatives. Black pixels do not count, so padding and air change nothing.
 *
 * @param min in [−1, 1], rounded down to a tenth
 * @param max rounded up
 */
public record BrightnessRange(List<Double> min, List<Double> max) {

    /** Its key in the metadata of a network file. */
    public static final String METADATA = "brightness";

    private static final int MAX_SAMPLES = 256;
    private static final double MARGIN = 0.2;

    static BrightnessRange of(List<TrainingSample> samples) {
        List<List<OptionalDouble>> chosen = EvenlySpaced.of(samples, MAX_SAMPLES).stream()
                .map(TrainingSample::image)
                .map(image -> IntStream.range(0, image.dim(0))
                        .mapToObj(channel -> mean(image, channel))
                        .toList())
                .toList();
        var range = new BrightnessRange(new ArrayList<>(), new ArrayList<>());
        IntStream.range(0, samples.get(0).image().dim(0)).forEach(channel -> {
            DoubleSummaryStatistics means = chosen.stream()
                    .flatMapToDouble(ofSample -> ofSample.get(channel).stream())
                    .summaryStatistics();
            range.min.add(means.getCount() == 0 ? -1 : Math.floor(10 * means.getMin()) / 10);
            range.max.add(means.getCount() == 0 ? 1 : Math.ceil(10 * means.getMax()) / 10);
        });
        return range;
    }

    /** Whether any channel of an image [C, H, W] in [−1, 1] lies clearly outside its range. */
    public boolean excludes(FloatTensor image) {
        return IntStream.range(0, image.dim(0))
                .anyMatch(channel -> mean(image, channel).stream()
                        .anyMatch(mean -> mean < min.get(channel) - MARGIN || mean > max.get(channel) + MARGIN));
    }

    private static OptionalDouble mean(FloatTensor image, int channel) {
        int plane = image.size() / image.dim(0);
        double sum = 0;
        int count = 0;
        for (int i = channel * plane; i < (channel + 1) * plane; i++) {
            sum += image.at(i) > -1 ? image.at(i) : 0;
            count += image.at(i) > -1 ? 1 : 0;
        }
        return count == 0 ? OptionalDouble.empty() : OptionalDouble.of(sum / count);
    }
}
