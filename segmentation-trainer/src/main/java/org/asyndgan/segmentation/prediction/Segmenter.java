package org.asyndgan.segmentation.prediction;

import java.io.IOException;
import java.nio.file.Path;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.FileErrors;
import org.asyndgan.core.checkpoint.NetworkFile;
import org.asyndgan.core.protocol.RunSettings;
import org.asyndgan.core.segmentation.AveragedPrediction;
import org.asyndgan.core.segmentation.TiledPrediction;
import org.asyndgan.imaging.dataset.ClassTable;
import org.asyndgan.imaging.dataset.WorkingImage;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.RawImage;
import org.asyndgan.imaging.image.Resize;
import org.asyndgan.nn.architecture.UNet;
import org.asyndgan.nn.network.StateDictionary;

/** Predicts masks for whole images that are at least as large as the network's input window. Not thread-safe. */
public final class Segmenter implements AutoCloseable {

    private final RunSettings run;
    private final UNet network;
    private final TiledPrediction prediction;

    private Segmenter(RunSettings run, UNet network) {
        this.run = run;
        this.network = network;
        var averaged = new AveragedPrediction(network, run.image().symmetry().flips());
        this.prediction = new TiledPrediction(averaged, run.image().size());
    }

    /** Loads a network. Throws {@link CodedException} ADG-626 if the file is not from a segmentation trainer. */
    static Segmenter open(Path weights) {
        NetworkFile file;
        try {
            file = NetworkFile.read(weights);
        } catch (IOException e) {
            throw unusable(weights, FileErrors.reason(e), e);
        }
        RunSettings run = file.run().orElseThrow(() -> unusable(weights, "the run settings are missing", null));
        UNet network = new UNet(run.uNet(), 0);
        try {
            StateDictionary.assign(network.parameters(), file.tensors());
            return new Segmenter(run, network);
        } catch (IllegalArgumentException e) {
            network.close();
            throw unusable(weights, e.getMessage(), e);
        }
    }

    private static CodedException unusable(Path weights, String reason, Exception cause) {
        return new CodedException(
                ErrorCode.WEIGHTS_INVALID,
                "The weights " + weights + " cannot be used (" + reason
                        + "). Use a network.safetensors written by the segmentation trainer.",
                cause);
    }

    /** Returns the mapping from mask values to classes. */
    public ClassTable classes() {
        return new ClassTable(run.image().labels());
    }

    /** Predicts the class of each pixel of an image file, at the image's display size. */
    LabelMap mask(Path file) {
        return mask(WorkingImage.read(file, run.dataset()));
    }

    /**
     * Predicts the class of each pixel of an image.
     *
     * @param file the image's source, used in error messages
     */
    public LabelMap mask(Path file, RawImage image) {
        return mask(WorkingImage.of(file, image, run.dataset()));
    }

    private LabelMap mask(WorkingImage image) {
        return new Resize(image.height(), image.width()).of(prediction.of(image.image()));
    }

    @Override
    public void close() {
        network.close();
    }
}
