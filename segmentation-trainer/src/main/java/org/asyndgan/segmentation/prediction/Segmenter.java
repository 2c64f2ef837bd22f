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

/** A trained network that finds the masks of whole images, of any size that its window fits into. Not thread-safe. */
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

    /** Throws a {@link CodedException} ADG-626 unless a segmentation trainer wrote the file. */
    static Segmenter open(Path weights) {
        NetworkFile file;
        try {
            file = NetworkFile.read(weights);
        } catch (IOException e) {
            throw unusable(weights, FileErrors.reason(e), e);
        }
        RunSettings run = file.run().orElseThrow(() -> unusable(weights, "they come without a run file", null));
        UNet network = new UNet(run.uNet(), 0);
        try {
            StateDictionary.assign(network.parameters(), file.tensors());
            return new Segmenter(run, network);
        } catch (IllegalArgumentException e) {
            network.close();
            throw unusable(weights, e.getMessage(), e);
        }
    }

    private static CodedException unusable(Path weights, String why, Exception cause) {
        return new CodedException(
                ErrorCode.WEIGHTS_INVALID,
                "The weights " + weights + " cannot be used (" + why
                        + "). Name the network.safetensors that a segmentation trainer wrote.",
                cause);
    }

    /** Which value in a mask is which class. */
    public ClassTable classes() {
        return new ClassTable(run.image().labels());
    }

    /** The classes of an image file's pixels, in the size that viewers show it in. */
    LabelMap mask(Path file) {
        return mask(WorkingImage.read(file, run.dataset()));
    }

    /**
     * The classes of an image's pixels.
     *
     * @param file where it came from, for messages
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
