package org.asyndgan.generator.algorithm.image;

import org.asyndgan.base.FloatTensor;
import org.asyndgan.imaging.image.DraftGrid;

/**
 * The coarse image of a whole mask.
 *
 * @param image [C, S, S] in [−1, 1]
 * @param grid brings it to the size of its mask
 */
public record Draft(FloatTensor image, DraftGrid grid) {}
