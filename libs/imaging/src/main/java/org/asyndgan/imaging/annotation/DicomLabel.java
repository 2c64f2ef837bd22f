package org.asyndgan.imaging.annotation;

import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import org.asyndgan.imaging.dicom.DicomFile;
import org.asyndgan.imaging.dicom.Tag;
import org.asyndgan.imaging.space.VoxelGrid;

/**
 * A DICOM object whose named structures label a scan. It has no grid of its own, and is laid over that of the scan in patient
 * coordinates. Its methods fail with ADG-206 if it is damaged. Not thread-safe.
 */
public sealed interface DicomLabel permits StructureSet, SegmentationObject {

    /** Empty for any other object. */
    static Optional<DicomLabel> of(DicomFile file) {
        return switch (file.text(Tag.MODALITY).orElse("")) {
            case "RTSTRUCT" -> Optional.of(new StructureSet(file));
            case "SEG" -> Optional.of(new SegmentationObject(file));
            default -> Optional.empty();
        };
    }

    /** The distinct names of its structures. Those that share a name are united. */
    List<String> names();

    /**
     * The voxels of a structure, by their {@link VoxelGrid#index}.
     *
     * @throws org.asyndgan.base.CodedException ADG-205 if the structure was not drawn on this grid
     */
    BitSet voxels(String name, VoxelGrid grid);

    /** The volume of a structure in mm³, estimated without the scan. */
    double volume(String name);

    References references();

    /** The free text that describes the object. */
    String comment();

    Review review();

    /** Changes with the shape of any structure, but not with names, colours or the order in which they are stored. */
    String hash();

    /** What a reviewer has decided. */
    enum Review {
        NONE,
        APPROVED,
        REJECTED
    }
}
