package org.asyndgan.imaging.scan;

import org.asyndgan.imaging.volume.Plane;

/**
 * The settings that decide how a volume is decoded.
 *
 * @param plane the plane in which it is sliced; {@link Plane#NONE} for its acquisition plane
 */
public record ScanReading(Plane plane, DicomUnits units) {

    /** For data that belongs to no run yet. */
    public static ScanReading in(Plane plane) {
        return new ScanReading(plane, DicomUnits.DECLARED);
    }
}
