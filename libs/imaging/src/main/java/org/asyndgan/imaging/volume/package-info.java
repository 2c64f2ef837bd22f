/**
 * Reads volumes as 2D slices, and writes slices as NIfTI.
 *
 * <p>{@code VolumeFiles} recognises volumes and selects a {@code VolumeFormat}: NIfTI, NRRD, MetaImage or DICOM.
 * {@code Slices} cuts them and aligns channels and labels by their {@code Geometry}.
 */
package org.asyndgan.imaging.volume;
