package org.asyndgan.imaging.volume;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.ZipException;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.FileErrors;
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
     * Returns the segment names of a segment folder or a .seg.nrrd file, and none for other labels. Reads no voxels.
     *
     * @throws CodedException ADG-206 if the header is damaged
     */
    public static List<String> segmentNames(Path label) {
        return segments(label).stream().map(Segment::name).sorted().toList();
    }

    static List<Segment> segments(Path label) {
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

    /** Returns the digest of a label file's first layer; fails with ADG-206 or ADG-636. */
    public static MaskDigest digest(Path label) {
        return SizeLimits.withinHeap(label, () -> {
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
    }
}
