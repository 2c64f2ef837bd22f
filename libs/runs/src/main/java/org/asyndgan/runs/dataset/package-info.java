/**
 * The files of a synthetic data set. {@code SyntheticFolder} writes and reads them, {@code DataCard} describes them, and
 * {@code DatasetCopies} searches them for real images. {@code RealFolder} writes real cases in the same layout.
 */
package org.asyndgan.runs.dataset;
