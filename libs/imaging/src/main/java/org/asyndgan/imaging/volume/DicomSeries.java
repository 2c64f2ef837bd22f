package org.asyndgan.imaging.volume;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.imaging.access.Listing;
import org.asyndgan.imaging.access.SizeLimits;
import org.asyndgan.imaging.dicom.Conversions;
import org.asyndgan.imaging.dicom.DicomFile;
import org.asyndgan.imaging.dicom.DicomFrames;
import org.asyndgan.imaging.dicom.FunctionalGroups;
import org.asyndgan.imaging.dicom.Tag;
import org.asyndgan.imaging.space.Vector;
import org.asyndgan.imaging.volume.DicomScan.Source;
import org.asyndgan.imaging.volume.DicomSlice.Place;
import org.asyndgan.imaging.volume.VolumeFormat.Use;

/**
 * The slices of one series, sorted along the slice normal.
 *
 * <p>If any slice lacks a position, InstanceNumber gives the order. File names are ignored.
 */
final class DicomSeries {

    /** Slices closer together than this count as duplicates. */
    private static final double SAME_PLACE_MM = 1e-3;

    /** Slice gaps that exceed the smallest by more than this fraction are reported. */
    private static final double UNEVEN = 0.1;

    private static final Pattern EXTENSION = Pattern.compile("(?i).*\\.(dcm|ima)");
    private static final Pattern NUMBERS = Pattern.compile("[\\p{XDigit}-]{8,}|\\d+");

    /** A folder with one series, a single slice in a .dcm file, or a picture or multi-frame file, which an export may have left without an extension. */
    static final VolumeFormat FORMAT = new VolumeFormat() {
        @Override
        public String name() {
            return "a folder with a DICOM series";
        }

        @Override
        public Optional<String> baseName(Path entry) {
            Optional<String> name =
                    Files.isDirectory(entry) || SharedFolder.scanOf(entry).isPresent()
                            ? Optional.of(Listing.name(entry))
                            : VolumeFormat.without("\\.dcm", entry);
            if (name.isEmpty() && (DicomPicture.isOne(entry) || isMultiFrame(entry))) {
                return Optional.of(Listing.name(entry));
            }
            return name.filter(_ -> DicomScan.filesOf(entry).findAny().isPresent());
        }

        @Override
        public List<Volume> read(Path entry, Use use) {
            return List.of(DicomSeries.read(onlyScan(entry), use));
        }
    };

    private final Path folder;
    private final boolean isPlaced;
    private final List<DicomSlice> slices;

    private DicomSeries(Path folder, List<DicomSlice> read) {
        this.folder = folder;
        this.isPlaced = read.stream().allMatch(slice -> slice.place().isPresent());
        this.slices =
                read.stream().sorted(Comparator.comparingDouble(this::height)).toList();
    }

    /** Returns the PatientID of the first file, if it has one and can be read. */
    static Optional<String> patientId(Path entry) {
        try {
            return DicomScan.filesOf(entry)
                    .findFirst()
                    .flatMap(file -> DicomFile.read(file).text(Tag.PATIENT_ID));
        } catch (CodedException e) {
            // Loading the case will fail, and explain why.
            return Optional.empty();
        }
    }

    /** Whether all files of a series are reports, contours, doses or other objects that are no scan. */
    static boolean isAnnotation(Path entry) {
        try {
            return FORMAT.baseName(entry).isPresent()
                    && DicomScan.filesOf(entry).map(DicomFile::read).noneMatch(DicomScan::isImage);
        } catch (CodedException e) {
            // Loading the series will fail, and explain why.
            return false;
        }
    }

    private static boolean isMultiFrame(Path file) {
        try {
            return DicomScan.filesOf(file)
                    .map(DicomFile::read)
                    .anyMatch(one -> DicomScan.isImage(one) && one.has(Tag.FRAME_GROUPS));
        } catch (CodedException _) {
            return false;
        }
    }

    static DicomScan onlyScan(Path entry) {
        List<DicomScan> scans = DicomScan.in(entry);
        if (scans.isEmpty()) {
            throw refused(entry, whyNoScan(entry));
        }
        if (scans.size() > 1) {
            throw refused(
                    entry,
                    "it holds " + scans.size() + " scans ("
                            + Listing.some(scans.stream().map(DicomScan::name).toList())
                            + "), and only you know which one is labelled. " + Conversions.toNifti(entry)
                            + " writes one file for each;"
                            + " replace the DICOM by the labelled one as CASE.nii.gz, or by several channels as CASE_0000.nii.gz and so on");
        }
        return scans.get(0);
    }

    private static String whyNoScan(Path entry) {
        List<String> modalities = DicomScan.filesOf(entry)
                .flatMap(file -> DicomFile.read(file).text(Tag.MODALITY).stream())
                .toList();
        return modalities.contains("RTSTRUCT") || modalities.contains("SEG")
                ? DicomSlice.LABEL
                : "none of its files is a DICOM image, apart from any doses, localisers and screen captures. Export the scan itself";
    }

    /**
     * Reads the files of a scan as one volume.
     *
     * @param use whether the series holds images or labels; padding values are ignored for labels
     * @throws CodedException ADG-206 if a file is invalid, or the files do not form a volume
     */
    static Volume read(DicomScan scan, Use use) {
        return of(scan).volume(use);
    }

    /** Reads only the headers of a scan; fails with ADG-206 if they do not form a volume. */
    static DicomSeries of(DicomScan scan) {
        List<DicomSlice> slices = new ArrayList<>();
        for (Source source : scan.parts()) {
            if (!slices.isEmpty() && slices.getLast().source().file().equals(source.file())) {
                slices.add(DicomSlice.of(
                        source, slices.getLast().file(), slices.getLast().groups()));
                continue;
            }
            DicomFile file = DicomFile.read(source.file());
            SizeLimits.voxels(
                    scan.entry(),
                    file.number(Tag.COLUMNS, 0),
                    file.number(Tag.ROWS, 0),
                    scan.parts().size());
            if (!file.has(Tag.ROWS) || (source.frame() == 0 && DicomFrames.count(file) > 1)) {
                DicomContent.frames(file);
                throw DicomContent.clip(file);
            }
            slices.add(DicomSlice.of(source, file, new FunctionalGroups(file)));
        }
        var series = new DicomSeries(scan.entry(), slices);
        series.requireNoDamagedSlice();
        series.requireUniformSlices();
        series.requireDistinctPositions();
        return series;
    }

    /** In the order of the volume's slices. */
    List<DicomSlice> slices() {
        return slices;
    }

    /** A lost slice at either end leaves no gap in the positions, so only its name reveals it. */
    private void requireNoDamagedSlice() {
        Set<String> patterns = slices.stream()
                .map(slice -> namePattern(Listing.name(slice.source().file())))
                .collect(Collectors.toSet());
        Set<Path> own = slices.stream().map(slice -> slice.source().file()).collect(Collectors.toSet());
        for (Path file : Files.isDirectory(folder) ? Listing.of(folder) : List.<Path>of()) {
            String name = Listing.name(file);
            if (!own.contains(file)
                    && patterns.contains(namePattern(name))
                    && Files.isRegularFile(file)
                    && !DicomFile.isOne(file)) {
                throw refused(folder, name + " is named like its slices, but is empty or damaged. Export it again");
            }
        }
    }

    /** What the files of one series have in common: a DICOM extension, or else the name without its decimal or hexadecimal numbers. */
    private static String namePattern(String name) {
        return EXTENSION.matcher(name).matches()
                ? ".dcm"
                : NUMBERS.matcher(name).replaceAll("0");
    }

    private void requireUniformSlices() {
        DicomSlice first = slices.get(0);
        for (DicomSlice other : slices) {
            boolean isLike = first.width() == other.width()
                    && first.height() == other.height()
                    && first.isInverted() == other.isInverted()
                    && (!isPlaced || isParallel(first, other));
            if (!isLike) {
                throw refused(
                        folder,
                        "its slices " + first.name() + " and " + other.name()
                                + " differ in size, spacing, orientation or photometric interpretation. Keep only the"
                                + " files of one volume");
            }
        }
    }

    /** Whether orientation and pixel spacing agree within the tolerance. */
    private static boolean isParallel(DicomSlice one, DicomSlice other) {
        Place place = one.place().orElseThrow();
        Place there = other.place().orElseThrow();
        double wide = Vector.length(Vector.minus(place.across(), there.across())) * (one.width() - 1);
        double high = Vector.length(Vector.minus(place.down(), there.down())) * (one.height() - 1);
        double pixel = Math.min(Vector.length(place.across()), Vector.length(place.down()));
        return wide + high <= Geometry.TOLERANCE * pixel;
    }

    private void requireDistinctPositions() {
        for (int i = 1; i < slices.size(); i++) {
            DicomSlice one = slices.get(i - 1);
            DicomSlice other = slices.get(i);
            if (Double.isNaN(height(other)) || height(other) - height(one) < SAME_PLACE_MM) {
                throw refused(
                        folder,
                        "its slices " + one.name() + " and " + other.name()
                                + (isPlaced
                                        ? " have the same position"
                                        : " have neither positions nor distinct instance numbers")
                                + ". Keep only the files of one volume");
            }
        }
    }

    private double height(DicomSlice slice) {
        return isPlaced ? slice.place().orElseThrow().height() : slice.number().orElse(Double.NaN);
    }

    /** Checks all files before it allocates the voxels, and then decodes one file after the other. */
    private Volume volume(Use use) {
        Map<DicomFile, List<Integer>> slicesByFile = new LinkedHashMap<>();
        for (int k = 0; k < slices.size(); k++) {
            slicesByFile
                    .computeIfAbsent(slices.get(k).file(), _ -> new ArrayList<>())
                    .add(k);
        }
        slicesByFile.keySet().forEach(file -> requireGrey(file, use));
        var decoder = new GreyDecoder();
        float[][] voxels = new float[slices.size()][];
        double rounding = 0;
        for (Map.Entry<DicomFile, List<Integer>> file : slicesByFile.entrySet()) {
            var frames = new DicomFrames(file.getKey());
            for (int k : file.getValue()) {
                DicomSlice slice = slices.get(k);
                var rescaling = Rescaling.of(
                        slice.file(), slice.groups(), slice.source().index(), use);
                voxels[k] = decoder.decode(frames, slice.source().index(), rescaling);
                rounding = Math.max(rounding, rescaling.rounding());
            }
        }
        return new Volume(geometry(), isPlaced, 2, slices.getFirst().isInverted(), rounding, voxels, remarks());
    }

    private static void requireGrey(DicomFile file, Use use) {
        DicomFrames frames = DicomContent.frames(file);
        if (frames.samples() != 1 || !Set.of("MONOCHROME1", "MONOCHROME2").contains(frames.photometric())) {
            throw file.refused(
                    "its pixels are " + frames.photometric() + ", but the slices of a volume must be MONOCHROME1 or"
                            + " MONOCHROME2. " + Conversions.toPngFrames(file.path()));
        }
        if (use == Use.LABEL && frames.photometric().equals("MONOCHROME1")) {
            throw file.refused("it shows 0 as white (MONOCHROME1), so the background value is"
                    + " ambiguous. Save labels as MONOCHROME2, or as NIfTI");
        }
    }

    /** Whether all slices have a position and an orientation. */
    boolean isPlaced() {
        return isPlaced;
    }

    Geometry geometry() {
        DicomSlice first = slices.get(0);
        double[] spacing = first.spacing().length == 2 ? first.spacing() : new double[] {1, 1};
        Place place = isPlaced
                ? first.place().orElseThrow()
                : new Place(new double[3], new double[] {spacing[1], 0, 0}, new double[] {0, spacing[0], 0}, 1);
        double[][] corners = new double[slices.size()][];
        for (int k = 0; k < corners.length; k++) {
            corners[k] = isPlaced
                    ? slices.get(k).place().orElseThrow().corner()
                    : new double[] {0, 0, height(slices.get(k))};
        }
        return Geometry.ofSlices(
                first.width(), first.height(), place.across(), place.down(), corners, place.thickness());
    }

    /** Warns of a possibly missing slice. */
    private List<String> remarks() {
        double smallest = Double.POSITIVE_INFINITY;
        int widest = 0;
        double gap = 0;
        for (int k = 1; k < slices.size(); k++) {
            double next = height(slices.get(k)) - height(slices.get(k - 1));
            smallest = Math.min(smallest, next);
            if (next > gap) {
                gap = next;
                widest = k;
            }
        }
        return gap > smallest * (1 + UNEVEN)
                ? List.of(String.format(
                        Locale.ROOT,
                        "Slices %s and %s of %s are %.2f %s apart, others %.2f: a slice may be missing",
                        slices.get(widest - 1).name(),
                        slices.get(widest).name(),
                        folder,
                        gap,
                        isPlaced ? "mm" : "numbers",
                        smallest))
                : List.of();
    }

    private static CodedException refused(Path folder, String why) {
        return new CodedException(
                ErrorCode.IMAGE_UNREADABLE,
                "DICOM " + (Files.isDirectory(folder) ? "folder " : "file ") + folder + " cannot be used: " + why
                        + ".");
    }
}
