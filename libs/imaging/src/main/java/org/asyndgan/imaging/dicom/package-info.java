/** The encoding of DICOM files: their elements and sequences, whatever object they describe. */
package org.asyndgan.imaging.dicom;
