package org.asyndgan.imaging.volume;

import java.util.Set;
import org.asyndgan.base.CodedException;
import org.asyndgan.imaging.dicom.Conversions;
import org.asyndgan.imaging.dicom.DicomFile;
import org.asyndgan.imaging.dicom.DicomFrames;
import org.asyndgan.imaging.dicom.FunctionalGroups;
import org.asyndgan.imaging.dicom.Tag;

/** What the header of a DICOM image says that it holds. */
enum DicomContent {
    /** One or more slices of a volume. */
    SLICES,
    /** A picture, or a clip of them. */
    PICTURE,
    /** A grey frame without a position: a picture if it is alone in its series, and otherwise a slice. */
    CAPTURE;

    static final Set<String> TOMOGRAPHY = Set.of("CT", "MR", "PT");
    static final String SECONDARY_CAPTURE = "1.2.840.10008.5.1.4.1.1.7";

    private static final String PARAMETRIC_MAP = "1.2.840.10008.5.1.4.1.1.30";
    private static final String WHOLE_SLIDE = "1.2.840.10008.5.1.4.1.1.77.1.6";

    /** Computed, digital and film radiography, mammography, dental X-rays, angiography and fluoroscopy. */
    private static final Set<String> RADIOGRAPHY = Set.of("CR", "DX", "RG", "MG", "IO", "PX", "XA", "RF");

    /** Rotational angiography and tomosynthesis export the slices of a volume under these modalities, each with its position. */
    private static final Set<String> ALSO_VOLUMES = Set.of("XA", "MG");

    /** Ultrasound, endoscopy, microscopy, and photography of the skin, the eye and anything else. */
    private static final Set<String> CAMERAS = Set.of("US", "IVUS", "ES", "GM", "SM", "DMS", "OP", "XC");

    static DicomContent of(DicomFile file) {
        String modality = modality(file);
        if (isRadiograph(file) && !ALSO_VOLUMES.contains(modality)) {
            return PICTURE;
        }
        if (TOMOGRAPHY.contains(modality)
                || new FunctionalGroups(file).position(0).isPresent()) {
            return SLICES;
        }
        boolean isGrey = file.text(Tag.PHOTOMETRIC).orElse("MONOCHROME2").startsWith("MONOCHROME");
        if (isRadiograph(file) || CAMERAS.contains(modality) || !isGrey || DicomFrames.count(file) > 1) {
            return PICTURE;
        }
        return modality.equals("NM") || sopClass(file).startsWith(SECONDARY_CAPTURE) ? CAPTURE : SLICES;
    }

    static boolean isRadiograph(DicomFile file) {
        return RADIOGRAPHY.contains(modality(file));
    }

    static String modality(DicomFile file) {
        return file.text(Tag.MODALITY).orElse("");
    }

    static String sopClass(DicomFile file) {
        return file.text(Tag.SOP_CLASS).orElse("");
    }

    /** Returns the frames of an image, or fails with ADG-206 if they are not simply its slices or pictures. */
    static DicomFrames frames(DicomFile file) {
        if (file.has(Tag.SEGMENTATION_TYPE)) {
            throw file.refused(DicomSlice.LABEL);
        }
        if (file.text(Tag.IMAGE_TYPE).orElse("").contains("MOSAIC")) {
            throw file.refused("it is a mosaic, with many slices in one picture. Convert its series to NIfTI with "
                    + Conversions.toNifti(file.path().toAbsolutePath().getParent()));
        }
        if (sopClass(file).equals(PARAMETRIC_MAP)) {
            throw file.refused("it is a parametric map, which is not supported. Convert it to NIfTI with "
                    + Conversions.toNifti(file.path()));
        }
        if (sopClass(file).equals(WHOLE_SLIDE) && DicomFrames.count(file) > 1) {
            throw file.refused("it is a whole-slide image in tiles. " + Conversions.toPngFrames(file.path()));
        }
        return new DicomFrames(file);
    }

    /** The error for several frames that have no positions of their own. */
    static CodedException clip(DicomFile file) {
        String frames = "it holds " + DicomFrames.count(file) + " frames";
        return file.refused(
                modality(file).equals("NM")
                        ? frames + " of nuclear medicine, whose order is not supported. Convert it to NIfTI with "
                                + Conversions.toNifti(file.path())
                        : frames + " without positions of their own, as a clip does. "
                                + Conversions.toPngFrames(file.path()));
    }
}
