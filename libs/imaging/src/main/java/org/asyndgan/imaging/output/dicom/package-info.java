/** Writes predicted masks as RTSTRUCT or SEG. */
package org.asyndgan.imaging.output.dicom;
