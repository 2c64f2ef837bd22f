package org.asyndgan.unet.region;

import java.util.List;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.unet.region.TrainedRegion.Span;

/** A predicted mask, after a search for the network's region in it. */
public sealed interface RegionMask {

    /** Class indices on the scan's grid, [slices · H, W]. */
    LabelMap mask();

    /** Nothing was searched, because the network has no region or the scan has another plane. The mask is unchanged. */
    record Unsearched(LabelMap mask) implements RegionMask {}

    /**
     * The organs are nowhere arranged as in the training. The mask is unchanged.
     *
     * @param isLarger whether the scan is larger than the training volumes
     */
    record Missed(LabelMap mask, boolean isLarger) implements RegionMask {}

    /**
     * The mask is cleaned.
     *
     * @param place the region in mm from the scan's first corner, along slices, rows and columns
     * @param isLarger whether the scan is larger than the training volumes
     * @param displaced the organs that have lost their largest piece, although it was large enough
     * @param cut the organs that ran on beyond the region, and now end with it
     * @param outside the classes that still have voxels outside the region, and the tubes that leave it within the scan
     */
    record Found(
            LabelMap mask,
            List<Span> place,
            boolean isLarger,
            List<Integer> displaced,
            List<Integer> cut,
            List<Integer> outside)
            implements RegionMask {}
}
