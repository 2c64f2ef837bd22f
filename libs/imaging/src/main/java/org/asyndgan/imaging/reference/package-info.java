/**
 * Anatomy from reference scans: unlabelled volumes that the centre owns.
 *
 * <p>Sites and centre divide unlabelled tissue into the same {@link org.asyndgan.imaging.reference.TissueBands}. A site
 * measures the intensities of each band, and the centre takes the bands' layout from a reference scan.
 */
package org.asyndgan.imaging.reference;
