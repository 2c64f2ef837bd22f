package org.asyndgan.unet;

import java.util.function.DoubleConsumer;
import java.util.function.IntFunction;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.imaging.dataset.DatasetSettings;
import org.asyndgan.imaging.dataset.Scan;
import org.asyndgan.imaging.image.Frame;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.Resize;
import org.asyndgan.nn.network.Network;
import org.asyndgan.protocol.RunSettings;

/**
 * Predicts the mask of a whole case on the case's own grid. Both scores and {@code segment --predict} come from here.
 *
 * <p>Each slice is normalised and resampled as in training, and segmented by sliding windows. The class probabilities,
 * not the classes, are resampled back, which gives smooth outlines. Not thread-safe.
 */
public final class Segmenter {

    private final DatasetSettings settings;
    private final int classes;
    private final int window;
    private final TiledPrediction prediction;

    /** Uses a U-Net of this run; the caller closes it. */
    public Segmenter(RunSettings run, Network network) {
        this.settings = run.dataset();
        this.classes = run.image().labels().size();
        var averaged = new AveragedPrediction(network, run.image().symmetry().flips());
        this.window = run.uNetFrame().rows();
        this.prediction = new TiledPrediction(averaged, window);
    }

    /**
     * Returns the class of every pixel, with the slices of a volume stacked: [slices · H, W].
     *
     * @param scan read in the run's plane
     * @throws org.asyndgan.imaging.dataset.DatasetException ADG-210 if the scan's channels do not fit the run
     */
    public LabelMap predict(Scan scan) {
        return predict(scan, fraction -> {});
    }

    /** Like {@link #predict(Scan)}, and reports the completed fraction of the case after each window. */
    public LabelMap predict(Scan scan, DoubleConsumer progress) {
        Resize size = scan.scaled(settings);
        Frame frame = new Frame(size.height(), size.width(), window);
        Resize original = new Resize(scan.height(), scan.width());
        int plane = scan.height() * scan.width();
        byte[] stacked = new byte[scan.slices() * plane];
        IntFunction<FloatTensor> images = scan.normalized(settings, size);
        if (scan.isBlank()) {
            // Instance normalisation would amplify the noise until the network finds something.
            return LabelMap.adopt(scan.height(), scan.width(), classes, stacked);
        }
        for (int z = 0; z < scan.slices(); z++) {
            int slice = z;
            DoubleConsumer ofSlice = fraction -> progress.accept((slice + fraction) / scan.slices());
            FloatTensor probabilities = frame.inside(prediction.of(frame.around(images.apply(z)), ofSlice));
            LabelMap labels = original.mostLikely(classes, k -> probabilities.rows(k, k + 1));
            System.arraycopy(labels.toArray(), 0, stacked, z * plane, plane);
        }
        return LabelMap.adopt(scan.slices() * scan.height(), scan.width(), classes, stacked);
    }
}
