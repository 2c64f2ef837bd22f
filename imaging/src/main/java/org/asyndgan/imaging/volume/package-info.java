/**
 * Reads NIfTI, DICOM and HDF5 and converts them to site folders of 2D slices.
 *
 * <p>{@code VolumeImport} selects, windows and writes the slices. {@code VolumeSource} reads {@code NiftiFile} and
 * {@code DicomSeries} and aligns labels by their {@code Geometry}; {@code Hdf5Source} reads the paper's files.
 * {@code SliceCache} imports nnU-Net data sets on demand. {@code UnlabelledVolume} slices a volume for inference and
 * writes its mask as NIfTI.
 */
package org.asyndgan.imaging.volume;
