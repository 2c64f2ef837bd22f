/**
 * The image of one case, from its files to the values that a network sees.
 *
 * <p>{@code ScanFiles} groups files into cases. {@code Scan} decodes one, and normalises each {@code Modality} as the run's
 * {@code DatasetSettings} say.
 */
package org.asyndgan.imaging.scan;
