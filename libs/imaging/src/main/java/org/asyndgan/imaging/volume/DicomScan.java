package org.asyndgan.imaging.volume;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.asyndgan.base.CodedException;
import org.asyndgan.imaging.access.Listing;
import org.asyndgan.imaging.annotation.References;
import org.asyndgan.imaging.dicom.DataSet;
import org.asyndgan.imaging.dicom.DicomFile;
import org.asyndgan.imaging.dicom.DicomFrames;
import org.asyndgan.imaging.dicom.FunctionalGroups;
import org.asyndgan.imaging.dicom.Tag;

/** The files or frames of one volume or picture within a folder, which a scanner or a planning system may have filled with a whole study. */
public final class DicomScan {

    /** The modalities of objects that may have pixels, but show no scan. */
    private static final Set<String> OTHER_OBJECTS =
            Set.of("SR", "PR", "KO", "DOC", "REG", "RAW", "SEG", "RTSTRUCT", "RTPLAN", "RTDOSE", "RTRECORD", "RTIMAGE");

    /** What may tell the volumes of one series apart, such as its echoes or contrast phases. */
    private static final List<Tag> REPETITIONS =
            List.of(Tag.ECHO, Tag.TEMPORAL_POSITION, Tag.IMAGE_TYPE, Tag.ACQUISITION);

    private static final int MAX_DIMENSIONS = 8;
    private static final int MAX_FRAMES = 1 << 16;

    private final Path entry;
    private final String name;
    private final List<Source> parts;
    private final Set<String> instances;

    private DicomScan(Path entry, List<Header> headers) {
        Source first = headers.getFirst().source();
        this.entry = entry;
        this.name = headers.getFirst()
                        .number()
                        .filter(text -> text.matches("\\d{1,12}"))
                        .map(text -> "series" + text + "-")
                        .orElse("")
                + Listing.name(first.file()).replaceFirst("\\.dcm$", "")
                + (first.frame() > 1 ? "-frame" + first.frame() : "");
        this.parts = headers.stream().map(Header::source).toList();
        this.instances =
                headers.stream().flatMap(header -> header.instance().stream()).collect(Collectors.toUnmodifiableSet());
    }

    /**
     * Sorts the DICOM files of a folder, or the frames of one file, into scans by their headers. Subfolders are not searched.
     *
     * @return no scan for doses, contours, reports, localisers and screen captures
     * @throws CodedException ADG-206 if a file is damaged
     */
    public static List<DicomScan> in(Path entry) {
        List<Header> images = filesOf(entry)
                .map(DicomFile::read)
                .filter(DicomScan::isImage)
                .flatMap(Header::of)
                .toList();
        return groups(images, Header::series).stream()
                .filter(series -> series.stream().anyMatch(Header::hasPixels))
                .flatMap(series -> groups(withoutCopies(series), Header::stack).stream())
                .flatMap(stack -> volumes(stack, 0).stream())
                .map(volume -> new DicomScan(entry, volume))
                .toList();
    }

    /** The folder, or a single file. */
    public Path entry() {
        return entry;
    }

    /** Tells the scan from the others in its entry: its series number, if any, and its first file and frame. */
    public String name() {
        return name;
    }

    /** Each file once, by name. */
    public List<Path> files() {
        return parts.stream().map(Source::file).distinct().toList();
    }

    /** Reads the identifiers by which a label may refer to the scan. */
    public References identifiers() {
        return References.ofScan(instances, DicomFile.read(parts.getFirst().file()));
    }

    /** The slices by the names of their files, and then by frame. */
    List<Source> parts() {
        return parts;
    }

    /** The slices in the order of the volume that {@link DicomSeries#read} makes. Reads all headers again, and fails like it. */
    public List<Source> sources() {
        return DicomSeries.of(this).slices().stream().map(DicomSlice::source).toList();
    }

    /** The DICOM files of a folder by name, those of a scan in a {@link SharedFolder}, or the entry itself if it is one. */
    static Stream<Path> filesOf(Path entry) {
        return (Files.isDirectory(entry) ? Listing.of(entry) : SharedFolder.filesOf(entry))
                .stream()
                        .filter(file -> Files.isRegularFile(file)
                                && !Listing.name(file).equalsIgnoreCase("DICOMDIR")
                                && DicomFile.isOne(file));
    }

    /** Whether nothing in a file's header says that it is something other than a slice of a scan. */
    static boolean isImage(DicomFile file) {
        String modality = DicomContent.modality(file);
        String type = file.text(Tag.IMAGE_TYPE).orElse("");
        boolean isScreenCapture = DicomContent.TOMOGRAPHY.contains(modality)
                && DicomContent.sopClass(file).startsWith(DicomContent.SECONDARY_CAPTURE)
                && new FunctionalGroups(file).position(0).isEmpty();
        return !OTHER_OBJECTS.contains(modality)
                && !isScreenCapture
                && !type.contains("LOCALIZER")
                && !type.contains("SCREEN SAVE");
    }

    /** An export that was repeated leaves each file twice, under two names. Only the pixels of such suspects are read. */
    private static List<Header> withoutCopies(List<Header> series) {
        Map<Path, Integer> hashes = new HashMap<>();
        Set<Source> originals = groups(series, Header::identity).stream()
                .flatMap(alike -> alike.size() == 1
                        ? Stream.of(alike)
                        : groups(
                                alike,
                                one -> hashes.computeIfAbsent(one.source().file(), DicomScan::hashOfPixels))
                                .stream())
                .map(copies -> copies.getFirst().source())
                .collect(Collectors.toSet());
        return series.stream().filter(one -> originals.contains(one.source())).toList();
    }

    private static int hashOfPixels(Path path) {
        DicomFile file = DicomFile.read(path);
        return file.pixels(0, file.pixelBytes()).hashCode();
    }

    /** Divides a series only into parts that each have all its positions, because some scanners also number the parts of one volume. */
    private static List<List<Header>> volumes(List<Header> slices, int repetition) {
        int positions = groups(slices, Header::position).size();
        if (positions == slices.size()
                || slices.stream()
                        .anyMatch(slice -> repetition == slice.repetitions().size())
                || slices.getFirst().position().isEmpty()) {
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

    private static Collection<List<Header>> groups(List<Header> headers, Function<Header, Object> key) {
        return headers.stream()
                .collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()))
                .values();
    }

    /**
     * Where a slice is stored.
     *
     * @param frame its number from 1 in a multi-frame file, as references give it; 0 in a single-frame file
     */
    public record Source(Path file, int frame) {

        /** The index for {@link DicomFrames} and {@link FunctionalGroups}. */
        int index() {
            return Math.max(0, frame - 1);
        }
    }

    /**
     * What is kept of a file or frame.
     *
     * @param number SeriesNumber
     * @param stack differs between the slices of a series that cannot be in one volume
     * @param identity the same in copies
     */
    private record Header(
            Source source,
            boolean hasPixels,
            Optional<String> instance,
            Optional<String> number,
            String series,
            String stack,
            String position,
            List<String> repetitions,
            String identity) {

        static Stream<Header> of(DicomFile file) {
            var groups = new FunctionalGroups(file);
            int count = DicomFrames.count(file);
            boolean isPicture = DicomContent.of(file) == DicomContent.PICTURE;
            if (isPicture
                    || (groups.count() == 0 && (count == 1 || groups.position(0).isPresent()))) {
                return Stream.of(of(file, groups, 0, isPicture));
            }
            if (groups.count() > 0 && groups.count() != count) {
                throw file.refused(
                        "it has " + count + " frames, but describes " + groups.count() + ". Export it again");
            }
            if (count > Math.min(MAX_FRAMES, Math.max(groups.count(), file.pixelBytes()))) {
                throw file.refused(
                        "it declares " + count + " frames, which is more than it can hold or than the limit of "
                                + MAX_FRAMES + ". Export it again, with one volume per file");
            }
            return IntStream.rangeClosed(1, count).mapToObj(frame -> of(file, groups, frame, false));
        }

        private static Header of(DicomFile file, FunctionalGroups groups, int frame, boolean isPicture) {
            var source = new Source(file.path(), frame);
            int index = source.index();
            String position = groups.position(index).orElse("");
            List<String> repetitions = new ArrayList<>();
            REPETITIONS.forEach(
                    tag -> repetitions.add(groups.holder(index, tag).text(tag).orElse("")));
            Optional<DataSet> content = groups.group(index, Tag.FRAME_CONTENT);
            if (frame > 0) {
                repetitions.add(binary(groups.group(index, Tag.MR_ECHO), Tag.ECHO_TIME, 0, Double.BYTES));
                repetitions.add(binary(content, Tag.TEMPORAL_INDEX, 0, Integer.BYTES));
                for (int dimension = 0; dimension < MAX_DIMENSIONS; dimension++) {
                    repetitions.add(binary(content, Tag.DIMENSION_VALUES, dimension, Integer.BYTES));
                }
                repetitions.add(file.path().toString());
            }
            boolean isAlone = isPicture || (position.isEmpty() && DicomFrames.count(file) > 1);
            return new Header(
                    source,
                    file.has(Tag.ROWS),
                    file.text(Tag.SOP_INSTANCE),
                    file.text(Tag.SERIES_NUMBER),
                    file.text(Tag.SERIES).orElse(""),
                    isAlone
                            ? file.path().toString()
                            : content.flatMap(item -> item.text(Tag.STACK)).orElse(""),
                    position,
                    repetitions,
                    file.text(Tag.SOP_INSTANCE).orElseGet(file.path()::toString) + " " + frame + " " + position
                            + file.text(Tag.INSTANCE_NUMBER));
        }

        /** One value of a binary element, as a text to compare; empty if it is missing. */
        private static String binary(Optional<DataSet> group, Tag tag, int index, int bytes) {
            return group.map(item -> item.bytes(tag))
                    .filter(values -> values.limit() >= (index + 1) * bytes)
                    .map(values -> StandardCharsets.ISO_8859_1
                            .decode(values.slice(index * bytes, bytes))
                            .toString())
                    .orElse("");
        }
    }
}
