package org.asyndgan.discriminator.page;

import org.asyndgan.base.FloatTensor;
import org.asyndgan.protocol.MaskUse;

/**
 * A synthetic image with the mask it was generated from.
 *
 * @param image in [-1, 1], shape [C, H, W]
 */
record ScoredImage(MaskUse mask, FloatTensor image) {}
