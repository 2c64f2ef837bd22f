/**
 * A site's cases at a run's scale.
 *
 * <p>{@code Preparation} decodes each case to a {@code LoadedCase}, resamples it, and keeps it in the heap or in a
 * {@code CaseCache}. The result is a {@code SiteDataset}.
 */
package org.asyndgan.imaging.prepared;
