/**
 * Reads volumes as 2D slices, and writes slices as NIfTI.
 *
 * <p>{@code FileFormats} lists every format that is read. {@code VolumeFiles} recognises volumes and selects their {@code VolumeFormat}.
 * {@code Slices} cuts them and aligns channels and labels by their {@code Geometry}.
 */
package org.asyndgan.imaging.volume;
