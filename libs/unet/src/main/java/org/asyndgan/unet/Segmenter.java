package org.asyndgan.unet;

import java.util.List;
import java.util.Optional;
import java.util.function.DoubleConsumer;
import java.util.function.IntFunction;
import org.asyndgan.base.EvenlySpaced;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.LazyList;
import org.asyndgan.imaging.image.Box;
import org.asyndgan.imaging.image.Frame;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.Resize;
import org.asyndgan.imaging.scan.Scan;
import org.asyndgan.networks.RunNetworks;
import org.asyndgan.nn.network.Network;
import org.asyndgan.protocol.RunSettings;

/**
 * Predicts the mask of a whole case on the case's own grid. Scores use it as it is, and {@code segment --predict} cleans it.
 *
 * <p>Each slice is normalised and resampled as in training. The network sees only its {@link BodyWindow}, in sliding windows
 * if that is large. The class probabilities, not the classes, are resampled back, which gives smooth outlines. Not thread-safe.
 */
public final class Segmenter {

    /** The number of slices whose bodies decide the side of the window. A larger body in another slice gets several. */
    private static final int MEASURED_SLICES = 16;

    private final RunSettings run;
    private final int classes;
    private final UNetInput input;
    private final AveragedPrediction prediction;

    /** Uses a U-Net of this run, whose weights must not change any more; the caller closes it. */
    public Segmenter(RunSettings run, Network network) {
        this.run = run;
        this.classes = run.image().labels().size();
        this.input = new UNetInput(run, network.parameters());
        this.prediction = new AveragedPrediction(network, run.image().symmetry().flips());
    }

    /**
     * Returns the class of every pixel, with the slices of a volume stacked: [slices · H, W].
     *
     * @param scan read in the run's plane
     * @throws org.asyndgan.imaging.problem.DatasetException ADG-210 if the scan's channels do not fit the run
     */
    public LabelMap predict(Scan scan) {
        return predict(scan, fraction -> {});
    }

    /** Like {@link #predict(Scan)}, and reports the completed fraction of the case as it goes. */
    public LabelMap predict(Scan scan, DoubleConsumer progress) {
        List<LabelMap> slices = slicesOf(scan, progress);
        int plane = scan.height() * scan.width();
        byte[] stacked = new byte[scan.slices() * plane];
        for (int z = 0; z < scan.slices(); z++) {
            System.arraycopy(slices.get(z).toArray(), 0, stacked, z * plane, plane);
            progress.accept((z + 1.0) / scan.slices());
        }
        return LabelMap.adopt(scan.slices() * scan.height(), scan.width(), classes, stacked);
    }

    /** Returns the slices of {@link #predict(Scan)}, which are predicted when they are read. */
    public List<LabelMap> slicesOf(Scan scan, DoubleConsumer progress) {
        Resize size = scan.scaled(run.dataset());
        IntFunction<FloatTensor> images = scan.normalized(run.dataset(), size);
        var original = new Resize(scan.height(), scan.width());
        if (scan.isBlank()) {
            // Instance normalisation would amplify the noise until the network finds something.
            return List.of(background(original));
        }
        int side = side(new LazyList<>(scan.slices(), images));
        return new LazyList<>(
                scan.slices(),
                z -> predict(images.apply(z), side, original, part -> progress.accept((z + part) / scan.slices())));
    }

    /** Predicts images [C, H, W] at the run's scale, which need not belong together. */
    List<LabelMap> predict(List<FloatTensor> images) {
        int side = side(images);
        return images.stream()
                .map(image -> predict(image, side, new Resize(image.dim(1), image.dim(2)), part -> {}))
                .toList();
    }

    private int side(List<FloatTensor> images) {
        return BodyWindow.side(
                run,
                EvenlySpaced.of(images, MEASURED_SLICES).stream()
                        .flatMap(image -> BodyWindow.bodyIn(run, image).stream())
                        .toList());
    }

    private LabelMap predict(FloatTensor image, int side, Resize original, DoubleConsumer progress) {
        var frame = new Frame(
                image.dim(1), image.dim(2), new RunNetworks(run).uNetFrame().rows());
        FloatTensor padded = frame.around(image);
        Optional<Box> body = BodyWindow.bodyIn(run, padded);
        if (body.isEmpty()) {
            return background(original);
        }
        Box window = BodyWindow.around(body.get(), side, padded);
        FloatTensor found =
                new TiledPrediction(tile -> prediction.of(input.of(tile)), side).of(window.of(padded), progress);
        return original.mostLikely(
                classes,
                k -> frame.inside(window.placed(found.rows(k, k + 1), frame.rows(), frame.columns(), k == 0 ? 1 : 0)));
    }

    private LabelMap background(Resize size) {
        return LabelMap.adopt(size.height(), size.width(), classes, new byte[size.height() * size.width()]);
    }
}
