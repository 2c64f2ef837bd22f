package org.asyndgan.imaging.volume;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.IntSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.ZipException;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.FileErrors;
import org.asyndgan.imaging.access.SizeLimits;
import org.asyndgan.imaging.annotation.DicomLabel;
import org.asyndgan.imaging.annotation.DicomLabels;
import org.asyndgan.imaging.volume.VolumeFormat.Use;

/** Recognises and reads the files and folders that hold volumes, in any of the {@link FileFormats}. */
public final class VolumeFiles {

    private static final int MAX_EXPORT_DEPTH = 6;

    private VolumeFiles() {}

    /**
     * Returns the NFC name of a volume without its extension; empty if the entry is not a volume.
     */
    public static Optional<String> baseName(Path entry) {
        return FileFormats.VOLUMES.stream()
                .flatMap(format -> format.baseName(entry).stream())
                .findFirst();
    }

    /** Returns the PatientID of a DICOM series; empty for other volumes. It must not be stored or shown. */
    public static Optional<String> patientId(Path entry) {
        return DicomSeries.patientId(entry);
    }

    /** Returns whether the entry is a DICOM series that is no scan, such as a dose or a report. */
    public static boolean isAnnotation(Path entry) {
        return DicomSeries.isAnnotation(entry);
    }

    /** Returns the folders with DICOM scans in a tree such as PATIENT/STUDY/SERIES. */
    public static List<Path> seriesBelow(Path folder) {
        try (Stream<Path> tree = Files.walk(folder, MAX_EXPORT_DEPTH, FileVisitOption.FOLLOW_LINKS)) {
            return tree.filter(Files::isDirectory)
                    .filter(inner -> baseName(inner).isPresent() && !isAnnotation(inner))
                    .sorted()
                    .toList();
        } catch (IOException | UncheckedIOException e) {
            // The caller reports the folder as skipped.
            return List.of();
        }
    }

    /** Returns whether the entry is a folder with one volume file per organ, as TotalSegmentator writes. */
    public static boolean isSegmentFolder(Path entry) {
        return !SegmentFolder.segments(entry).isEmpty();
    }

    /** Returns whether the entry is named like the data file of a detached header, or like what a converter writes beside a volume. */
    public static boolean isCompanion(Path entry) {
        return VolumeFormat.without("\\.(raw|json|bval|bvec|zraw|raw\\.gz)", entry)
                .isPresent();
    }

    /** Returns the file with the voxels if the entry is a detached header, such as an .mhd or .nhdr file. */
    public static Optional<Path> dataFile(Path entry) throws IOException {
        for (VolumeFormat format : FileFormats.VOLUMES) {
            Optional<String> name = format.baseName(entry).isPresent() ? format.dataFile(entry) : Optional.empty();
            if (name.isPresent()) {
                return Optional.of(TextHeader.beside(entry, name.get()));
            }
        }
        return Optional.empty();
    }

    /**
     * Returns the segment names of a segment folder, a Slicer file or a DICOM label, and none for other labels. Reads no voxels.
     *
     * @throws CodedException ADG-206 if the header is damaged
     */
    public static List<String> segmentNames(Path label) {
        return segments(label).stream().map(Segment::name).sorted().toList();
    }

    /** Whether a label is an RTSTRUCT or a SEG, or a folder of them. Masks that were converted from them count instead. */
    public static boolean isDicomLabel(Path label) {
        return !DicomLabels.in(label).isEmpty() && !isSegmentFolder(label);
    }

    /** Two files with one structure would be those of two readers or versions. */
    private static List<Segment> dicomSegments(Path label) {
        Map<String, Segment> byName = new LinkedHashMap<>();
        for (DicomLabels.Summary file : DicomLabels.in(label)) {
            if (file.review() == DicomLabel.Review.REJECTED) {
                throw new CodedException(
                        ErrorCode.LABELS_UNUSABLE,
                        "A reviewer has rejected the label " + file.file()
                                + ". Replace it by the corrected one, or remove it.");
            }
            for (String name : file.names()) {
                Segment other = byName.put(name, new Segment(name, file.file(), 0, Segment.ANY));
                if (other != null) {
                    throw new CodedException(
                            ErrorCode.DUPLICATE_CASE,
                            "Labels " + other.file() + " and " + file.file().getFileName()
                                    + " both have the structure \"" + name
                                    + "\", and only you know which is right. Remove one of them.");
                }
            }
        }
        return List.copyOf(byName.values());
    }

    /** Returns the volume in mm³ of these segments of a label; fails with ADG-206 or ADG-636. */
    public static Map<String, Double> segmentVolumes(Path label, List<String> names) {
        boolean isDicom = isDicomLabel(label);
        Map<String, Double> volumes = new HashMap<>();
        segments(label).stream()
                .filter(segment -> names.contains(segment.name()))
                .collect(Collectors.groupingBy(Segment::file))
                .forEach((file, segments) -> {
                    ToDoubleFunction<Segment> volume = SizeLimits.withinHeap(file, () -> measure(file, isDicom));
                    segments.forEach(one -> volumes.merge(one.name(), volume.applyAsDouble(one), Double::sum));
                });
        return volumes;
    }

    private static ToDoubleFunction<Segment> measure(Path file, boolean isDicom) {
        if (isDicom) {
            DicomLabel label = DicomLabels.read(file);
            return segment -> label.volume(segment.name());
        }
        List<Volume> layers = read(file, Use.LABEL);
        return segment -> {
            Volume layer = layers.get(Math.clamp(segment.layer(), 0, layers.size() - 1));
            long count = 0;
            for (float value : layer.voxels()) {
                count += segment.contains(Math.round(value)) ? 1 : 0;
            }
            Geometry grid = layer.geometry();
            return count * grid.spacing(0) * grid.spacing(1) * grid.spacing(2);
        };
    }

    static List<Segment> segments(Path label) {
        if (isDicomLabel(label)) {
            return dicomSegments(label);
        }
        try {
            for (VolumeFormat format : FileFormats.VOLUMES) {
                List<Segment> segments = format.segments(label);
                if (!segments.isEmpty()) {
                    return segments;
                }
            }
            return SegmentFolder.segments(label);
        } catch (IOException e) {
            throw unreadable(label, e);
        }
    }

    /** Returns up to this many bytes from the start of any file, decompressed if it is gzipped. */
    public static byte[] firstBytes(Path file, int count) throws IOException {
        try (InputStream in = NiftiFile.open(file)) {
            return in.readNBytes(count);
        }
    }

    /** Summarises the absolute values in all layers or segments of a label; fails with ADG-206 or ADG-636. */
    public static IntSummaryStatistics labelValues(Path label) {
        if (isDicomLabel(label)) {
            // Such a label has no values, so it counts as one voxel of 1 unless it is empty.
            return segmentNames(label).stream()
                    .filter(name -> segmentVolumes(label, List.of(name)).get(name) > 0)
                    .limit(1)
                    .mapToInt(_ -> 1)
                    .summaryStatistics();
        }
        List<Path> files = isSegmentFolder(label)
                ? segments(label).stream().map(Segment::file).distinct().toList()
                : List.of(label);
        return SizeLimits.withinHeap(
                label,
                () -> files.stream()
                        .flatMap(file -> read(file, Use.LABEL).stream())
                        .map(Volume::voxels)
                        .flatMapToInt(
                                voxels -> IntStream.range(0, voxels.length).map(p -> Math.abs(Math.round(voxels[p]))))
                        .summaryStatistics());
    }

    /** Returns the digest of a label file's first layer, or of a DICOM label, which has no size; fails with ADG-206 or ADG-636. */
    public static MaskDigest digest(Path label) {
        return SizeLimits.withinHeap(label, () -> {
            if (isDicomLabel(label)) {
                return new MaskDigest("", DicomLabels.read(label).hash());
            }
            Volume volume = read(label, Use.LABEL).getFirst();
            float[] voxels = volume.voxels();
            return MaskDigest.of(volume.geometry(), volume.isPlaced(), i -> Math.round(voxels[i]));
        });
    }

    /** Reads one volume per channel; fails with ADG-206 or ADG-636. */
    static List<Volume> read(Path entry, Use use) {
        VolumeFormat reader = FileFormats.VOLUMES.stream()
                .filter(format -> format.baseName(entry).isPresent())
                .findFirst()
                .orElseThrow(() -> VolumeFormat.invalid(entry, "it is not " + FileFormats.volumeNames()));
        try {
            return reader.read(entry, use);
        } catch (IOException e) {
            throw unreadable(entry, e);
        }
    }

    private static CodedException unreadable(Path entry, IOException cause) {
        boolean isDamaged = cause instanceof EOFException || cause instanceof ZipException;
        return VolumeFormat.invalid(
                entry,
                isDamaged ? "it is truncated or damaged" : "it cannot be read (" + FileErrors.reason(cause) + ")");
    }

    /** A named structure: the voxels of one layer (channel) of a file that have a given value. */
    record Segment(String name, Path file, int layer, int value) {

        /** The value of a segment that has a binary layer to itself. */
        static final int ANY = -1;

        boolean contains(int stored) {
            return value == ANY ? stored != 0 : stored == value;
        }
    }
}
