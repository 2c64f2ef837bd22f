package org.asyndgan.cli.report;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.math3.stat.regression.SimpleRegression;
import org.asyndgan.base.EvenlySpaced;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.imaging.dataset.TrainingSample;
import org.asyndgan.imaging.image.BodyMask;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.segmentation.evaluation.Html;
import org.asyndgan.segmentation.evaluation.Picture;

/**
 * Compares synthetic volumes with real ones at the same scale.
 *
 * @param synthetic at least one volume
 * @param real at least one volume, at the run's slice spacing
 */
public record VolumeComparison(RunSettings run, List<List<TrainingSample>> synthetic, List<List<TrainingSample>> real) {

    private static final int MAX_VOLUMES = 24;

    /** One line with the correlation of neighbouring slices, and their difference. */
    public String describe() {
        return String.format(
                Locale.ROOT,
                "Correlation of neighbouring slices: %.2f in synthetic and %.2f in real volumes; without the air, %.2f and %.2f."
                        + " They differ %.2f times as much as real ones.",
                correlation(synthetic, Float.NEGATIVE_INFINITY),
                correlation(real, Float.NEGATIVE_INFINITY),
                correlation(synthetic, BodyMask.TISSUE),
                correlation(real, BodyMask.TISSUE),
                difference(synthetic) / difference(real));
    }

    /** The mean absolute difference between a voxel and the one behind it, averaged over pairs of slices. */
    static double difference(List<List<TrainingSample>> volumes) {
        return EvenlySpaced.of(volumes, MAX_VOLUMES).stream()
                .map(List::copyOf)
                .flatMap(volume -> IntStream.range(1, volume.size())
                        .mapToObj(z ->
                                volume.get(z).image().plus(-1, volume.get(z - 1).image())))
                .mapToDouble(step -> IntStream.range(0, step.size())
                        .mapToDouble(i -> Math.abs(step.at(i)))
                        .average()
                        .orElse(0))
                .average()
                .orElse(0);
    }

    /** Pearson's r between voxels above a value and those behind them, averaged over volumes and channels. */
    static double correlation(List<List<TrainingSample>> volumes, float above) {
        return EvenlySpaced.of(volumes, MAX_VOLUMES).stream()
                .flatMap(volume -> regressions(volume, above).stream())
                .mapToDouble(SimpleRegression::getR)
                .filter(Double::isFinite)
                .average()
                .orElse(0);
    }

    private static List<SimpleRegression> regressions(List<TrainingSample> volume, float above) {
        FloatTensor previous = volume.get(0).image();
        List<SimpleRegression> channels =
                Stream.generate(SimpleRegression::new).limit(previous.dim(0)).toList();
        for (TrainingSample slice : volume.subList(1, volume.size())) {
            FloatTensor image = slice.image();
            for (int i = 0; i < image.size(); i++) {
                if (previous.at(i) > above && image.at(i) > above) {
                    channels.get(i / slice.labels().size()).addData(previous.at(i), image.at(i));
                }
            }
            previous = image;
        }
        return channels;
    }

    /** Renders the first real and the first synthetic volume, cut through their labels. */
    public String html() {
        List<TrainingSample> ofReal = planes(real.get(0));
        List<TrainingSample> ofSynthetic = planes(synthetic.get(0));
        List<Picture.Pair> pairs = IntStream.range(0, ofReal.size())
                .mapToObj(i ->
                        new Picture.Pair(ofReal.get(i), ofSynthetic.get(i), i == 0 ? "one slice" : "across the slices"))
                .toList();
        return Html.details(
                "A real and a synthetic volume in three planes",
                Html.note(
                        "Cuts across the slices show whether neighbouring slices fit together. Their correlation is 1 if they are alike. "
                                + describe()),
                Picture.sideBySide(pairs, run));
    }

    /** The slice with the most labels, and the two cuts across the slices through their centre, at the same scale. */
    List<TrainingSample> planes(List<TrainingSample> volume) {
        int[] background =
                volume.stream().mapToInt(slice -> slice.labels().histogram()[0]).toArray();
        int z = IntStream.range(0, background.length)
                .boxed()
                .min(Comparator.comparingInt(i -> background[i]))
                .orElseThrow();
        LabelMap labels = volume.get(z).labels();
        int side = labels.width();
        int[] labelled =
                IntStream.range(0, labels.size()).filter(p -> labels.at(p) > 0).toArray();
        int row = (int) IntStream.of(labelled).map(p -> p / side).average().orElse(side / 2.0);
        int column = (int) IntStream.of(labelled).map(p -> p % side).average().orElse(side / 2.0);
        return List.of(
                volume.get(z), across(volume, z, i -> row * side + i), across(volume, z, i -> i * side + column));
    }

    /** A square cut along a line of pixels, with the last slices at the top. A long volume is cropped around slice {@code focus}. */
    private TrainingSample across(List<TrainingSample> volume, int focus, IntUnaryOperator line) {
        int side = run.image().size();
        double middle = volume.size() * run.sliceDistance() > side ? focus + 0.5 : volume.size() / 2.0;
        float[] image = new float[run.channels() * side * side];
        byte[] labels = new byte[side * side];
        Arrays.fill(image, -1);
        for (int y = 0; y < side; y++) {
            int z = (int) Math.floor(middle + (side / 2.0 - y - 0.5) / run.sliceDistance());
            if (z < 0 || z >= volume.size()) {
                continue;
            }
            TrainingSample slice = volume.get(z);
            for (int x = 0; x < side; x++) {
                labels[y * side + x] = (byte) slice.labels().at(line.applyAsInt(x));
                for (int c = 0; c < run.channels(); c++) {
                    image[(c * side + y) * side + x] = slice.image().at(c * labels.length + line.applyAsInt(x));
                }
            }
        }
        return new TrainingSample(
                FloatTensor.adopt(image, run.channels(), side, side),
                LabelMap.adopt(side, side, run.image().labels().size(), labels));
    }
}
