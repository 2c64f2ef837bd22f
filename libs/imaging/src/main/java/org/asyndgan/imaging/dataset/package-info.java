/**
 * Finds, validates and loads a site's pictures or volumes and their labels.
 *
 * <p>{@code DatasetFolder} finds the sites. {@code SiteFolder} lists a site's cases and their splits, from a manifest
 * or the {@code NnUnet} layout. {@code LabelMapping} and {@code ClassTable} convert label values to classes.
 * {@code Scan} decodes a case and normalises each {@code Modality}. {@code Preparation} makes a {@code SiteDataset} of them.
 * {@code PngFile} writes files in the same format. Invalid input raises {@code DatasetException}.
 */
package org.asyndgan.imaging.dataset;
