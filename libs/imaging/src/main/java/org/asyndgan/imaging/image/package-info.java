/**
 * In-memory images and label maps, and their transforms: resize, crop, flip, warp and quantisation.
 *
 * <p>A decoded file is a {@code RawImage}. Network input is a {@code org.asyndgan.base.FloatTensor} [C, H, W] in [-1,
 * 1] with a {@code LabelMap}; every geometric transform applies to both. This package does no I/O.
 */
package org.asyndgan.imaging.image;
