package org.asyndgan.imaging.volume;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.asyndgan.base.CodedException;
import org.asyndgan.imaging.dicom.DicomFile;
import org.asyndgan.imaging.dicom.Tag;

/**
 * The files of one volume or radiograph within a folder, which a scanner or a planning system may have filled with a whole study.
 *
 * @param entry the folder, or a single file
 * @param name tells the scan from the others in its folder: its series number, if any, and the name of its first file
 */
public record DicomScan(Path entry, String name, List<Path> files) {

    /** The modalities of objects that may have pixels, but show no scan. */
    private static final Set<String> OTHER_OBJECTS =
            Set.of("SR", "PR", "KO", "DOC", "REG", "RAW", "SEG", "RTSTRUCT", "RTPLAN", "RTDOSE", "RTRECORD", "RTIMAGE");

    private static final Set<String> TOMOGRAPHY = Set.of("CT", "MR", "PT");
    private static final String SECONDARY_CAPTURE = "1.2.840.10008.5.1.4.1.1.7";

    /** What may tell the volumes of one series apart, such as its echoes or contrast phases. */
    private static final List<Tag> REPETITIONS =
            List.of(Tag.ECHO, Tag.TEMPORAL_POSITION, Tag.IMAGE_TYPE, Tag.ACQUISITION);

    /**
     * Sorts the DICOM files of a folder into scans by their headers. Subfolders are not searched.
     *
     * @return no scan for doses, contours, reports, localisers and screen captures
     * @throws CodedException ADG-206 if a file is damaged
     */
    public static List<DicomScan> in(Path entry) {
        List<Header> images = filesOf(entry)
                .map(DicomFile::read)
                .filter(DicomScan::isImage)
                .map(Header::of)
                .toList();
        return groups(images, Header::series).stream()
                .filter(series -> series.stream().anyMatch(Header::hasPixels))
                .flatMap(series -> volumes(withoutCopies(series), 0).stream())
                .map(volume -> new DicomScan(
                        entry,
                        volume.get(0).name(),
                        volume.stream().map(Header::file).toList()))
                .toList();
    }

    /** The DICOM files of a folder by name, or the entry itself if it is one. */
    static Stream<Path> filesOf(Path entry) {
        return (Files.isDirectory(entry) ? Listing.of(entry) : List.of(entry))
                .stream()
                        .filter(file -> Files.isRegularFile(file)
                                && !Listing.name(file).equalsIgnoreCase("DICOMDIR")
                                && DicomFile.isOne(file));
    }

    /** Whether nothing in a file's header says that it is something other than a slice of a scan. */
    static boolean isImage(DicomFile file) {
        String modality = file.text(Tag.MODALITY).orElse("");
        boolean isScreenCapture = TOMOGRAPHY.contains(modality)
                && !file.has(Tag.POSITION)
                && file.text(Tag.SOP_CLASS).orElse("").startsWith(SECONDARY_CAPTURE);
        return !OTHER_OBJECTS.contains(modality)
                && !isScreenCapture
                && !file.text(Tag.IMAGE_TYPE).orElse("").matches(".*(LOCALIZER|SCREEN SAVE).*");
    }

    /** An export that was repeated leaves each file twice, under two names. */
    private static List<Header> withoutCopies(List<Header> series) {
        return groups(series, one -> one.content().orElse(one.file().toString())).stream()
                .map(copies -> copies.get(0))
                .toList();
    }

    /** Divides a series only into parts that each have all its positions, because some scanners also number the parts of one volume. */
    private static List<List<Header>> volumes(List<Header> slices, int repetition) {
        if (slices.get(0).isRadiograph()) {
            return slices.stream().map(List::of).toList();
        }
        int positions = groups(slices, Header::position).size();
        if (positions == slices.size()
                || repetition == REPETITIONS.size()
                || slices.get(0).position().isEmpty()) {
            return List.of(slices);
        }
        Collection<List<Header>> parts = groups(slices, one -> one.repetitions().get(repetition));
        if (parts.stream().anyMatch(part -> groups(part, Header::position).size() < positions)) {
            return volumes(slices, repetition + 1);
        }
        return parts.stream()
                .flatMap(part -> volumes(part, repetition + 1).stream())
                .toList();
    }

    private static Collection<List<Header>> groups(List<Header> headers, Function<Header, String> key) {
        return headers.stream()
                .collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()))
                .values();
    }

    /** What is kept of a file. Copies have the same {@code content}, which is empty without an instance UID. */
    private record Header(
            Path file,
            boolean hasPixels,
            boolean isRadiograph,
            String name,
            String series,
            String position,
            List<String> repetitions,
            Optional<String> content) {

        static Header of(DicomFile file) {
            String position = file.text(Tag.POSITION).orElse("");
            String number = file.text(Tag.SERIES_NUMBER)
                    .filter(text -> text.matches("\\d{1,12}"))
                    .map(text -> "series" + text + "-")
                    .orElse("");
            return new Header(
                    file.path(),
                    file.has(Tag.ROWS),
                    Radiograph.isOne(file),
                    number + Listing.name(file.path()).replaceFirst("\\.dcm$", ""),
                    file.text(Tag.SERIES).orElse(""),
                    position,
                    REPETITIONS.stream()
                            .map(element -> file.text(element).orElse(""))
                            .toList(),
                    file.text(Tag.SOP_INSTANCE)
                            .map(uid -> uid
                                    + position
                                    + file.text(Tag.INSTANCE_NUMBER)
                                    + file.pixels().hashCode()));
        }
    }
}
