package org.asyndgan.unet;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.asyndgan.base.EvenlySpaced;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.imaging.image.EightBit;
import org.asyndgan.imaging.image.IntensityWindow;
import org.asyndgan.imaging.image.TrainingSample;
import org.asyndgan.imaging.scan.IntensityCurve;
import org.asyndgan.imaging.scan.Modality;
import org.asyndgan.nn.architecture.UNet;
import org.asyndgan.nn.kernel.Parameter;
import org.asyndgan.nn.network.Parameters;
import org.asyndgan.protocol.RunSettings;

/**
 * A U-Net's window of each channel that has a unit: from the 0.5th to the 99.5th percentile of the labelled pixels of its first
 * training set, as in nnU-Net's rule for CT.
 *
 * <p>The windows are the tensor {@link UNet#WINDOWS} of the weights, so they reach every snapshot, file and site. No step
 * changes them, and fine-tuning keeps them, so the weights that a site sends hold none of its own. A channel whose window is
 * empty, as in random weights, keeps the generator's normalisation.
 */
final class UnitWindows {

    private static final int MAX_SAMPLES = 2000;
    private static final int LEVELS = 256;
    private static final double LOW = 0.005;
    private static final double HIGH = 0.995;

    private UnitWindows() {}

    /** Returns the windows that are not empty, by channel. */
    static Map<Integer, IntensityWindow> in(Parameters parameters) {
        Map<Integer, IntensityWindow> windows = new HashMap<>();
        tensor(parameters).ifPresent(tensor -> {
            float[] weights = parameters.values();
            for (int c = 0; c < tensor.shape().getFirst(); c++) {
                int first = tensor.offset() + 2 * c;
                if (weights[first] < weights[first + 1]) {
                    windows.put(c, new IntensityWindow(weights[first], weights[first + 1]));
                }
            }
        });
        return windows;
    }

    /** Sets the windows to those of a training set. */
    static void measure(RunSettings run, List<TrainingSample> samples, Parameters parameters) {
        tensor(parameters).ifPresent(tensor -> {
            float[] weights = parameters.values();
            long[][] histograms = labelledLevels(run.channels(), samples);
            for (int c = 0; c < histograms.length; c++) {
                Modality channel = run.image().modalities().get(c);
                if (channel.hasUnit()) {
                    IntensityCurve curve = run.image().mapping().of(channel);
                    weights[tensor.offset() + 2 * c] = curve.exported(quantile(histograms[c], LOW));
                    weights[tensor.offset() + 2 * c + 1] = curve.exported(quantile(histograms[c], HIGH));
                }
            }
            parameters.assign(weights);
        });
    }

    /** Returns weights [P] of this layout with empty windows. */
    static FloatTensor cleared(FloatTensor weights, Parameters layout) {
        float[] values = weights.toArray();
        tensor(layout).ifPresent(tensor -> Arrays.fill(values, tensor.offset(), tensor.offset() + tensor.size(), 0));
        return FloatTensor.adopt(values, values.length);
    }

    private static Optional<Parameter> tensor(Parameters parameters) {
        return parameters.layout().stream()
                .filter(tensor -> tensor.name().equals(UNet.WINDOWS))
                .findFirst();
    }

    private static long[][] labelledLevels(int channels, List<TrainingSample> samples) {
        long[][] histograms = new long[channels][LEVELS];
        for (TrainingSample sample : EvenlySpaced.of(samples, MAX_SAMPLES)) {
            FloatTensor image = sample.image();
            int plane = sample.labels().size();
            for (int p = 0; p < plane; p++) {
                if (sample.labels().at(p) > 0 && !sample.unlabelled().isUnknown(p)) {
                    for (int c = 0; c < channels; c++) {
                        histograms[c][EightBit.level(image.at(c * plane + p))]++;
                    }
                }
            }
        }
        return histograms;
    }

    /** The nearest-rank quantile in [−1, 1]; −1 for an empty histogram. */
    private static float quantile(long[] histogram, double share) {
        double needed = share * Arrays.stream(histogram).sum();
        int level = 0;
        for (long seen = histogram[0]; seen < needed; seen += histogram[level]) {
            level++;
        }
        return EightBit.decode(new byte[] {(byte) level}, 1).at(0);
    }
}
