package org.asyndgan.unet;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.imaging.image.IntensityWindow;
import org.asyndgan.imaging.scan.IntensityCurve;
import org.asyndgan.imaging.scan.Modality;
import org.asyndgan.nn.network.Parameters;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.UNetNormalization;

/**
 * Converts an image from the generator's normalisation to that of one U-Net, both [C, H, W] in [−1, 1]. Thread-safe.
 *
 * <p>It follows nnU-Net (Isensee et al. 2021), so that a score suffers from the same errors as a user's network. A channel
 * with a unit becomes linear in that unit, within its {@link UnitWindows window}. Colours become {@link ColourScores z-scores}.
 * Any other channel is already linear, and scaled per case. nnU-Net's further shift and scale would change nothing, because
 * instance normalisation follows the first convolution.
 */
public final class UNetInput {

    /**
     * Brings the noise of the strong augmentation near nnU-Net's, a tenth of a standard deviation. At full strength it would
     * drown soft tissue in a window that holds bone, and the small differences between z-scored colours.
     */
    private static final double NOISE_SCALE = 0.25;

    private final List<IntensityCurve> curves;
    private final Map<Integer, IntensityWindow> windows;
    private final boolean scoresColours;

    /** Takes the windows from the current weights of a U-Net of this run. */
    public UNetInput(RunSettings run, Parameters weights) {
        List<Modality> channels = run.image().modalities();
        this.curves = channels.stream().map(run.image().mapping()::of).toList();
        this.windows = UnitWindows.in(weights);
        this.scoresColours = run.segmentation().normalization() == UNetNormalization.NNUNET
                && run.isRgb()
                && channels.stream().allMatch(channel -> channel.normalization() == Modality.Normalization.PERCENTILE);
    }

    public FloatTensor of(FloatTensor image) {
        if (scoresColours) {
            return ColourScores.of(image);
        }
        return windows.isEmpty()
                ? image
                : FloatTensor.concatRows(IntStream.range(0, image.dim(0))
                        .mapToObj(c -> windowed(c, image.rows(c, c + 1)))
                        .toList());
    }

    private FloatTensor windowed(int channel, FloatTensor values) {
        IntensityWindow window = windows.get(channel);
        IntensityCurve curve = curves.get(channel);
        return window == null
                ? values
                : FloatTensor.generate(p -> window.of(curve.exported(values.at(p))), values.shape());
    }

    /** The factor of the augmentation's noise. */
    double noiseScale() {
        return scoresColours || !windows.isEmpty() ? NOISE_SCALE : 1;
    }
}
