/** Reads the DICOM objects that label a scan: contours (RTSTRUCT) and segmentations (SEG). */
package org.asyndgan.imaging.annotation;
