/**
 * Fits a U-Net's mask to the region that it was trained on, so that it can segment whole scans.
 *
 * <p>{@code OrganRule} tells organs from lesions, and {@code TrainedRegion} measures them in the training masks. In a new
 * scan, {@code RegionSearch} finds that region, and {@code MaskCleanup} removes what cannot belong to an organ.
 */
package org.asyndgan.unet.region;
