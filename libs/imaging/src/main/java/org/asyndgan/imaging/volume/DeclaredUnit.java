package org.asyndgan.imaging.volume;

import java.nio.file.Path;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.asyndgan.imaging.dicom.DicomFile;
import org.asyndgan.imaging.dicom.Tag;

/** What the header of a volume says about its values. */
public sealed interface DeclaredUnit {

    /** The volume is not DICOM, or has another modality. */
    record Undeclared() implements DeclaredUnit {}

    record Hounsfield() implements DeclaredUnit {}

    /** MR, whose values are never Hounsfield units. */
    record Signal() implements DeclaredUnit {}

    /** PET, whose factor converts its values to SUV. */
    record Uptake(double factor) implements DeclaredUnit {}

    /** By which the volume's values must be multiplied. */
    default double factor() {
        return 1;
    }

    /** Reads the headers of any volume; fails with ADG-206 for PET that cannot be converted to SUV. */
    static DeclaredUnit of(Path entry) {
        return of(DicomScan.filesOf(entry), () -> DicomSeries.onlyScan(entry));
    }

    /** Like {@link #of(Path)}, for one of several scans in a folder. */
    static DeclaredUnit of(DicomScan scan) {
        return of(scan.files().stream(), () -> scan);
    }

    private static DeclaredUnit of(Stream<Path> files, Supplier<DicomScan> scan) {
        String modality = files.map(DicomFile::read)
                .filter(file -> DicomScan.isImage(file) && file.has(Tag.ROWS))
                .map(DicomContent::modality)
                .findFirst()
                .orElse("");
        return switch (modality) {
            case "CT" -> new Hounsfield();
            case "MR" -> new Signal();
            case "PT" -> new Uptake(Suv.factor(DicomSeries.of(scan.get()).slices()));
            default -> new Undeclared();
        };
    }
}
