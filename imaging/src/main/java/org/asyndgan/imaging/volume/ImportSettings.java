package org.asyndgan.imaging.volume;

import java.util.Optional;
import org.asyndgan.imaging.dataset.SiteName;

/**
 * Settings of an import.
 *
 * @param site the name of the output folder
 * @param minLabelled minimum foreground pixels per slice
 * @param outline whether to label the head's outline as a separate class, as in the paper's brain masks
 * @param perVolume whether intensities are windowed per volume instead of per slice
 * @param modality the data set of an HDF5 brain file that holds the images
 * @param plane the slicing plane; if empty, the acquisition plane, which all patients must share
 * @param byIndex whether to match labels by voxel index if neither file has a position
 * @param overwrite whether to replace the output of an earlier import
 */
public record ImportSettings(
        String site,
        int minLabelled,
        boolean outline,
        boolean perVolume,
        String modality,
        Optional<Plane> plane,
        boolean byIndex,
        boolean overwrite) {

    /** The minimum number of foreground pixels per slice in the paper. */
    public static final int MIN_LABELLED = 10;

    public ImportSettings {
        if (!SiteName.isAllowed(site)) {
            throw new IllegalArgumentException(SiteName.refusal(site));
        }
        if (minLabelled < 0) {
            throw new IllegalArgumentException("--min-labelled " + minLabelled + " must not be negative");
        }
    }

    /** Returns the default settings, but with overwriting of an earlier import enabled. */
    static ImportSettings defaults(String site) {
        return new ImportSettings(site, MIN_LABELLED, false, true, "t2", Optional.empty(), false, true);
    }
}
