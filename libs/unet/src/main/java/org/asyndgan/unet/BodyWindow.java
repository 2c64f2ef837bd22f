package org.asyndgan.unet;

import java.util.List;
import java.util.Optional;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.imaging.image.BodyMask;
import org.asyndgan.imaging.image.Box;
import org.asyndgan.networks.RunNetworks;
import org.asyndgan.protocol.RunSettings;

/**
 * The square around the body that a U-Net sees of a slice, in training and in predictions alike, as nnU-Net crops its cases.
 * The air outside it is background. Only runs with body masks have air.
 */
final class BodyWindow {

    /** The least air around the body on each side, in pixels. */
    private static final int MARGIN = 4;

    private BodyWindow() {}

    /** Returns the box around all that is brighter than air in any channel of [C, H, W]; empty if the slice is all air. */
    static Optional<Box> bodyIn(RunSettings run, FloatTensor image) {
        return run.dataset().skipsAir() ? BodyMask.boxOfTissue(image) : Optional.of(whole(image));
    }

    /**
     * Returns the side of the window that holds any of these bodies, from half of the U-Net's whole frame to all of it.
     * A smaller one would change the statistics of the instance normalisation too much.
     */
    static int side(RunSettings run, List<Box> bodies) {
        int whole = new RunNetworks(run).uNetFrame().rows();
        int needed = bodies.stream()
                .mapToInt(body -> Math.max(body.height(), body.width()) + 2 * MARGIN)
                .reduce(whole / 2, Math::max);
        int multiple = new RunNetworks(run).uNet().sizeMultiple();
        return Math.min(whole, (needed + multiple - 1) / multiple * multiple);
    }

    /** Returns the window of this side around a body in [C, H, W], or a larger part if the body does not fit into it. */
    static Box around(Box body, int side, FloatTensor image) {
        return body.resized(Math.max(side, body.height()), Math.max(side, body.width()), whole(image));
    }

    static Box whole(FloatTensor image) {
        return new Box(0, 0, image.dim(1), image.dim(2));
    }
}
