package org.asyndgan.imaging.output.dicom;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.function.IntUnaryOperator;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.asyndgan.imaging.annotation.DicomLabels;
import org.asyndgan.imaging.dicom.DataSetBuilder;
import org.asyndgan.imaging.dicom.DicomFile;
import org.asyndgan.imaging.dicom.Tag;
import org.asyndgan.imaging.dicom.TransferSyntax;
import org.asyndgan.imaging.space.VoxelGrid;
import org.asyndgan.imaging.volume.DicomScan;

/**
 * A predicted mask of a DICOM scan, as a new series in the scan's study and frame of reference. It repeats the patient's name
 * and id, and is marked as automatic and unapproved.
 */
public final class PredictedLabel {

    static final String PRODUCT = "AsynDGAN";

    private static final String DESCRIPTION = "AsynDGAN automatic, unapproved";

    /** Archives list it behind the scanner's own series. */
    private static final int SERIES_NUMBER = 9000;

    /** The longest value of a long string (LO). */
    private static final int MAX_NAME = 64;

    /** What identifies the patient and the study. The standard requires each element, even if it is empty. */
    private static final List<Tag> COPIED = List.of(
            Tag.PATIENT_NAME,
            Tag.PATIENT_ID,
            Tag.BIRTH_DATE,
            Tag.SEX,
            Tag.STUDY,
            Tag.STUDY_DATE,
            Tag.STUDY_TIME,
            Tag.STUDY_ID,
            Tag.ACCESSION_NUMBER,
            Tag.REFERRING_PHYSICIAN,
            Tag.FRAME_OF_REFERENCE,
            Tag.POSITION_REFERENCE);

    private final DicomFile first;
    private final List<Image> images;
    private final VoxelGrid grid;
    private final List<Structure> structures;

    /**
     * Reads the scan's headers.
     *
     * @param grid of the volume that was read from the scan
     * @throws org.asyndgan.base.CodedException ADG-206 if the scan lacks an identifier by which a label could refer to it
     */
    public PredictedLabel(DicomScan scan, VoxelGrid grid, List<Structure> structures) {
        this.first = DicomFile.read(scan.files().getFirst());
        this.grid = grid;
        this.structures = List.copyOf(structures);
        List.of(Tag.STUDY, Tag.SERIES, Tag.FRAME_OF_REFERENCE).forEach(tag -> uid(first, tag));
        this.images = scan.sources().stream()
                .map(source -> {
                    DicomFile file = source.file().equals(first.path()) ? first : DicomFile.read(source.file());
                    return new Image(uid(file, Tag.SOP_CLASS), uid(file, Tag.SOP_INSTANCE), source.frame());
                })
                .toList();
    }

    private static String uid(DicomFile file, Tag tag) {
        return file.text(tag)
                .orElseThrow(() -> file.refused("it has no " + tag + " UID, by which a label could refer to it."
                        + " Export it again, or leave out --dicom to get its mask as NIfTI"));
    }

    /**
     * Writes the object.
     *
     * @param classes by each voxel's {@link VoxelGrid#index}, the place of its structure from 1, or 0 for the background
     * @param comment makes the {@link DicomLabel#comment} from the {@link DicomLabel#hash}
     */
    public void write(Path file, Kind kind, IntUnaryOperator classes, Origin origin, UnaryOperator<String> comment)
            throws IOException {
        BitSet[][] pixels = pixels(classes);
        boolean isAscii = structures.stream()
                .allMatch(one -> StandardCharsets.US_ASCII.newEncoder().canEncode(one.name()));
        DataSetBuilder object = identity(isAscii, origin);
        switch (kind) {
            case RTSTRUCT -> new StructureSetOutput(this).addTo(object, pixels, origin);
            case SEG -> new SegmentationOutput(this).addTo(object, pixels, origin);
        }
        Charset charset = isAscii ? StandardCharsets.US_ASCII : StandardCharsets.UTF_8;
        object.write(file, kind.syntax, charset);
        // The hash must be that of the coordinates as they are stored.
        object.text(kind.comment, comment.apply(DicomLabels.read(file).hash())).write(file, kind.syntax, charset);
    }

    /** The row-major pixels of each structure in each slice, [structure][k]. */
    private BitSet[][] pixels(IntUnaryOperator classes) {
        BitSet[][] pixels = new BitSet[structures.size()][grid.size(2)];
        for (int n = 0; n < structures.size(); n++) {
            Arrays.setAll(pixels[n], _ -> new BitSet());
        }
        for (int k = 0; k < grid.size(2); k++) {
            for (int j = 0; j < grid.size(1); j++) {
                for (int i = 0; i < grid.size(0); i++) {
                    int number = classes.applyAsInt(grid.index(i, j, k));
                    if (number != 0) {
                        pixels[number - 1][k].set(j * grid.size(0) + i);
                    }
                }
            }
        }
        return pixels;
    }

    /** The patient's name keeps its very bytes, unless a class's name needs another character set. */
    private DataSetBuilder identity(boolean isAscii, Origin origin) {
        var object = new DataSetBuilder();
        Stream.concat(
                        COPIED.stream(),
                        Stream.of(Tag.CHARACTER_SET, Tag.PATIENT_ID_ISSUER)
                                .filter(tag -> first.text(tag).isPresent()))
                .forEach(tag -> {
                    if (isAscii) {
                        byte[] bytes = new byte[first.bytes(tag).remaining()];
                        first.bytes(tag).get(bytes);
                        object.bytes(tag, bytes);
                    } else {
                        object.text(tag, first.text(tag).orElse(""));
                    }
                });
        if (!isAscii) {
            object.text(Tag.CHARACTER_SET, "ISO_IR 192");
        }
        return object.text(Tag.SOP_INSTANCE, DataSetBuilder.newUid())
                .text(Tag.SERIES, DataSetBuilder.newUid())
                .text(Tag.SERIES_DESCRIPTION, DESCRIPTION)
                .numbers(Tag.SERIES_NUMBER, SERIES_NUMBER)
                .numbers(Tag.INSTANCE_NUMBER, 1)
                .text(Tag.MANUFACTURER, PRODUCT)
                .text(Tag.MODEL_NAME, "U-Net")
                .text(Tag.DEVICE_SERIAL_NUMBER, origin.network())
                .text(Tag.SOFTWARE_VERSION, origin.version());
    }

    String uid(Tag tag) {
        return uid(first, tag);
    }

    /** Whether the scan was ever compressed with loss. */
    boolean isLossy() {
        return first.text(Tag.LOSSY_COMPRESSION).orElse("").equals("01");
    }

    /** The image of each slice. */
    List<Image> images() {
        return images;
    }

    /** One reference to each file of the scan. */
    List<DataSetBuilder> instances() {
        return images.stream()
                .map(image -> new Image(image.sopClass(), image.instance(), 0))
                .distinct()
                .map(Image::reference)
                .toList();
    }

    VoxelGrid grid() {
        return grid;
    }

    List<Structure> structures() {
        return structures;
    }

    /** The kinds of DICOM object that hold labels. */
    public enum Kind {
        /** Implicit, because a long contour does not fit the 16-bit length of an explicit element. */
        RTSTRUCT(TransferSyntax.IMPLICIT, Tag.STRUCTURE_SET_DESCRIPTION),
        SEG(TransferSyntax.EXPLICIT, Tag.IMAGE_COMMENTS);

        private final TransferSyntax syntax;
        private final Tag comment;

        Kind(TransferSyntax syntax, Tag comment) {
            this.syntax = syntax;
            this.comment = comment;
        }
    }

    /**
     * One class.
     *
     * @param name is cut to what DICOM can store
     * @param rgb its colour, in 24 bits
     */
    public record Structure(String name, int rgb) {

        public Structure {
            String plain = name.replace('\\', '/').replaceAll("\\p{Cntrl}", " ");
            name = plain.substring(0, Math.min(plain.length(), MAX_NAME));
        }
    }

    /** What has made the prediction, and when, in local time. */
    public record Origin(String network, String version, LocalDateTime time) {

        String date() {
            return time.format(DateTimeFormatter.BASIC_ISO_DATE);
        }

        String timeOfDay() {
            return time.format(DateTimeFormatter.ofPattern("HHmmss", Locale.ROOT));
        }
    }

    /** @param frame from 1; 0 for a file with a single frame */
    record Image(String sopClass, String instance, int frame) {

        DataSetBuilder reference() {
            var reference = new DataSetBuilder()
                    .text(Tag.REFERENCED_SOP_CLASS, sopClass)
                    .text(Tag.REFERENCED_SOP_INSTANCE, instance);
            return frame == 0 ? reference : reference.numbers(Tag.REFERENCED_FRAME, frame);
        }
    }
}
