/**
 * Data set statistics and quality checks before training.
 *
 * <p>{@code DatasetSummary} reads every file once. {@code Inspection} reports on it, with warnings about duplicates,
 * train/test leakage and inconsistent labels. {@code SiteSurvey} also collects them while a site is prepared.
 */
package org.asyndgan.imaging.inspect;
