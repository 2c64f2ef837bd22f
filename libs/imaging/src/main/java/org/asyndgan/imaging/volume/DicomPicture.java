package org.asyndgan.imaging.volume;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.DoubleSummaryStatistics;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.imaging.dicom.Conversions;
import org.asyndgan.imaging.dicom.DicomFile;
import org.asyndgan.imaging.dicom.DicomFrames;
import org.asyndgan.imaging.dicom.FunctionalGroups;
import org.asyndgan.imaging.dicom.Tag;
import org.asyndgan.imaging.image.RawImage;
import org.asyndgan.imaging.volume.VolumeFormat.Use;

/** A DICOM file that is a picture and not a slice of a volume, such as a radiograph, an ultrasound frame or a photograph. */
public final class DicomPicture {

    private static final String PALETTE = "PALETTE COLOR";
    private static final Set<String> COLOURS = Set.of("RGB", "YBR_FULL", "YBR_FULL_422");
    private static final int WHITE = 65_535;

    private final DicomFile file;
    private final DicomFrames frames;

    private DicomPicture(DicomFile file) {
        this.file = file;
        this.frames = DicomContent.frames(file);
        if (frames.count() > 1) {
            throw DicomContent.clip(file);
        }
        boolean isSupported = frames.samples() == 1
                ? isGrey() || frames.photometric().equals(PALETTE)
                : COLOURS.contains(frames.photometric()) && !frames.isSigned();
        if (!isSupported) {
            throw file.refused("its pixels are " + frames.photometric() + " with " + frames.samples()
                    + (frames.isSigned() ? " signed" : "") + " samples, which is not supported. "
                    + Conversions.toPngFrames(file.path()));
        }
    }

    /** Whether the entry is a picture, or a folder whose DICOM images all are. Damaged files do not count. */
    public static boolean isOne(Path entry) {
        try {
            boolean isFound = false;
            Set<String> seriesOfCaptures = new HashSet<>();
            for (Iterator<Path> files = DicomScan.filesOf(entry).iterator(); files.hasNext(); ) {
                Optional<DicomFile> image = readable(files.next()).filter(DicomScan::isImage);
                if (image.isEmpty()) {
                    continue;
                }
                boolean isPicture = switch (DicomContent.of(image.get())) {
                    case PICTURE -> true;
                    case CAPTURE ->
                        seriesOfCaptures.add(image.get().text(Tag.SERIES).orElse(""));
                    case SLICES -> false;
                };
                if (!isPicture) {
                    return false;
                }
                isFound = true;
            }
            return isFound;
        } catch (CodedException _) {
            // Loading the entry will fail, and explain why.
            return false;
        }
    }

    private static Optional<DicomFile> readable(Path file) {
        try {
            return Optional.of(DicomFile.read(file));
        } catch (CodedException _) {
            return Optional.empty();
        }
    }

    /**
     * Reads the header of an entry that {@link #isOne} accepts.
     *
     * @throws CodedException ADG-206 if it is damaged or unsupported, a clip, or a folder with several pictures
     */
    public static DicomPicture of(Path entry) {
        return new DicomPicture(DicomFile.read(Files.isDirectory(entry) ? onlyFile(entry) : entry));
    }

    private static Path onlyFile(Path folder) {
        List<DicomScan> scans = DicomScan.in(folder);
        if (scans.size() != 1) {
            throw new CodedException(
                    ErrorCode.IMAGE_UNREADABLE,
                    folder + " holds " + scans.size() + " DICOM pictures, but a case must have one."
                            + " Make each labelled picture a case of its own, as images/CASE.dcm.");
        }
        return scans.getFirst().files().getFirst();
    }

    public int height() {
        return frames.height();
    }

    public int width() {
        return frames.width();
    }

    public boolean isGrey() {
        return frames.photometric().matches("MONOCHROME[12]");
    }

    /** Decodes the picture as a viewer shows it, with 0 as black; fails with ADG-206 if it is damaged. */
    public RawImage decode() {
        if (isGrey()) {
            return grey();
        }
        return frames.samples() == 1 ? fromPalette(frames.stored(0)) : colour(frames.stored(0));
    }

    /** A picture of 8 bits keeps its values, as in a PNG file. The range of a deeper one or a radiograph is scaled to 16 bits. */
    private RawImage grey() {
        boolean isInverted = frames.photometric().equals("MONOCHROME1");
        var rescaling = Rescaling.of(file, new FunctionalGroups(file), 0, Use.IMAGE);
        float[] values = new GreyDecoder().decode(frames, 0, rescaling);
        boolean isDisplayed = frames.bitsStored() == Byte.SIZE
                && !frames.isSigned()
                && rescaling.slope() == 1
                && rescaling.intercept() == 0
                && rescaling.table().isEmpty()
                && !DicomContent.isRadiograph(file);
        if (isDisplayed) {
            return RawImage.grey(
                    height(),
                    width(),
                    8,
                    p -> Float.isNaN(values[p]) ? 0 : (int) (isInverted ? 255 - values[p] : values[p]));
        }
        DoubleSummaryStatistics range = IntStream.range(0, values.length)
                .mapToDouble(p -> values[p])
                .filter(Double::isFinite)
                .summaryStatistics();
        double black = isInverted ? range.getMax() : range.getMin();
        double scale = range.getMax() > range.getMin() ? WHITE / (range.getMax() - range.getMin()) : 0;
        return RawImage.grey(
                height(),
                width(),
                16,
                p -> Float.isFinite(values[p]) ? (int) Math.round(Math.abs(values[p] - black) * scale) : 0);
    }

    /** Gives 8 bits, like the RGB frames of the same device. Some palettes that declare 16 bits use only 8. */
    private RawImage fromPalette(int[] stored) {
        List<LookupTable> tables = List.of(
                table(Tag.RED_DESCRIPTOR, Tag.RED_TABLE, Tag.RED_SEGMENTS),
                table(Tag.GREEN_DESCRIPTOR, Tag.GREEN_TABLE, Tag.GREEN_SEGMENTS),
                table(Tag.BLUE_DESCRIPTOR, Tag.BLUE_TABLE, Tag.BLUE_SEGMENTS));
        int shift = tables.stream().anyMatch(table -> table.max() > 255) ? Byte.SIZE : 0;
        return new RawImage(
                3, height(), width(), 8, i -> tables.get(i / stored.length).at(stored[i % stored.length]) >> shift);
    }

    private LookupTable table(Tag descriptor, Tag data, Tag segments) {
        return file.has(segments) && !file.has(data)
                ? LookupTable.segmented(file, descriptor, segments, frames.isSigned())
                : LookupTable.listed(file, descriptor, data, frames.isSigned());
    }

    private RawImage colour(int[] stored) {
        int bits = frames.bitsStored() > Byte.SIZE ? 16 : 8;
        int pixels = height() * width();
        double max = Math.scalb(1.0, frames.bitsStored()) - 1;
        double scale = ((1 << bits) - 1) / max;
        boolean isYbr = frames.isYbr();
        return new RawImage(3, height(), width(), bits, i -> {
            int first = 3 * (i % pixels);
            double value = isYbr
                    ? fromYbr(stored, first, i / pixels, max)
                    : Integer.toUnsignedLong(stored[first + i / pixels]);
            return (int) Math.round(value * scale);
        });
    }

    /** The inverse of the matrix of PS3.3, C.7.6.3.1.2. */
    private static double fromYbr(int[] stored, int first, int channel, double max) {
        double blue = Integer.toUnsignedLong(stored[first + 1]) - (max + 1) / 2;
        double red = Integer.toUnsignedLong(stored[first + 2]) - (max + 1) / 2;
        double difference = switch (channel) {
            case 0 -> 1.402 * red;
            case 1 -> -0.344136 * blue - 0.714136 * red;
            default -> 1.772 * blue;
        };
        return Math.clamp(Integer.toUnsignedLong(stored[first]) + difference, 0, max);
    }
}
