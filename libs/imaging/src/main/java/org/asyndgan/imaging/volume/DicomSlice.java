package org.asyndgan.imaging.volume;

import java.util.Arrays;
import java.util.Optional;
import org.asyndgan.imaging.access.Listing;
import org.asyndgan.imaging.dicom.DicomFile;
import org.asyndgan.imaging.dicom.DicomFrames;
import org.asyndgan.imaging.dicom.FunctionalGroups;
import org.asyndgan.imaging.dicom.Tag;
import org.asyndgan.imaging.space.Vector;
import org.asyndgan.imaging.volume.DicomScan.Source;

/**
 * The header of one slice of a series: a classic file, or one frame of an enhanced file.
 *
 * @param number InstanceNumber, or the number of a frame
 * @param place position and orientation
 * @param spacing PixelSpacing [2]: row and column spacing, mm; length 0 if missing
 */
@SuppressWarnings("ArrayRecordComponent") // handed from reader to series, never compared
record DicomSlice(
        Source source,
        DicomFile file,
        FunctionalGroups groups,
        Optional<Double> number,
        Optional<Place> place,
        double[] spacing) {

    static final String LABEL =
            "it is an RTSTRUCT or a SEG, which labels a scan but shows none. Put the scan in its place";

    /**
     * The image plane (PS3.3, C.7.6.2.1.1).
     *
     * @param corner [3], the centre of the first pixel, in mm
     * @param across [3], the vector from a pixel to the next in its row, in mm
     * @param down [3], the vector from a pixel to the next in its column, in mm
     * @param thickness the slice thickness in mm
     */
    record Place(double[] corner, double[] across, double[] down, double thickness) {

        /** The position along the slice normal, in mm. */
        double height() {
            return Vector.dot(corner, Vector.normal(across, down));
        }
    }

    /** Fails with ADG-206 if the geometry is invalid. */
    static DicomSlice of(Source source, DicomFile file, FunctionalGroups groups) {
        int frame = source.index();
        double[] spacing = groups.holder(frame, Tag.PIXEL_MEASURES, Tag.PIXEL_SPACING)
                .numbers(Tag.PIXEL_SPACING, 2)
                .orElse(new double[0]);
        if (!Arrays.stream(spacing).allMatch(mm -> mm > 0 && Double.isFinite(mm))) {
            throw file.refused("its pixel spacing is " + Arrays.toString(spacing) + " mm");
        }
        Optional<Double> number = source.frame() > 0 && DicomFrames.count(file) > 1
                ? Optional.of((double) source.frame())
                : file.decimal(Tag.INSTANCE_NUMBER);
        return new DicomSlice(source, file, groups, number, place(file, groups, frame, spacing), spacing);
    }

    private static Optional<Place> place(DicomFile file, FunctionalGroups groups, int frame, double[] spacing) {
        Optional<double[]> position =
                groups.holder(frame, Tag.PLANE_POSITION, Tag.POSITION).numbers(Tag.POSITION, 3);
        Optional<double[]> orientation =
                groups.holder(frame, Tag.PLANE_ORIENTATION, Tag.ORIENTATION).numbers(Tag.ORIENTATION, 6);
        if (position.isEmpty() || orientation.isEmpty() || spacing.length == 0) {
            return Optional.empty();
        }
        double[] cosines = orientation.get();
        double thickness = groups.holder(frame, Tag.PIXEL_MEASURES, Tag.THICKNESS)
                .decimal(Tag.THICKNESS)
                .orElse(1.0);
        // PixelSpacing lists the row spacing (the vertical step) first.
        Place place = new Place(
                position.get(),
                Vector.plus(new double[3], spacing[1], Arrays.copyOfRange(cosines, 0, 3)),
                Vector.plus(new double[3], spacing[0], Arrays.copyOfRange(cosines, 3, 6)),
                thickness > 0 ? thickness : 1);
        if (!Double.isFinite(place.height())) {
            throw file.refused("its orientation " + Arrays.toString(cosines) + " is invalid");
        }
        return Optional.of(place);
    }

    /** For messages. */
    String name() {
        return Listing.name(source.file()) + (source.frame() > 0 ? " (frame " + source.frame() + ")" : "");
    }

    int height() {
        return file.number(Tag.ROWS, 0);
    }

    int width() {
        return file.number(Tag.COLUMNS, 0);
    }

    /** Whether the smallest value is shown white. */
    boolean isInverted() {
        return file.text(Tag.PHOTOMETRIC).orElse("").equals("MONOCHROME1");
    }
}
