package org.asyndgan.imaging.layout;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.asyndgan.imaging.annotation.DicomLabels;
import org.asyndgan.imaging.annotation.References;
import org.asyndgan.imaging.volume.DicomScan;
import org.asyndgan.imaging.volume.VolumeFiles;

/** Finds among the entries of a folder {@code images} the one to which an RTSTRUCT or SEG refers. Not thread-safe. */
final class ReferencedImages {

    private final List<Path> images;

    /** Read only if a label has references. */
    private final Map<Path, List<References>> identifiers = new LinkedHashMap<>();

    ReferencedImages(List<Path> images) {
        this.images = images;
    }

    /** Empty if the label has another format, or if its references name none of the images or several, so that its name decides. */
    Optional<Path> of(Path label) {
        if (!VolumeFiles.isDicomLabel(label)) {
            return Optional.empty();
        }
        if (identifiers.isEmpty()) {
            images.forEach(image -> identifiers.put(
                    image,
                    DicomScan.in(image).stream().map(DicomScan::identifiers).toList()));
        }
        List<Map.Entry<Path, References>> scans = identifiers.entrySet().stream()
                .flatMap(image -> image.getValue().stream().map(scan -> Map.entry(image.getKey(), scan)))
                .toList();
        List<Path> found = DicomLabels.in(label).stream()
                .flatMap(one -> one.references().scansAmong(scans, Map.Entry::getValue).stream())
                .map(Map.Entry::getKey)
                .distinct()
                .toList();
        return found.size() == 1 ? Optional.of(found.getFirst()) : Optional.empty();
    }
}
