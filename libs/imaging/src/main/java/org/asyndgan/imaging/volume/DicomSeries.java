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
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.imaging.volume.DicomFile.Element;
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

    private static final Set<String> ANNOTATIONS = Set.of("SR", "PR", "KO", "DOC", "REG", "RTSTRUCT", "RTPLAN");

    /** A folder with one series, or a single slice in a .dcm file. */
    static final VolumeFormat FORMAT = new VolumeFormat() {
        @Override
        public Optional<String> baseName(Path entry) {
            Optional<String> name =
                    Files.isDirectory(entry) ? Optional.of(Listing.name(entry)) : VolumeFormat.without("\\.dcm", entry);
            return name.filter(unused -> files(entry).findAny().isPresent());
        }

        @Override
        public List<Volume> read(Path entry, Use use) {
            return List.of(DicomSeries.read(entry, use));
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
            return files(entry).findFirst().flatMap(file -> DicomFile.read(file).text(Element.PATIENT_ID));
        } catch (CodedException e) {
            // Loading the case will fail, and explain why.
            return Optional.empty();
        }
    }

    /** Whether all files of a series are reports, contours or other objects that have no pixels. */
    static boolean isAnnotation(Path entry) {
        try {
            return FORMAT.baseName(entry).isPresent()
                    && files(entry)
                            .allMatch(file -> ANNOTATIONS.contains(
                                    DicomFile.read(file).text(Element.MODALITY).orElse("")));
        } catch (CodedException e) {
            // Loading the series will fail, and explain why.
            return false;
        }
    }

    private static Stream<Path> files(Path entry) {
        return (Files.isDirectory(entry) ? Listing.of(entry) : List.of(entry))
                .stream()
                        .filter(file -> Files.isRegularFile(file)
                                && !Listing.name(file).equalsIgnoreCase("DICOMDIR")
                                && DicomFile.isOne(file));
    }

    /**
     * Reads all DICOM images of a folder as one volume and skips other files.
     *
     * @param use whether the series holds images or labels; padding values are ignored for labels
     * @throws CodedException ADG-635 if there is no image, more than one series, or an invalid file
     */
    private static Volume read(Path folder, Use use) {
        List<DicomSlice> slices = new ArrayList<>();
        boolean hasContours = false;
        for (Path path : files(folder).toList()) {
            DicomFile file = DicomFile.read(path);
            if (file.has(Element.ROWS)) {
                slices.add(DicomSlice.of(file, use));
            }
            hasContours |= file.text(Element.MODALITY).orElse("").equals("RTSTRUCT");
        }
        if (slices.isEmpty()) {
            throw refused(
                    folder,
                    hasContours
                            ? "it contains contours (RTSTRUCT) but no pixels. Convert them to NIfTI with plastimatch"
                                    + " convert or dcmrtstruct2nii, and use that as the patient's labels"
                            : "none of its files is a DICOM image; subfolders are not searched");
        }
        DicomSeries series = new DicomSeries(folder, slices);
        series.requireNoDamagedSlice();
        series.requireOneSeries();
        series.requireUniformSlices();
        series.requireDistinctPositions();
        return series.volume();
    }

    /** A lost slice at either end leaves no gap in the positions, so only its name reveals it. */
    private void requireNoDamagedSlice() {
        Set<String> patterns =
                slices.stream().map(slice -> namePattern(slice.file())).collect(Collectors.toSet());
        for (Path file : Files.isDirectory(folder) ? Listing.of(folder) : List.<Path>of()) {
            String name = Listing.name(file);
            if (patterns.contains(namePattern(name)) && Files.isRegularFile(file) && !DicomFile.isOne(file)) {
                throw refused(folder, name + " is named like its slices, but is empty or damaged. Export it again");
            }
        }
    }

    /** What the files of one series have in common: a DICOM extension, or else the name without its decimal or hexadecimal numbers. */
    private static String namePattern(String name) {
        return name.matches("(?i).*\\.(dcm|ima)") ? ".dcm" : name.replaceAll("[\\p{XDigit}-]{8,}|\\d+", "0");
    }

    private void requireOneSeries() {
        Map<String, DicomSlice> firsts = new LinkedHashMap<>();
        slices.forEach(slice -> firsts.putIfAbsent(slice.series(), slice));
        if (firsts.size() > 1) {
            List<String> names =
                    firsts.values().stream().map(DicomSlice::file).sorted().toList();
            throw refused(
                    folder,
                    "it holds " + firsts.size() + " series, with " + names.get(0) + " in one and " + names.get(1)
                            + " in another. Keep only the files of one");
        }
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
                        "its slices " + first.file() + " and " + other.file()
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
                        "its slices " + one.file() + " and " + other.file()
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

    private Volume volume() {
        DicomSlice first = slices.get(0);
        int area = first.width() * first.height();
        if ((long) area * slices.size() > Integer.MAX_VALUE) {
            throw refused(folder, "its " + slices.size() + " slices exceed the limit for one volume");
        }
        float[] voxels = new float[area * slices.size()];
        double rounding = 0;
        for (int k = 0; k < slices.size(); k++) {
            System.arraycopy(slices.get(k).values(), 0, voxels, k * area, area);
            rounding = Math.max(rounding, slices.get(k).rounding());
        }
        return new Volume(geometry(), isPlaced, 2, first.isInverted(), rounding, voxels, remarks());
    }

    private Geometry geometry() {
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
                        slices.get(widest - 1).file(),
                        slices.get(widest).file(),
                        folder,
                        gap,
                        isPlaced ? "mm" : "numbers",
                        smallest))
                : List.of();
    }

    private static CodedException refused(Path folder, String why) {
        return new CodedException(
                ErrorCode.DICOM_INVALID,
                "DICOM " + (Files.isDirectory(folder) ? "folder " : "file ") + folder + " cannot be used: " + why
                        + ".");
    }
}
