package org.asyndgan.generator.algorithm.mask;

import org.asyndgan.base.FloatTensor;
import org.asyndgan.imaging.image.LabelMap;

/**
 * What the draft network knows about one slice.
 *
 * @param labels at the draft's size S
 * @param context [3, S, S]; see {@link org.asyndgan.imaging.image.SliceContext}
 */
public record DraftMask(LabelMap labels, FloatTensor context) {}
