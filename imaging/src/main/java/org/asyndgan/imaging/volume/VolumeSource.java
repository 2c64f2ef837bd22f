package org.asyndgan.imaging.volume;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.imaging.dataset.DatasetJson;
import org.asyndgan.imaging.dataset.NnUnet;
import org.asyndgan.imaging.dataset.Split;
import org.asyndgan.imaging.volume.DicomSeries.Use;
import org.asyndgan.imaging.volume.UnusedFiles.Reason;

/**
 * Reads a folder with {@code images} and {@code labels}, or in the {@link NnUnet} layout. Each patient is a file
 * {@code PATIENT.nii.gz} or a folder {@code PATIENT} with one DICOM series.
 *
 * <p>For BIDS names the patient is the subject: {@code sub-01} for {@code sub-01_ses-02_T1w}. Labels are aligned to
 * images in patient coordinates.
 */
final class VolumeSource {

    /** The largest relative difference between in-plane spacings at which pixels still count as square. */
    private static final double SQUARE = 0.25;

    /** nnU-Net's channel suffix. */
    private static final Pattern CHANNEL = Pattern.compile("_\\d{4}$");

    /** BIDS file names, such as sub-01_ses-02_T1w. */
    private static final Pattern SUBJECT = Pattern.compile("(sub-[A-Za-z0-9]+)(_.*)?");

    private final Path from;
    private final ImportSettings settings;
    private final ImportNotes notes;
    private final List<Path> unreadImages = new ArrayList<>();

    /** The suffix of the folders being read: Tr, Ts or empty. */
    private String ending = "";

    private String firstPatient = "";
    private Optional<Plane> firstPlane = Optional.empty();

    VolumeSource(Path from, ImportSettings settings, ImportNotes notes) {
        this.from = from;
        this.settings = settings;
        this.notes = notes;
    }

    /** Reads all scans; fails with ADG-630, 631, 634 or 635 if a volume or its labels are invalid or missing. */
    void read(Consumer<Scan> consumer) {
        Set<String> used = new HashSet<>(Set.of(DatasetJson.FILE_NAME));
        NnUnet.endings(from).forEach(end -> used.addAll(List.of("images" + end, "labels" + end)));
        for (Path other : Listing.of(from, "", notes.unused())) {
            String name = Listing.name(other);
            if (!used.contains(name)) {
                notes.unused().add(Files.isDirectory(other) ? Reason.FOLDER : Reason.OTHER_KIND, name);
            }
        }
        for (String end : NnUnet.endings(from)) {
            ending = end;
            readPart(consumer);
        }
    }

    private void readPart(Consumer<Scan> consumer) {
        Map<String, Path> images = patients("images");
        Map<String, Path> labels = patients("labels");
        labels.forEach((patient, file) -> {
            if (!images.containsKey(patient)) {
                requireNoUnreadImage(patient, file);
                notes.unused().add(Reason.NO_IMAGE, "labels" + ending + "/" + Listing.name(file));
            }
        });
        if (images.isEmpty()) {
            throw new CodedException(
                    ErrorCode.NOTHING_TO_IMPORT,
                    "There is nothing to import in " + folder("images")
                            + ": no PATIENT.nii or .nii.gz (.hdr/.img pairs are not supported), and no folder PATIENT"
                            + " with DICOM files in it."
                            + (notes.unused().isEmpty() ? "" : " Skipped: " + notes.unused() + "."));
        }
        images.forEach((patient, file) -> consumer.accept(scan(patient, file, partner(patient, file, labels))));
    }

    /** Rejects a label whose image exists in an unsupported format. */
    private void requireNoUnreadImage(String patient, Path label) {
        for (Path entry : unreadImages) {
            String name = Listing.name(entry);
            if (name.equals(patient) || name.startsWith(patient + ".")) {
                throw mismatch("The image of " + label + " cannot be imported: " + entry
                        + (Files.isDirectory(entry) ? " is a folder without DICOM files" : " is not a NIfTI file")
                        + ". Save it as " + patient + ".nii.gz in " + folder("images")
                        + ", or remove the label");
            }
        }
    }

    /** Resolves the {@code images} or {@code labels} folder. */
    private Path folder(String kind) {
        return from.resolve(kind + ending);
    }

    private Map<String, Path> patients(String kind) {
        Map<String, Path> patients = new TreeMap<>();
        if (Files.isDirectory(folder(kind))) {
            for (Path entry : Listing.of(folder(kind), kind + ending + "/", notes.unused())) {
                patient(entry, kind).ifPresent(name -> {
                    Path other = patients.put(name, entry);
                    if (other != null) {
                        throw mismatch("Both " + other + " and " + entry + " map to the patient " + name
                                + ". Names that differ only in extension or Unicode normalisation count as equal; keep"
                                + " only one");
                    }
                });
            }
        }
        return patients;
    }

    private Optional<String> patient(Path entry, String kind) {
        String name = Listing.name(entry);
        boolean isFolder = Files.isDirectory(entry);
        Optional<String> patient =
                isFolder ? Optional.of(name).filter(folder -> DicomSeries.isIn(entry)) : NiftiFile.baseName(name);
        if (patient.isEmpty()) {
            Reason ofFile = !isFolder && DicomFile.isOne(entry) ? Reason.LOOSE_SLICE : Reason.OTHER_KIND;
            notes.unused().add(isFolder ? Reason.FOLDER : ofFile, kind + ending + "/" + name);
            if (kind.equals("images")) {
                unreadImages.add(entry);
            }
        }
        return patient.map(base -> NnUnet.caseOf(entry, base));
    }

    private Path partner(String patient, Path file, Map<String, Path> labels) {
        Path label = labels.get(patient);
        String withoutChannel = CHANNEL.matcher(patient).replaceFirst("");
        if (label == null && labels.containsKey(withoutChannel)) {
            throw mismatch("Volume " + file + " has no matching labels, but there are labels for " + withoutChannel
                    + ": the suffix is nnU-Net's channel number. Keep one modality per patient, and give the volumes"
                    + " the names of their labels");
        }
        if (label == null) {
            String alike = labels.keySet().stream()
                    .filter(name -> name.equalsIgnoreCase(patient))
                    .findFirst()
                    .map(name -> ", but there is one for " + name)
                    .orElse("");
            throw mismatch("Volume " + file + " has no labels: there is no " + patient + ".nii or .nii.gz and no"
                    + " folder " + patient + " with DICOM files in " + folder("labels") + alike
                    + ". Add it, or remove the volume");
        }
        return label;
    }

    private Scan scan(String patient, Path file, Path label) {
        Pictures pictures = pictures(patient, file);
        Volume truth = volume(label, "labels/", Use.LABEL);
        AxisOrder toLabel = onto(patient, file, pictures, label, truth);
        AxisOrder order = pictures.order.then(toLabel);
        int[][] labels =
                LabelRounding.of(pictures.slices.length, z -> truth.slice(order, z), truth.rounding(), label, notes);
        int width = pictures.geometry.size(pictures.order.axis(0));
        int height = pictures.geometry.size(pictures.order.axis(1));
        Matcher subject = SUBJECT.matcher(patient);
        return new Scan(
                subject.matches() ? subject.group(1) : patient,
                NnUnet.split(from, file).map(Split::name).orElse(""),
                1,
                height,
                width,
                pictures.slices,
                labels);
    }

    /** Reads a volume and keeps only its slices, so that only one copy of the voxels is held while labels load. */
    Pictures pictures(String patient, Path file) {
        Volume image = volume(file, "images/", Use.IMAGE);
        Geometry geometry = image.geometry();
        int sliceAxis = sliceAxis(patient, image);
        notes.facts()
                .add(patient + ": " + geometry.voxels() + " voxels of " + geometry.spacings() + " mm, sliced "
                        + (image.isPlaced() ? geometry.plane(sliceAxis) : "as stored"));
        clean(patient, image);
        AxisOrder order = geometry.pictures(sliceAxis);
        float[][] slices = new float[geometry.size(order.axis(2))][];
        for (int z = 0; z < slices.length; z++) {
            slices[z] = image.slice(order, z);
        }
        return new Pictures(geometry, image.isPlaced(), order, slices);
    }

    private Volume volume(Path path, String under, Use use) {
        Volume volume = Files.isDirectory(path)
                ? DicomSeries.read(path, under + Listing.name(path) + "/", use, notes.unused())
                : NiftiFile.read(path);
        notes.warnings().addAll(volume.remarks());
        return volume;
    }

    /** Replaces padding with NaN and inverts MONOCHROME1. */
    private void clean(String patient, Volume image) {
        float[] voxels = image.voxels();
        CtPadding.clear(voxels).ifPresent(values -> notes.facts().add(patient + ": treated as padding: " + values));
        if (image.isInverted()) {
            notes.facts().add(patient + ": intensities inverted (MONOCHROME1)");
            for (int i = 0; i < voxels.length; i++) {
                voxels[i] = -voxels[i];
            }
        }
        int unmeasured = 0;
        for (float voxel : voxels) {
            unmeasured += Float.isNaN(voxel) ? 1 : 0;
        }
        if (unmeasured > 0) {
            notes.facts().add(patient + ": voxels without a value, set to black: " + unmeasured);
        }
    }

    private int sliceAxis(String patient, Volume image) {
        Geometry geometry = image.geometry();
        int axis = image.sliceAxis();
        if (image.isPlaced()) {
            axis = settings.plane().map(geometry::sliceAxis).orElse(axis);
            requireOnePlane(patient, geometry.plane(axis));
        }
        if (settings.plane().isPresent() && image.isPlaced() && !geometry.isSquareAcross(axis, SQUARE)) {
            throw new CodedException(
                    ErrorCode.NOTHING_TO_IMPORT,
                    "Patient " + patient + " cannot be resliced as " + geometry.plane(axis) + ": its voxels are "
                            + geometry.spacings()
                            + " mm, so the pixels would not be square. Import each plane from a"
                            + " separate folder, without --plane, or resample the volume.");
        }
        if (!geometry.isSquareAcross(axis, SQUARE)) {
            notes.warnings()
                    .add("The slices of patient " + patient + " are stretched: its voxels are " + geometry.spacings()
                            + " mm");
        }
        return axis;
    }

    private void requireOnePlane(String patient, Plane plane) {
        if (firstPlane.isEmpty()) {
            firstPlane = Optional.of(plane);
            firstPatient = patient;
        }
        if (firstPlane.get() != plane) {
            throw new CodedException(
                    ErrorCode.NOTHING_TO_IMPORT,
                    "The slices of patient " + firstPatient + " are " + firstPlane.get() + " and those of patient "
                            + patient + " " + plane + ", but a site must use a single plane. Import each plane from a"
                            + " separate folder. Only nearly isotropic volumes can be resliced with --plane.");
        }
    }

    private AxisOrder onto(String patient, Path file, Pictures pictures, Path label, Volume truth) {
        boolean isPlaced = pictures.isPlaced;
        String both = "Volume " + file + " and its labels " + label;
        if (isPlaced != truth.isPlaced()) {
            throw mismatch(both + " cannot be aligned: only the " + (isPlaced ? "volume" : "labels")
                    + " file has a position. Save both with orientation and position");
        }
        if (!isPlaced && (!settings.byIndex() || Files.isDirectory(file) != Files.isDirectory(label))) {
            throw mismatch(both + " have no spatial position (NIfTI: sform_code and qform_code are 0; DICOM: no"
                    + " position, orientation or pixel spacing). Save them with orientation and position, or, if you"
                    + " know that their voxel order is the same, match them with import --by-index");
        }
        AxisOrder along = pictures.geometry.along(truth.geometry());
        pictures.geometry.differenceTo(truth.geometry(), along).ifPresent(difference -> {
            throw mismatch(both + " are not on the same voxel grid: they differ in " + difference
                    + ". Resample the labels to the image, by nearest neighbour, or export both again");
        });
        if (!isPlaced) {
            notes.facts().add(patient + ": labels matched to the image voxel by voxel (--by-index)");
        } else if (!along.isStraight()) {
            notes.facts().add(patient + ": labels reoriented to the image");
        }
        return along;
    }

    private static CodedException mismatch(String what) {
        return new CodedException(ErrorCode.GRID_MISMATCH, what + ".");
    }

    /** The slices of a volume; {@code order} maps their columns, rows and slices to the voxel axes. */
    @SuppressWarnings("ArrayRecordComponent") // passed through, never compared
    record Pictures(Geometry geometry, boolean isPlaced, AxisOrder order, float[][] slices) {}
}
