package org.asyndgan.imaging.annotation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.asyndgan.imaging.access.FileMemo;
import org.asyndgan.imaging.access.Listing;
import org.asyndgan.imaging.dicom.DicomFile;
import org.asyndgan.imaging.dicom.Tag;

/** Finds the files that are a {@link DicomLabel}, and remembers what listing a site asks of them again and again. */
public final class DicomLabels {

    private static final FileMemo<Optional<Summary>> SUMMARIES =
            new FileMemo<>(InstantSource.system(), DicomLabels::summarise);

    private static final Set<String> MODALITIES = Set.of("RTSTRUCT", "SEG");

    private DicomLabels() {}

    /** Whether a file is an RTSTRUCT or a SEG, whatever its name. Fails with ADG-206 if it is damaged DICOM. */
    public static boolean isOne(Path file) {
        return Files.isRegularFile(file)
                && !Listing.isHidden(file)
                && DicomFile.isOne(file)
                && MODALITIES.contains(DicomFile.read(file).text(Tag.MODALITY).orElse(""));
    }

    /** The entry itself if it is a label, or else the labels directly in it, by name. */
    public static List<Summary> in(Path entry) {
        return (Files.isDirectory(entry) ? Listing.all(entry) : List.of(entry))
                .stream()
                        .filter(file -> Files.isRegularFile(file) && !Listing.isHidden(file))
                        .flatMap(file -> summaryOf(file).stream())
                        .toList();
    }

    private static Optional<Summary> summaryOf(Path file) {
        try {
            return SUMMARIES.get(file);
        } catch (IOException _) {
            // The file has just gone, which reading its case explains.
            return Optional.empty();
        }
    }

    private static Optional<Summary> summarise(Path file) {
        return Optional.of(file)
                .filter(DicomFile::isOne)
                .flatMap(_ -> DicomLabel.of(DicomFile.read(file)))
                .map(label -> new Summary(file, label.names(), label.references(), label.comment(), label.review()));
    }

    /** Reads a file that {@link #isOne} accepts. */
    public static DicomLabel read(Path file) {
        DicomFile dicom = DicomFile.read(file);
        return DicomLabel.of(dicom).orElseThrow(() -> dicom.refused("it has changed while it was being read"));
    }

    /** The header of a {@link DicomLabel}. */
    public record Summary(
            Path file, List<String> names, References references, String comment, DicomLabel.Review review) {}
}
