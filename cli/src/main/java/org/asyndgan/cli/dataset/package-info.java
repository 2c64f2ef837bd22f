/**
 * The files of a synthetic data set. {@code SyntheticFolder} writes and reads them, {@code DataCard} describes them, and
 * {@code DatasetCopies} searches them for real images.
 */
package org.asyndgan.cli.dataset;
