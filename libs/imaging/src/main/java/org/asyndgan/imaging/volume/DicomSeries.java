package org.asyndgan.imaging.volume;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.imaging.dicom.DicomFile;
import org.asyndgan.imaging.dicom.Tag;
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

    /** A folder with one series, a single slice in a .dcm file, or a radiograph, which an export may have left without an extension. */
    static final VolumeFormat FORMAT = new VolumeFormat() {
        @Override
        public String name() {
            return "a folder with a DICOM series";
        }

        @Override
        public Optional<String> baseName(Path entry) {
            Optional<String> name =
                    Files.isDirectory(entry) ? Optional.of(Listing.name(entry)) : VolumeFormat.without("\\.dcm", entry);
            if (name.isEmpty() && Radiograph.isOne(entry)) {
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

    private static DicomScan onlyScan(Path entry) {
        List<DicomScan> scans = DicomScan.in(entry);
        if (scans.isEmpty()) {
            throw refused(entry, whyNoScan(entry));
        }
        if (scans.size() > 1) {
            throw refused(
                    entry,
                    "it holds " + scans.size() + " scans ("
                            + Listing.some(scans.stream().map(DicomScan::name).toList())
                            + "), and only you know which one is labelled. dcm2niix -z y -f %f-%s -o OUT IN writes one file for each;"
                            + " replace the folder by the labelled one as CASE.nii.gz, or by several channels as CASE_0000.nii.gz and so on");
        }
        return scans.get(0);
    }

    private static String whyNoScan(Path entry) {
        List<String> modalities = DicomScan.filesOf(entry)
                .flatMap(file -> DicomFile.read(file).text(Tag.MODALITY).stream())
                .toList();
        if (modalities.contains("RTSTRUCT")) {
            return "it contains contours (RTSTRUCT) but no pixels. Replace it by the masks of plastimatch convert --input FILE"
                    + " --referenced-ct images/CASE --output-prefix labels/CASE --prefix-format nii.gz, or by those of dcmrtstruct2nii";
        }
        return modalities.contains("SEG")
                ? DicomSlice.SEGMENTATION
                : "none of its files is a DICOM image, apart from any doses, localisers and screen captures. Export the scan itself";
    }

    /**
     * Reads the files of a scan as one volume.
     *
     * @param use whether the series holds images or labels; padding values are ignored for labels
     * @throws CodedException ADG-206 if a file is invalid, or the files do not form a volume
     */
    static Volume read(DicomScan scan, Use use) {
        DicomSeries series = new DicomSeries(
                scan.entry(),
                scan.files().stream()
                        .map(file -> slice(scan, DicomFile.read(file), use))
                        .toList());
        series.requireNoDamagedSlice();
        series.requireUniformSlices();
        series.requireDistinctPositions();
        return series.volume();
    }

    /** All slices have one size, so the first tells whether the series is above the limit. */
    private static DicomSlice slice(DicomScan scan, DicomFile file, Use use) {
        SizeLimits.voxels(
                scan.entry(),
                file.number(Tag.COLUMNS, 0),
                file.number(Tag.ROWS, 0),
                scan.files().size());
        return DicomSlice.of(file, use);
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
                ErrorCode.IMAGE_UNREADABLE,
                "DICOM " + (Files.isDirectory(folder) ? "folder " : "file ") + folder + " cannot be used: " + why
                        + ".");
    }
}
