package org.asyndgan.generator.algorithm.image;

import org.asyndgan.base.FloatTensor;
import org.asyndgan.imaging.image.DraftGrid;
import org.asyndgan.imaging.image.Resize;
import org.asyndgan.nn.architecture.Upscaler;
import org.asyndgan.nn.network.Network;

/**
 * The coarse image of a whole mask.
 *
 * @param image [C, S, S] in [−1, 1]
 * @param grid brings it to the size of its mask
 */
public record Draft(FloatTensor image, DraftGrid grid) {

    /** Enlarges the draft with an {@link Upscaler}, by the whole factor up to 4 that brings it nearest to its mask's size. */
    public Draft upscaled(Network upscaler) {
        int side = grid.side();
        int longerSide = Math.max(grid.box().height(), grid.box().width());
        int factor = Math.min(Upscaler.FACTOR, Math.round((float) longerSide / side));
        if (factor <= 1) {
            return this;
        }
        FloatTensor large = upscaler.predict(image.reshape(image.dim(0), 1, side, side))
                .reshape(image.dim(0), Upscaler.FACTOR * side, Upscaler.FACTOR * side);
        return new Draft(
                new Resize(factor * side, factor * side).of(large.clipped()),
                new DraftGrid(grid.box(), grid.imageSide(), grid.flip(), factor * side, grid.resampling()));
    }

    /** Interpolates linearly between this draft, at 0, and another on the same grid, at 1. */
    Draft towards(Draft other, double fraction) {
        return new Draft(image.times(1 - fraction).plus(fraction, other.image), grid);
    }
}
