/**
 * Decodes 2D image files with their orientation and palette; the entry point is {@code ImageDecoder}.
 *
 * <p>The JDK reads PNG and JPEG. TwelveMonkeys reads TIFF, including BigTIFF, 16-bit predictors and floating-point
 * samples.
 */
package org.asyndgan.imaging.file;
