package org.asyndgan.segmentation.prediction;

import java.util.Map;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.imaging.inspect.Grid;
import org.asyndgan.imaging.scan.Fit;
import org.asyndgan.protocol.RunSettings;

/** What a picture shows if its size differs from that of a run's pictures. A picture does not state it. */
public enum PictureScale {
    /** Such a picture is refused. */
    UNKNOWN,
    /** A larger or smaller field at the same magnification. */
    KEEP,
    /** The same field at another resolution. */
    RESIZE;

    public static final String HELP =
            "For pictures of another size than the run's: keep if they have the same magnification, or resize if they show the same field.";

    /** Returns the settings that read pictures in this way. Throws ADG-627 if the run has no field to resize them to. */
    public RunSettings applyTo(RunSettings run) {
        if (this == UNKNOWN || run.dataset().hasVolumes()) {
            return run;
        }
        if (this == RESIZE && !resizes(run)) {
            throw new CodedException(
                    ErrorCode.PREDICTION_INPUT_INVALID,
                    "This network keeps the magnification of every picture, so --scale resize cannot apply. Bring your pictures to the magnification of its training, and leave the option out.");
        }
        return this == KEEP ? run.with(Map.of("image.spacing", run.image().sourcePixels(), "image.loadSize", 0)) : run;
    }

    /**
     * Fails with ADG-627 if the scale is unknown and matters for a picture of this size.
     *
     * @param subject begins the message, such as "Image a.png"
     */
    public void requireKnown(String subject, int height, int width, RunSettings run) {
        int usual = run.image().sourceSize();
        double ratio = (double) side(height, width, run) / usual;
        if (this == UNKNOWN && resizes(run) && usual > 0 && Math.max(ratio, 1 / ratio) > Grid.ALIKE) {
            throw new CodedException(
                    ErrorCode.PREDICTION_INPUT_INVALID,
                    subject + " is " + width + " x " + height + " pixels, but the training images had about " + usual
                            + " pixels on the " + (run.image().fit() == Fit.RESIZE ? "longer" : "shorter")
                            + " side, so its scale is unknown. Add --scale keep if it"
                            + " has their magnification, or --scale resize if it shows the same field at another resolution.");
        }
    }

    /** The side of a picture that {@code image.sourceSize} refers to. */
    public static int side(int height, int width, RunSettings run) {
        return run.image().fit() == Fit.RESIZE ? Math.max(height, width) : Math.min(height, width);
    }

    private static boolean resizes(RunSettings run) {
        return run.image().spacing() == 0
                && (run.image().fit() == Fit.RESIZE || run.image().loadSize() > 0);
    }
}
