package org.asyndgan.imaging.volume;

import java.util.Optional;
import org.asyndgan.imaging.dataset.SiteName;

/**
 * Settings of an import.
 *
 * @param site the name of the output folder
 * @param leastLabelled minimum foreground pixels per slice
 * @param outline whether the edge of the head is marked as a class of its own, as the paper's brain masks have it
 * @param perVolume whether intensities are windowed per volume instead of per slice
 * @param modality the data set of an HDF5 brain file that holds the images
 * @param plane the slicing plane; if empty, the acquisition plane, which all patients must share
 * @param byIndex whether to match labels by voxel index if neither file has a position
 * @param overwrite whether the site's folder of an earlier import is replaced
 */
public record ImportSettings(
        String site,
        int leastLabelled,
        boolean outline,
        boolean perVolume,
        String modality,
        Optional<Plane> plane,
        boolean byIndex,
        boolean overwrite) {

    /** The paper's rule. */
    public static final int MIN_LABELLED = 10;

    public ImportSettings {
        if (!SiteName.isAllowed(site)) {
            throw new IllegalArgumentException(SiteName.refusal(site));
        }
        if (leastLabelled < 0) {
            throw new IllegalArgumentException("--least-labelled " + leastLabelled + " must not be negative");
        }
    }

    /** The defaults, except that an earlier import is overwritten. */
    static ImportSettings usual(String site) {
        return new ImportSettings(site, MIN_LABELLED, false, true, "t2", Optional.empty(), false, true);
    }
}
