package org.asyndgan.imaging.volume;

import java.io.ByteArrayOutputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Optional;
import org.asyndgan.imaging.dicom.DicomFile;
import org.asyndgan.imaging.dicom.Tag;
import org.asyndgan.imaging.dicom.TransferSyntax;
import org.asyndgan.imaging.volume.VolumeFormat.Use;

/**
 * One slice of a series, with the rescale slope and intercept applied.
 *
 * @param file the file name, for error messages
 * @param number InstanceNumber
 * @param place position and orientation
 * @param spacing PixelSpacing [2]: row and column spacing, mm; length 0 if missing
 * @param isInverted whether the smallest value is shown white (MONOCHROME1)
 * @param rounding the largest quantisation error caused by the slope
 * @param values [H · W], row-major; NaN for padding
 */
@SuppressWarnings("ArrayRecordComponent") // handed from reader to series, never compared
record DicomSlice(
        String file,
        Optional<Double> number,
        Optional<Place> place,
        double[] spacing,
        int height,
        int width,
        boolean isInverted,
        double rounding,
        float[] values) {

    static final String SEGMENTATION =
            "it is a segmentation object (DICOM SEG), which is not supported. Convert it with"
                    + " segimage2itkimage --inputDICOM FILE --outputDirectory labels/CASE of dcmqi, and keep the meta.json that it writes";

    /**
     * The image plane (PS3.3, C.7.6.2.1.1).
     *
     * @param corner [3], the centre of the first pixel, in mm
     * @param across [3], the vector from a pixel to the next in its row, in mm
     * @param down [3], the vector from a pixel to the next in its column, in mm
     * @param thickness the slice thickness in mm
     */
    record Place(double[] corner, double[] across, double[] down, double thickness) {

        /** The position along the slice normal, in mm. */
        double height() {
            return Vector.dot(corner, Vector.normal(across, down));
        }
    }

    /** Decodes a slice; fails with ADG-206 if the file is unsupported. */
    static DicomSlice of(DicomFile file, Use use) {
        requireSupported(file, use);
        int height = file.number(Tag.ROWS, 0);
        int width = file.number(Tag.COLUMNS, 0);
        double[] spacing = file.numbers(Tag.PIXEL_SPACING, 2).orElse(new double[0]);
        if (Arrays.stream(spacing).anyMatch(mm -> mm <= 0)) {
            throw file.refused("its pixel spacing is " + Arrays.toString(spacing) + " mm");
        }
        DicomPixels pixels = DicomPixels.of(file, height * width, use);
        return new DicomSlice(
                file.path().getFileName().toString(),
                file.numbers(Tag.INSTANCE_NUMBER, 1).map(one -> one[0]),
                place(file, spacing),
                spacing,
                height,
                width,
                file.text(Tag.PHOTOMETRIC).orElse("").equals("MONOCHROME1"),
                pixels.rounding(),
                pixels.values());
    }

    static void requireSupported(DicomFile file, Use use) {
        double frames = file.numbers(Tag.FRAMES, 1).orElse(new double[] {1})[0];
        if (file.has(Tag.SEGMENTATION_TYPE)) {
            throw file.refused(SEGMENTATION);
        }
        if (!file.has(Tag.ROWS)) {
            throw file.refused(
                    "it belongs to a series of images, but has no pixels, so it may be truncated. Export it again");
        }
        if (!file.syntax().reading().isOurs()) {
            throw file.refused(TransferSyntax.refusal(file.syntax().uid()));
        }
        if (frames != 1 || file.has(Tag.FUNCTIONAL_GROUPS)) {
            throw file.refused(
                    "it is enhanced multi-frame DICOM, with several slices per file (here " + Math.round(frames)
                            + "). Convert the series to NIfTI with dcm2niix -z y -f CASE -o OUT IN, or export it as classic"
                            + " DICOM, one slice per file");
        }
        int rows = file.number(Tag.ROWS, 0);
        int columns = file.number(Tag.COLUMNS, 0);
        SizeLimits.requireDicomBytes(
                file.path(),
                "the size of its " + columns + " x " + rows + " pixels",
                (long) rows * columns * Math.max(1, file.number(Tag.BITS_ALLOCATED, 16) / Byte.SIZE));
        String photometric = file.text(Tag.PHOTOMETRIC).orElse("not given");
        if (file.number(Tag.SAMPLES_PER_PIXEL, 1) != 1 || !photometric.matches("MONOCHROME[12]")) {
            throw file.refused("its pixels are " + photometric + ", but only MONOCHROME1 and MONOCHROME2 are"
                    + " supported. Save colour images as PNG, TIFF or JPEG; they need no import");
        }
        if (use == Use.LABEL && photometric.equals("MONOCHROME1")) {
            throw file.refused("it shows 0 as white (MONOCHROME1), so the background value is"
                    + " ambiguous. Save labels as MONOCHROME2, or as NIfTI");
        }
        if (file.has(Tag.LOOKUP_TABLE)) {
            throw file.refused("it has a Modality LUT, but only slope and intercept are supported."
                    + " Convert the series to NIfTI with dcm2niix -z y -f CASE -o OUT IN");
        }
    }

    private static Optional<Place> place(DicomFile file, double[] spacing) {
        Optional<double[]> position = file.numbers(Tag.POSITION, 3);
        Optional<double[]> orientation = file.numbers(Tag.ORIENTATION, 6);
        if (position.isEmpty() || orientation.isEmpty() || spacing.length == 0) {
            return Optional.empty();
        }
        double[] cosines = orientation.get();
        double thickness = file.numbers(Tag.THICKNESS, 1).orElse(new double[] {1})[0];
        // PixelSpacing lists the row spacing (the vertical step) first.
        Place place = new Place(
                position.get(),
                Vector.plus(new double[3], spacing[1], Arrays.copyOfRange(cosines, 0, 3)),
                Vector.plus(new double[3], spacing[0], Arrays.copyOfRange(cosines, 3, 6)),
                thickness > 0 ? thickness : 1);
        if (!Double.isFinite(place.height())) {
            throw file.refused("its orientation " + Arrays.toString(cosines) + " is invalid");
        }
        return Optional.of(place);
    }

    /** Values of the pixels, after decoding and rescaling. */
    private record DicomPixels(double rounding, float[] values) {

        static DicomPixels of(DicomFile file, int count, Use use) {
            int allocated = file.number(Tag.BITS_ALLOCATED, 16);
            int stored = file.number(Tag.BITS_STORED, allocated);
            int unused = file.number(Tag.HIGH_BIT, stored - 1) + 1 - stored;
            boolean isStorable = (allocated == 8 || allocated == 16 || allocated == 32)
                    && stored >= 1
                    && unused >= 0
                    && stored + unused <= allocated;
            ByteBuffer pixels = isStorable && count > 0 ? decoded(file, count, allocated / 8) : ByteBuffer.allocate(0);
            if (!isStorable || count < 1 || pixels.remaining() < (long) count * allocated / 8) {
                throw file.refused("its " + count + " pixels of " + stored + " bits in " + allocated
                        + " do not fit into their " + pixels.remaining() + " bytes");
            }
            double slope = file.numbers(Tag.SLOPE, 1).orElse(new double[] {1})[0];
            double intercept = file.numbers(Tag.INTERCEPT, 1).orElse(new double[] {0})[0];
            if (slope == 0 || !Double.isFinite(slope) || !Double.isFinite(intercept)) {
                throw file.refused("it has an invalid rescale slope or intercept: " + slope + " and " + intercept);
            }
            boolean isSigned = file.number(Tag.IS_SIGNED, 0) == 1;
            PaddingRange padding = use == Use.LABEL ? PaddingRange.NONE : PaddingRange.of(file, isSigned);
            float[] values = new float[count];
            int above = Long.SIZE - stored - unused;
            int around = Long.SIZE - stored;
            for (int i = 0; i < count; i++) {
                // The unused bits may contain other data, such as an overlay.
                long top = raw(pixels, i, allocated) << above;
                long value = isSigned ? top >> around : top >>> around;
                values[i] = padding.has(value) ? Float.NaN : (float) (value * slope + intercept);
            }
            return new DicomPixels(slope % 1 == 0 ? 0 : Math.abs(slope) / 2, values);
        }

        private static ByteBuffer decoded(DicomFile file, int count, int bytes) {
            ByteBuffer pixels = file.isEncapsulated() ? joined(file) : file.pixels();
            try {
                return switch (file.syntax().reading()) {
                    case RUN_LENGTHS -> RleDecoder.decode(pixels, count, bytes);
                    case JPEG -> LosslessJpeg.decode(pixels, count, bytes);
                    default -> pixels;
                };
            } catch (BufferUnderflowException | IndexOutOfBoundsException | IllegalArgumentException e) {
                throw file.refused("its compressed pixel data is truncated or damaged", e);
            }
        }

        private static ByteBuffer joined(DicomFile file) {
            var frame = new ByteArrayOutputStream();
            file.fragments().stream()
                    .skip(1)
                    .forEach(part -> frame.write(part.array(), part.arrayOffset(), part.remaining()));
            return ByteBuffer.wrap(frame.toByteArray()).order(ByteOrder.LITTLE_ENDIAN);
        }

        private static long raw(ByteBuffer pixels, int i, int bits) {
            return switch (bits) {
                case 8 -> pixels.get(i);
                case 16 -> pixels.getShort(2 * i);
                default -> pixels.getInt(4 * i);
            };
        }
    }

    /** The stored values from PixelPaddingValue to PixelPaddingRangeLimit. */
    private record PaddingRange(long from, long to) {

        static final PaddingRange NONE = new PaddingRange(0, -1);

        static PaddingRange of(DicomFile file, boolean isSigned) {
            int first = file.number(Tag.PADDING, -1);
            if (first < 0) {
                return NONE;
            }
            long one = value(first, isSigned);
            long other = value(file.number(Tag.PADDING_LIMIT, first), isSigned);
            return new PaddingRange(Math.min(one, other), Math.max(one, other));
        }

        private static long value(int bits, boolean isSigned) {
            return isSigned ? (short) bits : bits;
        }

        boolean has(long value) {
            return value >= from && value <= to;
        }
    }
}
