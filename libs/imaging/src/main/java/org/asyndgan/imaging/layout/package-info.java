/**
 * Finds the cases in a folder, and freezes them.
 *
 * <p>{@code DatasetFolder} finds the sites, and {@code SiteFolder} lists a site's cases with their patients and split.
 * {@code FileList} freezes that list with the checksums of its files. {@code ScanTree} finds cases without labels.
 */
package org.asyndgan.imaging.layout;
